package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.change.ConfigurationDraft;
import io.reprise.broker.engine.change.DeclarationUpdate;
import io.reprise.broker.engine.change.EndpointSteps;
import io.reprise.broker.engine.change.PauseUpdate;
import io.reprise.broker.engine.change.VpnSteps;
import io.reprise.broker.engine.commit.CommitCounters;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.statistics.DispatchCounters;
import io.reprise.broker.engine.deliver.statistics.DispatchTotals;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.feature.CallScope;
import io.reprise.broker.engine.feature.FeatureHost;
import io.reprise.broker.engine.feature.VpnEpoch;
import io.reprise.broker.engine.history.HistoryReader;
import io.reprise.broker.engine.history.HistoryWriter;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.metrics.EngineTraffic;
import io.reprise.broker.engine.metrics.ReplayLogMetrics;
import io.reprise.broker.engine.redelivery.EffectiveSettings;
import io.reprise.broker.engine.repair.DamagedVpn;
import io.reprise.broker.engine.repair.IndexRepair;
import io.reprise.broker.engine.retention.LogReaches;
import io.reprise.broker.engine.retention.OldestMessageFinder;
import io.reprise.broker.engine.routing.EngineTransactions;
import io.reprise.broker.engine.routing.RouteTester;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.engine.state.VpnSummary;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.history.MessageHistoryPage;
import io.reprise.broker.model.history.MessageHistoryQuery;
import io.reprise.broker.model.live.SnapshotView;
import io.reprise.broker.model.management.ClientView;
import io.reprise.broker.model.management.FlowView;
import io.reprise.broker.model.management.LogDamage;
import io.reprise.broker.model.management.RetryDefaults;
import io.reprise.broker.model.management.RouteView;
import io.reprise.broker.model.management.Transactions;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.management.VpnStatistics;
import io.reprise.broker.model.management.VpnTraffic;
import io.reprise.broker.model.management.VpnView;
import io.reprise.broker.model.object.VpnObjects;
import io.reprise.broker.model.session.SessionRecords;
import io.reprise.broker.model.spi.ReadStart;
import io.reprise.broker.model.spi.RoutingSpi;
import io.reprise.broker.model.spi.declaration.Declarations;
import io.reprise.broker.model.spi.declaration.Deviation;
import io.reprise.broker.model.spi.declaration.PausedDestinations;
import io.reprise.broker.model.spi.management.EffectiveSetting;
import io.reprise.broker.model.spi.management.Retention;
import io.reprise.broker.model.spi.management.TrafficSample;
import io.reprise.broker.model.spi.transfer.Transfers;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Caller;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Administers one VPN. Thread-safe: reads use concurrent maps, changes use the VPN's commit thread [LOG.md L6]. */
final class EngineAdministration extends SingletonAdministration {

    private final VpnSupervisor supervisor;
    private final FeatureHost features;
    private final Function<String, VpnView> storedVpn;

    /** Uses {@code storedVpn} to read the VPN from the database while this server does not serve it. */
    EngineAdministration(VpnSupervisor supervisor, Function<String, VpnView> storedVpn, FeatureHost features) {
        super(features.scope(Caller.management(supervisor.vpn()), supervisor));
        this.supervisor = supervisor;
        this.features = features;
        this.storedVpn = storedVpn;
    }

    private VpnCore core() {
        return supervisor.epoch().core();
    }

    @Override
    public VpnView vpn() {
        OwnedVpn ownedVpn = supervisor.epochOrNull();
        return ownedVpn == null
                ? storedVpn.apply(supervisor.vpn())
                : ownedVpn.core().directory().vpn().view();
    }

    @Override
    public VpnView changeVpn(VpnSettings settings, long expectedVersion) {
        return ConfigurationDraft.commitAndGet(core(), draft -> new VpnSteps(draft).change(settings, expectedVersion))
                .view();
    }

    @Override
    public Transactions transactions() {
        return new EngineTransactions(scope);
    }

    @Override
    public Transfers transfers() {
        return features.instance(RoutingSpi.class).transfers(supervisor.vpn());
    }

