package io.reprise.broker.model.compat;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.history.MessageHistoryPage;
import io.reprise.broker.model.history.MessageHistoryQuery;
import io.reprise.broker.model.live.SnapshotView;
import io.reprise.broker.model.management.ClientView;
import io.reprise.broker.model.management.EndpointHealth;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.EndpointStatistics;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.management.FlowView;
import io.reprise.broker.model.management.LogDamage;
import io.reprise.broker.model.management.ReplayLogAdministration;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.management.ReplayLogView;
import io.reprise.broker.model.management.RouteView;
import io.reprise.broker.model.management.Transactions;
import io.reprise.broker.model.management.VpnAdministration;
import io.reprise.broker.model.management.VpnEndpoints;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.management.VpnStatistics;
import io.reprise.broker.model.management.VpnTraffic;
import io.reprise.broker.model.management.VpnView;
import io.reprise.broker.model.object.VpnObjects;
import io.reprise.broker.model.replay.ReplayLog;
import io.reprise.broker.model.replay.Replays;
import io.reprise.broker.model.session.SessionRecords;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.Singletons;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Caller;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Implements the {@link VpnAdministration} API by combining the internal administration interface with the three singletons. */
public record AdministrationAdapter(
        Singletons singletons,
        Caller caller,
        AdministrationSpi administration,
        VpnEndpoints endpoints,
        ReplayLogAdministration logs)
        implements VpnAdministration {
    public static VpnAdministration of(Singletons singletons, String vpnName, AdministrationSpi administration) {
        Caller caller = Caller.management(vpnName);
        return new AdministrationAdapter(
                singletons,
                caller,
                administration,
                singletons.routing().endpoints(caller),
                singletons.replay().logs(caller));
    }

    @Override
    public EndpointView createEndpoint(
            EndpointKind kind, String name, EndpointSettings settings, List<TopicFilter> subscriptions) {
        return endpoints.createEndpoint(kind, name, settings, subscriptions);
    }

    @Override
    public EndpointView changeEndpoint(
            EndpointKind kind, String name, EndpointSettings settings, long expectedVersion) {
        return endpoints.changeEndpoint(kind, name, settings, expectedVersion);
    }

    @Override
    public void deleteEndpoint(EndpointKind kind, String name) {
        endpoints.deleteEndpoint(kind, name);
    }

    @Override
    public void deleteEndpoint(EndpointKind kind, String name, long expectedVersion) {
        endpoints.deleteEndpoint(kind, name, expectedVersion);
    }

    @Override
    public Optional<EndpointView> endpoint(EndpointKind kind, String name) {
        return endpoints.endpoint(kind, name);
    }

    @Override
    public void addSubscription(EndpointKind kind, String name, TopicFilter filter) {
        endpoints.addSubscription(kind, name, filter);
    }

    @Override
    public void requireSubscribe(TopicFilter filter) {
        endpoints.requireSubscribe(filter);
    }

    @Override
    public long purge(EndpointKind kind, String name) {
        return endpoints.purge(kind, name);
    }

    @Override
    public EndpointStatistics endpointStatistics(EndpointKind kind, String name) {
        return endpoints.endpointStatistics(kind, name);
    }

    @Override
    public EndpointHealth endpointHealth(EndpointKind kind, String name) {
        return endpoints.endpointHealth(kind, name);
    }

    @Override
    public List<EndpointView> endpoints(EndpointKind kind, String afterName, int limit) {
        return endpoints.endpoints(kind, afterName, limit);
    }

    @Override
    public int endpointCount(EndpointKind kind) {
        return endpoints.endpointCount(kind);
    }

    @Override
    public void removeSubscription(EndpointKind kind, String name, TopicFilter filter) {
        endpoints.removeSubscription(kind, name, filter);
    }

    @Override
    public Optional<ReplayLogView> replayLogView() {
        return logs.replayLogView();
    }

    @Override
    public ReplayLogView createReplayLog(String name, ReplayLogSettings settings) {
        return logs.createReplayLog(name, settings);
    }

    @Override
    public ReplayLogView changeReplayLog(String name, ReplayLogSettings settings, long expectedVersion) {
        return logs.changeReplayLog(name, settings, expectedVersion);
    }

    @Override
    public void deleteReplayLog(String name, long expectedVersion) {
        logs.deleteReplayLog(name, expectedVersion);
    }

    @Override
    public void addReplayLogFilter(String name, TopicFilter filter) {
        logs.addReplayLogFilter(name, filter);
    }

    @Override
    public void removeReplayLogFilter(String name, TopicFilter filter) {
        logs.removeReplayLogFilter(name, filter);
    }

    @Override
    public ReplayLog replayLog() {
        return logs.replayLog();
    }

    @Override
    public String vpnName() {
        return caller.vpnName();
    }

    @Override
    public VpnTraffic traffic() {
        return administration.traffic();
    }

    @Override
    public VpnView vpn() {
        return administration.vpn();
    }

    @Override
    public VpnView changeVpn(VpnSettings settings, long expectedVersion) {
        return administration.changeVpn(settings, expectedVersion);
    }

    @Override
    public EndpointMessages messages(EndpointKind kind, String name) {
        return singletons.redelivery().messages(caller, kind, name);
    }

    @Override
    public VpnObjects objects() {
        return administration.objects();
    }

    @Override
    public List<SnapshotView> snapshots(String afterSubject, int limit) {
        return administration.snapshots(afterSubject, limit);
    }

    @Override
    public Optional<SnapshotView> snapshot(String subject) {
        return administration.snapshot(subject);
    }

    @Deprecated
    @Override
    public Replays replays() {
        return new ReplaysAdapter(singletons.replay(), caller);
    }

    @Override
    public Transactions transactions() {
        return administration.transactions();
    }

    @Override
    public LogDamage repairLog(boolean dryRun) {
        return administration.repairLog(dryRun);
    }

    @Override
    public List<FlowView> flows(EndpointKind kind, String name) {
        return administration.flows(kind, name);
    }

    @Override
    public List<ClientView> clients() {
        return administration.clients();
    }

    @Override
    public ClientView client(String name) {
        return administration.client(name);
    }

    @Override
    public Map<ErrorCode, Long> rejections() {
        return administration.rejections();
    }

    @Override
    public VpnStatistics statistics() {
        return administration.statistics();
    }

    @Override
    public SessionRecords sessionRecords() {
        return administration.sessionRecords();
    }

    @Override
    public boolean isQueued(String queueName, long msgId, int replay) {
        return administration.isQueued(queueName, msgId, replay);
    }

    @Override
    public MessageHistoryPage messageHistory(MessageHistoryQuery query) {
        return administration.messageHistory(query);
    }

    @Override
    public List<RouteView> testRoute(TopicName topic) {
        return administration.testRoute(topic);
    }
}
