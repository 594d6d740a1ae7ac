package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.feature.CallScope;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.EndpointHealth;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.EndpointStatistics;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.management.ReplayLogAdministration;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.management.ReplayLogView;
import io.reprise.broker.model.management.VpnEndpoints;
import io.reprise.broker.model.replay.ReplayLog;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.RedeliverySpi;
import io.reprise.broker.model.spi.RoutingSpi;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Replay;
import java.util.List;
import java.util.Optional;

/** The operations of a VPN's administration that belong to one of the three singletons. Thread-safe. */
abstract class SingletonAdministration implements AdministrationSpi {
    protected final CallScope scope;

    SingletonAdministration(CallScope scope) {
        this.scope = scope;
    }

    private VpnEndpoints endpoints() {
        return scope.host().instance(RoutingSpi.class).endpoints(scope.caller());
    }

    private ReplayLogAdministration logs() {
        return scope.host().instance(Replay.class).logs(scope.caller());
    }

    @Override
    public EndpointMessages messages(EndpointKind kind, String name) {
        return scope.host().instance(RedeliverySpi.class).messages(scope.caller(), kind, name);
    }

    @Override
    public EndpointView createEndpoint(
            EndpointKind kind, String name, EndpointSettings settings, List<TopicFilter> subscriptions) {
        return endpoints().createEndpoint(kind, name, settings, subscriptions);
    }

    @Override
    public boolean createEndpointIfAbsent(
            EndpointKind kind, String name, EndpointSettings settings, List<TopicFilter> subscriptions) {
        return endpoints().createEndpointIfAbsent(kind, name, settings, subscriptions);
    }

    @Override
    public EndpointView changeEndpoint(
            EndpointKind kind, String name, EndpointSettings settings, long expectedVersion) {
        return endpoints().changeEndpoint(kind, name, settings, expectedVersion);
    }

    @Override
    public void deleteEndpoint(EndpointKind kind, String name) {
        endpoints().deleteEndpoint(kind, name);
    }

    @Override
    public void deleteEndpoint(EndpointKind kind, String name, long expectedVersion) {
        endpoints().deleteEndpoint(kind, name, expectedVersion);
    }

    @Override
    public Optional<EndpointView> endpoint(EndpointKind kind, String name) {
        return endpoints().endpoint(kind, name);
    }

    @Override
    public void addSubscription(EndpointKind kind, String name, TopicFilter filter) {
        endpoints().addSubscription(kind, name, filter);
    }

    @Override
    public void requireSubscribe(TopicFilter filter) {
        endpoints().requireSubscribe(filter);
    }

    @Override
    public long purge(EndpointKind kind, String name) {
        return endpoints().purge(kind, name);
    }

    @Override
    public EndpointStatistics endpointStatistics(EndpointKind kind, String name) {
        return endpoints().endpointStatistics(kind, name);
    }

    @Override
    public EndpointHealth endpointHealth(EndpointKind kind, String name) {
        return endpoints().endpointHealth(kind, name);
    }

    @Override
    public List<EndpointView> endpoints(EndpointKind kind, String afterName, int limit) {
        return endpoints().endpoints(kind, afterName, limit);
    }

    @Override
    public int endpointCount(EndpointKind kind) {
        return endpoints().endpointCount(kind);
    }

    @Override
    public void removeSubscription(EndpointKind kind, String name, TopicFilter filter) {
        endpoints().removeSubscription(kind, name, filter);
    }

    @Override
    public Optional<ReplayLogView> replayLogView() {
        return logs().replayLogView();
    }

    @Override
    public ReplayLogView createReplayLog(String name, ReplayLogSettings settings) {
        return logs().createReplayLog(name, settings);
    }

    @Override
    public ReplayLogView changeReplayLog(String name, ReplayLogSettings settings, long expectedVersion) {
        return logs().changeReplayLog(name, settings, expectedVersion);
    }

    @Override
    public void deleteReplayLog(String name, long expectedVersion) {
        logs().deleteReplayLog(name, expectedVersion);
    }

    @Override
    public void addReplayLogFilter(String name, TopicFilter filter) {
        logs().addReplayLogFilter(name, filter);
    }

    @Override
    public void removeReplayLogFilter(String name, TopicFilter filter) {
        logs().removeReplayLogFilter(name, filter);
    }

    @Override
    public ReplayLog replayLog() {
        return logs().replayLog();
    }
}