    @Override
    public LogDamage repairLog(boolean dryRun) {
        DamagedVpn damaged = supervisor.damaged();
        if (damaged != null) {
            return damaged.repair(dryRun);
        }
        OwnedVpn served = supervisor.epoch(); // throws if the VPN is down for another reason
        return new IndexRepair(served.core(), served::checkpoint).run(dryRun);
    }

    @Override
    public VpnTraffic traffic() {
        return new EngineTraffic(supervisor.epoch());
    }

    @Override
    public List<TrafficSample> recentTraffic() {
        return new TrafficSampler(supervisor).ofVpn();
    }

    @Override
    public List<TrafficSample> recentEndpointTraffic(EndpointKind kind, String name) {
        return new TrafficSampler(supervisor).ofEndpoint(kind, name);
    }

    @Override
    public void declare(Declarations declarations, Set<String> required) {
        new DeclarationUpdate(core(), declarations).run(required);
    }

    @Override
    public List<Deviation> deviations(Declarations declarations) {
        return new DeclarationUpdate(core(), declarations).deviations();
    }

    @Override
    public void followPauses(String node, PausedDestinations before, PausedDestinations now) {
        new PauseUpdate(node, before, now).run(core());
    }

    @Override
    public void setPaused(Caller caller, EndpointKind kind, String name, boolean paused) {
        CallScope callers = features.scope(caller, supervisor);
        EndpointConfig endpoint = callers.require(kind, name, Permission.MODIFY_TOPIC);
        callers.access().requireOwner(callers.directory(), endpoint);
        PauseUpdate.setPaused(core(), endpoint, paused);
    }

    @Override
    public Map<String, String> settingSources(EndpointKind kind, String name) {
        EndpointConfig endpoint = core().endpoint(kind, name);
        return endpoint.sources()
                .describe(
                        endpoint.settings(), RetryDefaults.of(vpn().settings()).endpointAttributes(endpoint.name()));
    }

    @Override
    public Map<String, EffectiveSetting> overriddenSettings(EndpointKind kind, String name) {
        VpnCore core = core();
        return EffectiveSettings.overridden(core.dispatchOf(core.endpoint(kind, name)));
    }

    @Override
    public void confirmSettings(EndpointKind kind, String name, Set<String> attributes) {
        EndpointConfig endpoint = core().directory().resolve(kind, name);
        if (endpoint == null || attributes.stream().allMatch(endpoint.sources()::isOverride)) {
            return;
        }
        // An endpoint that no declaration or retry default concerns is spared the second commit.
        boolean isDeclared = endpoint.sources().declared()
                || core().directory().declarations().of(kind, endpoint.name(), endpoint.subscriptions()) != null;
        boolean choosesRetry = !attributes.stream()
                .filter(EndpointSettings.RETRY_ATTRIBUTES::contains)
                .allMatch(endpoint.sources()::isOverride);
        if (isDeclared || choosesRetry) {
            ConfigurationDraft.commit(
                    core(), draft -> new EndpointSteps(draft).confirm(kind, endpoint.name(), attributes));
        }
    }

    @Override
    public VpnObjects objects() {
        return new EngineObjects(supervisor);
    }

    @Override
    public List<SnapshotView> snapshots(String afterSubject, int limit) {
        core().sends().awaitTopics(ReadStart.nanos(), topic -> true);
        return supervisor.epoch().live().snapshots(afterSubject, limit);
    }

    @Override
    public Optional<SnapshotView> snapshot(String subject) {
        core().sends().awaitTopics(ReadStart.nanos(), topic -> topic.text().equals(subject));
        return supervisor.epoch().live().snapshotView(subject);
    }

    /** Returns empty if the VPN has no replay log, or this server does not currently serve it. */
    Optional<ReplayLogMetrics> replayLogMetrics() {
        try {
            return replayLogView()
                    .map(view -> new ReplayLogMetrics(
                            replayLog().status(), view.settings().maxSpoolBytes(), LogReaches.of(core())));
        } catch (BrokerException unavailable) {
            return Optional.empty();
        }
    }

