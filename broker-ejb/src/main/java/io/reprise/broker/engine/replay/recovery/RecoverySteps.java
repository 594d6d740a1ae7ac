package io.reprise.broker.engine.replay.recovery;

import io.reprise.broker.engine.change.ConfigurationDraft;
import io.reprise.broker.engine.change.EndpointSteps;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.redo.EndpointRedo;
import io.reprise.broker.engine.deliver.redo.RecoveryGate;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.SettingSources;
import io.reprise.broker.engine.feature.NodeApplications;
import io.reprise.broker.engine.feature.VpnEpoch;
import io.reprise.broker.engine.log.CommitRange;
import io.reprise.broker.engine.maintenance.BackgroundTask;
import io.reprise.broker.engine.replay.feed.ReplayDecider;
import io.reprise.broker.engine.replay.point.ApplicationAccess;
import io.reprise.broker.engine.state.EndpointReplay;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.RecoveryRequest;
import io.reprise.broker.model.replay.RecoveryRisk;
import io.reprise.broker.model.replay.RecoveryState;
import io.reprise.broker.model.replay.RecoveryStatus;
import io.reprise.broker.model.replay.ReplayFailure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Moves recoveries from state to state, one step at a time in each VPN. A step can take several commits. The endpoints deliver nothing
 * between them, so an interrupted step can be repeated [LOG.md L46]. Blocks on the database.
 */
public final class RecoverySteps implements BackgroundTask {

    private final VpnEpoch epoch;
    private final VpnCore core;
    private final RecoveryCatalog catalog;

    public RecoverySteps(VpnEpoch epoch) {
        this.epoch = epoch;
        this.core = epoch.core();
        this.catalog = epoch.state(RecoveryCatalog.class);
    }

    /** Returns the new recovery's id. */
    long begin(RecoveryRequest request, ApplicationAccess access) {
        RecoveryPlanner plan = new RecoveryPlanner(epoch, request, access).requireNoGap();
        synchronized (catalog) {
            runOnce();
            catalog.unfinished().stream()
                    .filter(other -> plan.endpoints().stream().anyMatch(other::names))
                    .forEach(replaced -> requireRightToEnd(replaced, access));
            plan.requireNoOtherReplay();
            replacedBy(plan).forEach(replaced -> release(replaced, plan));
            long id = catalog.nextId();
            core.configure(state -> catalog.planStoring(beginning(id, plan, state.lastCommitNo() + 1)))
                    .await()
                    .orThrow();
            cancelReplays(endpointsOf(catalog.require(id)));
            setEgress(endpointsOf(catalog.require(id)), false);
            return id;
        }
    }

    /** Throws if the plan would take over only a part of one. */
    private List<StoredRecovery> replacedBy(RecoveryPlanner plan) {
        List<StoredRecovery> replaced = catalog.unfinished().stream()
                .filter(other -> plan.endpoints().stream().anyMatch(other::names))
                .toList();
        for (StoredRecovery other : replaced) {
            if (!endpointsOf(other).stream()
                    .map(EndpointDispatch::config)
                    .allMatch(endpoint -> plan.includes(endpoint) || plan.leavesOut(endpoint))) {
                throw new BrokerException(
                        ErrorCode.NOT_ALLOWED,
                        "Some of the endpoints belong to " + other.label()
                                + ". Include all of its endpoints, or finish or cancel it first");
            }
        }
        return replaced;
    }

    /** Prepares the queues that the plan leaves out to deliver again. Their gate holds them until the recovery is replaced. */
    private void release(StoredRecovery replaced, RecoveryPlanner plan) {
        List<EndpointDispatch> leftOut = endpointsOf(replaced).stream()
                .filter(endpoint -> plan.leavesOut(endpoint.config()))
                .toList();
        if (!leftOut.isEmpty()) {
            cancelReplays(leftOut);
            setEgress(leftOut, true);
        }
    }

    private List<EndpointDispatch> endpointsOf(StoredRecovery recovery) {
        return new RecoveryCheck(core, recovery).endpoints();
    }

