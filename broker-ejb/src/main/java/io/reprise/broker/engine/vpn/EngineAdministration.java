package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.change.ConfigurationDraft;
import io.reprise.broker.engine.change.VpnSteps;
import io.reprise.broker.engine.commit.CommitCounters;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.DispatchCounters;
import io.reprise.broker.engine.deliver.DispatchTotals;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.feature.CallScope;
import io.reprise.broker.engine.feature.FeatureHost;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.metrics.EngineTraffic;
import io.reprise.broker.engine.metrics.ReplayLogFigures;
import io.reprise.broker.engine.repair.DamagedVpn;
import io.reprise.broker.engine.routing.EngineTransactions;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.VpnFigures;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.SnapshotView;
import io.reprise.broker.model.management.ClientView;
import io.reprise.broker.model.management.FlowView;
import io.reprise.broker.model.management.LogDamage;
import io.reprise.broker.model.management.ReplayLogAdministration;
import io.reprise.broker.model.management.Transactions;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.management.VpnStatistics;
import io.reprise.broker.model.management.VpnTraffic;
import io.reprise.broker.model.management.VpnView;
import io.reprise.broker.model.object.VpnObjects;
import io.reprise.broker.model.session.SessionRecords;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.Replay;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The administration API of one VPN. Thread-safe: reads use concurrent maps, and changes go through the committer
 * [LOG.md L6].
 */
final class EngineAdministration implements AdministrationSpi {
    private final CallScope scope;
    private final VpnLife life;
    private final Function<String, VpnView> stored;

    /**
     * @param storedVpn reads a VPN from the database; used while this server does not serve it
     */
    EngineAdministration(VpnLife life, Function<String, VpnView> stored, FeatureHost features) {
        this.scope = features.scope(Caller.management(life.vpn()), life);
        this.life = life;
        this.stored = stored;
    }

    private VpnCore core() {
        return life.tenure().core();
    }

    @Override
    public VpnView vpn() {
        Tenure tenure = life.tenureOrNull();
        return tenure == null
                ? stored.apply(life.vpn())
                : tenure.core().directory().vpn().view();
    }

    @Override
    public VpnView changeVpn(VpnSettings settings, long expectedVersion) {
        return ConfigurationDraft.committed(core(), draft -> new VpnSteps(draft).change(settings, expectedVersion))
                .view();
    }

    @Override
    public Transactions transactions() {
        return new EngineTransactions(scope);
    }

    @Override
    public LogDamage repairLog(boolean dryRun) {
        DamagedVpn damaged = life.damaged();
        if (damaged != null) {
            return damaged.repair(dryRun);
        }
        life.tenure(); // throws if the VPN is down for another reason
        return LogDamage.NONE;
    }

    @Override
    public VpnTraffic traffic() {
        return new EngineTraffic(life.tenure());
    }

    @Override
    public VpnObjects objects() {
        return new EngineObjects(life);
    }

    @Override
    public List<SnapshotView> snapshots(String afterSubject, int limit) {
        return life.tenure().live().snapshots(afterSubject, limit);
    }

    @Override
    public Optional<SnapshotView> snapshot(String subject) {
        return life.tenure().live().snapshotView(subject);
    }

    /** Returns empty if the VPN has no replay log, or this server does not currently serve it. */
    Optional<ReplayLogFigures> replayLogFigures() {
        try {
            ReplayLogAdministration logs = scope.host().instance(Replay.class).logs(scope.caller());
            return logs.replayLogView()
                    .map(view -> new ReplayLogFigures(
                            logs.replayLog().status(), view.settings().maxSpoolBytes()));
        } catch (BrokerException notNow) {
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
        return life.clients().list();
    }

    @Override
    public ClientView client(String name) {
        return life.clients().view(name);
    }

    @Override
    public Map<ErrorCode, Long> rejections() {
        return life.counters().rejections();
    }

    @Override
    public VpnStatistics statistics() {
        Tenure tenure = life.tenureOrNull();
        CommitCounters counters = life.counters();

        VpnFigures figures =
                tenure == null ? VpnFigures.of(new VpnState()) : tenure.core().figures();
        DispatchTotals totals = tenure == null
                ? new DispatchTotals(0, 0, 0, 0, 0, new DispatchCounters())
                : tenure.core().dispatch().totals();
        return new VpnStatistics(
                life.status().name(),
                tenure == null ? 0 : tenure.store().epoch(),
                figures.lastCommitNo(),
                figures.lastMsgId(),
                tenure == null ? 0 : tenure.durableTailFrom(),
                figures.spooledMessages(),
                figures.spooledBytes(),
                tenure == null ? 0 : tenure.core().directory().vpn().settings().maxSpoolBytes(),
                figures.logEntries(),
                figures.preparedBranches(),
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
                figures.runningReplays(),
                counters.startedReplays(),
                counters.completedReplays(),
                counters.failedReplays(),
                counters.replayedMessages(),
                counters.voidAcks(),
                tenure == null ? 0 : tenure.checkpointLagEntries(),
                tenure == null ? 0 : tenure.core().committerBusy().toMillis());
    }

    @Override
    public SessionRecords sessionRecords() {
        return core().sessionRecords();
    }

    @Override
    public boolean isQueued(String queueName, long msgId, int replay) {
        VpnCore core = core();
        EndpointConfig queue = core.directory().byName(EndpointKind.QUEUE, queueName);
        return queue != null
                && core.atBoundary(state -> {
                    EndpointState content = state.endpoint(queue.id());
                    return content != null
                            && content.contains(msgId)
                            && AckRef.replayOf(content.generationOf(msgId)) == replay;
                });
    }
}