    @Override
    public List<FlowView> flows(EndpointKind kind, String name) {
        VpnCore core = core();
        return core.dispatchOf(core.endpoint(kind, name)).flows();
    }

    @Override
    public List<ClientView> clients() {
        return supervisor.clients().list();
    }

    @Override
    public ClientView client(String name) {
        return supervisor.clients().view(name);
    }

    @Override
    public Map<ErrorCode, Long> rejections() {
        return supervisor.counters().rejections();
    }

    @Override
    public VpnStatistics statistics() {
        OwnedVpn ownedVpn = supervisor.epochOrNull();
        CommitCounters counters = supervisor.counters();
        if (ownedVpn != null) {
            ownedVpn.core().sends().awaitForStatistics();
        }
        VpnSummary summary = ownedVpn == null
                ? VpnSummary.of(new VpnState())
                : ownedVpn.core().summary();
        DispatchTotals totals = ownedVpn == null
                ? new DispatchTotals(0, 0, 0, 0, 0, new DispatchCounters())
                : ownedVpn.core().dispatch().totals();
        return new VpnStatistics(
                supervisor.status().name(),
                ownedVpn == null ? 0 : ownedVpn.store().epoch(),
                summary.lastCommitNo(),
                summary.lastMsgId(),
                ownedVpn == null ? 0 : ownedVpn.durableTailFrom(),
                summary.spooledMessages(),
                summary.spooledBytes(),
                ownedVpn == null
                        ? 0
                        : ownedVpn.core().directory().vpn().settings().maxSpoolBytes(),
                summary.logEntries(),
                summary.preparedBranches(),
                counters.published(),
                counters.rejected(),
                counters.duplicates(),
                counters.unrouted(),
                counters.lost(),
                counters.commits(),
                totals.buffered(),
                totals.inFlight(),
                totals.inDoubt(),
                totals.delayed(),
                totals.held(),
                totals.counters().redelivered(),
                totals.counters().expired(),
                totals.counters().undeliverable(),
                totals.counters().consumerRejected(),
                totals.counters().overflowed(),
                totals.counters().retried(),
                summary.runningReplays(),
                counters.startedReplays(),
                counters.completedReplays(),
                counters.failedReplays(),
                counters.replayedMessages(),
                counters.voidAcks(),
                ownedVpn == null ? 0 : ownedVpn.checkpointLagEntries(),
                ownedVpn == null ? 0 : ownedVpn.core().committerBusyTime().toMillis());
    }

    @Override
    public SessionRecords sessionRecords() {
        return core().sessionRecords();
    }

    @Override
    public int ownedEndpointCount(String user) {
        return core().directory().countOwnedBy(user);
    }

    @Override
    public int endpointCountOfSimilarOwners(List<String> names) {
        return core().directory().countOwnedBySimilar(names);
    }

    @Override
    public boolean isQueued(String queueName, long msgId, int replay) {
        VpnCore core = core();
        EndpointConfig queue = core.directory().byName(EndpointKind.QUEUE, queueName);
        return queue != null
                && core.callOnCommitter(state -> {
                    EndpointState content = state.endpoint(queue.id());
                    return content != null
                            && content.contains(msgId)
                            && AckRef.replayOf(content.generationOf(msgId)) == replay;
                });
    }

    @Override
    public MessageHistoryPage messageHistory(MessageHistoryQuery query) {
        VpnEpoch epoch = supervisor.epoch();
        return HistoryReader.read(epoch.core(), epoch.originBits(), epoch.state(HistoryWriter.class), query);
    }

    @Override
    public List<RouteView> testRoute(TopicName topic) {
        core().sends().awaitForStatistics();
        return RouteTester.test(core(), topic);
    }

    @Override
    public Retention retention() {
        VpnCore core = core();
        core.sends().awaitForStatistics();
        return new Retention(new OldestMessageFinder(core).find(), LogReaches.of(core));
    }
}