    /** Returns the new recovery, and then those that it replaces, so that no endpoint is released in between. */
    private List<StoredRecovery> beginning(long id, RecoveryPlanner plan, long commitNo) {
        plan.requireNoOtherReplay();
        StoredRecovery begun = new StoredRecovery(
                id,
                plan.request(),
                core.clock().millis(),
                new CommitRange(commitNo, Long.MAX_VALUE),
                plan.endpoints().stream().collect(Collectors.toMap(EndpointConfig::id, endpoint -> 0)),
                StoredRecovery.Progress.STOPPED,
                Map.of(),
                plan.freshStart());
        List<StoredRecovery> changed = new ArrayList<>(List.of(begun));
        for (StoredRecovery other : replacedBy(plan)) {
            StoredRecovery.Progress counts = new RecoveryCheck(core, other).counted();
            changed.add(
                    other.with(counts.become(RecoveryState.CANCELLED, "Recovery " + id + " replaced it."), commitNo));
        }
        return changed;
    }

    void redo(long id, RecoveryOptions options, ApplicationAccess access) {
        synchronized (catalog) {
            runOnce();
            StoredRecovery recovery = require(
                    id, access, state -> state == RecoveryState.STOPPED, "Only a stopped recovery can redo its work");
            RecoveryPlanner plan = new RecoveryPlanner(
                            epoch,
                            new RecoveryRequest(
                                    recovery.request().restorePoint(),
                                    recovery.request().endpoints(),
                                    options),
                            access)
                    .requireNoGap();
            FreshStart freshStart = recovery.freshStart().restored(plan.applications(), plan.nodes());
            List<RecoveryRisk> unverified = LoadedBackups.check(core, plan.point(), access.isVpnOnly());
            cancelReplays(endpointsOf(recovery));
            plan.parts()
                    .forEach(part -> new EarlierAttempts(
                                    core, plan.point(), part.endpoint().id(), part.consumed())
                            .delete());
            Map<Long, Integer> generations = new HashMap<>();
            for (RecoveryPlanner.Part part : plan.parts()) {
                new ReplayDecider(core)
                        .start(part.replay(), new LossRecorder(core, catalog, part.endpoint(), part.replay(), false));
                generations.put(
                        part.endpoint().id(),
                        core.dispatchOf(part.endpoint())
                                .storedSummary()
                                .replay()
                                .generation());
            }
            setEgress(endpointsOf(recovery), true);
            store(
                    new StoredRecovery(
                            id,
                            plan.request(),
                            recovery.timeMillis(),
                            recovery.commits(),
                            generations,
                            recovery.progress(),
                            Map.of(),
                            freshStart),
                    plan.start().withRisks(unverified));
        }
    }

    /** The end of a recovery starts the applications that it has stopped. */
    private static void requireRightToEnd(StoredRecovery recovery, ApplicationAccess access) {
        if (!recovery.freshStart().vpnOnly()) {
            access.requireControl(recovery.freshStart().applications());
        }
    }

    void cancel(long id, ApplicationAccess access) {
        requireRightToEnd(catalog.require(id), access);
        synchronized (catalog) {
            StoredRecovery recovery = require(id, access, state -> !state.hasEnded(), "It has ended already");
            StoredRecovery.Progress counts = new RecoveryCheck(core, recovery).counted();
            cancelReplays(endpointsOf(recovery));
            setEgress(endpointsOf(recovery), true);
            store(recovery, counts.become(RecoveryState.CANCELLED, "An administrator cancelled it."));
        }
    }

    /** Stops and starts applications, and ends the recoveries whose replays have completed or failed. */
    @Override
    public void runOnce() {
        for (StoredRecovery seen : catalog.unfinished()) {
            RecoveryCheck check = new RecoveryCheck(core, advanceApplications(seen));
            check.gate().ifPresent(gate -> gate.checkAbandonedCommit(() -> catalog.describeAbandonedCommits(seen)));
            check.gate().ifPresent(RecoveryGate::wakeNext);
            check.endpoints().forEach(endpoint -> EndpointRedo.of(endpoint).measureWaitMillis());
            catalog.measurePace(seen);
            if (check.outcome().isPresent()) {
                conclude(seen.id());
            }
        }
    }

    /** Asks outside the monitor, so that a silent node cannot hold up a cancellation. */
    private StoredRecovery advanceApplications(StoredRecovery seen) {
        // An unfinished commit may need a datasource that the application defines.
        if (seen.awaitsStop() && catalog.isDrained(seen)) {
            return storeUnlessChanged(seen, seen.freshStart().advanceStop(epoch, seen.id()));
        }
        return seen.awaitsRestart() ? storeUnlessChanged(seen, seen.freshStart().advanceStart(epoch)) : seen;
    }

    private StoredRecovery storeUnlessChanged(StoredRecovery seen, FreshStart next) {
        synchronized (catalog) {
            StoredRecovery recovery = catalog.require(seen.id());
            if (recovery.state() == seen.state()
                    && recovery.freshStart().isPending()
                    && !next.equals(recovery.freshStart())) {
                store(recovery.with(next), recovery.progress());
            }
            return catalog.require(seen.id());
        }
    }

    private List<RecoveryRisk> risksAfterRedo(StoredRecovery recovery, List<RecoveryRisk> known) {
        List<EndpointConfig> endpoints =
                endpointsOf(recovery).stream().map(EndpointDispatch::config).toList();
        return new ApplicationRisks(
                        core, epoch.applications(NodeApplications.Request.LIST), endpoints, recovery.freshStart())
                .afterRedo(RiskLists.join(new AwaitedReplies(core).missedIn(recovery), known), lostCommits(recovery));
    }

    /** Returns the commits between the point and the recovery, unless the point has been deleted. */
    private Optional<CommitRange> lostCommits(StoredRecovery recovery) {
        return catalog.points().all().stream()
                .filter(point -> point.name().equals(recovery.request().restorePoint()))
                .findAny()
                .map(point ->
                        new CommitRange(point.commitNo() + 1, recovery.commits().first()));
    }

    private void conclude(long id) {
        synchronized (catalog) {
            StoredRecovery recovery = catalog.require(id);
            new RecoveryCheck(core, recovery)
                    .outcome()
                    .map(new SendsCheck(core, recovery)::addTo)
                    .ifPresent(outcome ->
                            store(recovery, outcome.replacingRisks(risksAfterRedo(recovery, outcome.risks()))));
        }
    }

    private StoredRecovery require(long id, ApplicationAccess access, Predicate<RecoveryState> allowed, String rule) {
        StoredRecovery recovery = catalog.require(id);
        RecoveryStatus status = catalog.statusOf(recovery, access);
        if (!allowed.test(status.state())) {
            throw new BrokerException(
                    ErrorCode.NOT_ALLOWED,
                    ("The state of " + recovery.label() + " is "
                                            + status.state().text() + ". " + status.reason())
                                    .strip()
                            + " " + rule);
        }
        return recovery;
    }

    private void store(StoredRecovery recovery, StoredRecovery.Progress progress) {
        core.configure(state -> catalog.planStoring(List.of(recovery.with(progress, state.lastCommitNo() + 1))))
                .await()
                .orThrow();
    }

    /** Another kind of replay has no work left, and completes by itself. Cancelling it would bring back the backlog that it replaced. */
    private void cancelReplays(List<EndpointDispatch> endpoints) {
        for (EndpointDispatch endpoint : endpoints) {
            EndpointReplay replay = endpoint.storedSummary().replay();
            if (replay.state().isRunning() && replay.scope().rollForward() != null) {
                CommitOutcome outcome = new ReplayDecider(core)
                        .end(endpoint.config().id(), 0, ReplayFailure.CANCELLED)
                        .await();
                if (endpoint.storedSummary().replay().state().isRunning()) {
                    outcome.orThrow();
                }
            }
        }
    }

    /** The gate stops delivery. The attribute shows that to clients and scripts that know nothing of recoveries. */
    private void setEgress(List<EndpointDispatch> endpoints, boolean enabled) {
        ConfigurationDraft.commit(
                core,
                draft -> endpoints.stream()
                        .map(EndpointDispatch::config)
                        .filter(endpoint -> endpoint.settings().egressEnabled() != enabled)
                        .forEach(endpoint -> new EndpointSteps(draft)
                                .change(
                                        endpoint.kind(),
                                        endpoint.name(),
                                        endpoint.settings().with(EndpointAttributes.EGRESS_ENABLED, enabled),
                                        endpoint.version(),
                                        SettingSources.ADMINISTRATOR)));
    }
}
