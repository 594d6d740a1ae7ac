package io.reprise.broker.engine.replay;

import io.reprise.broker.engine.commit.CopyOperation;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.ReplayLink;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.ReplayLogConfig;
import io.reprise.broker.engine.feature.CallScope;
import io.reprise.broker.engine.feature.Feature;
import io.reprise.broker.engine.feature.VpnEpoch;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.EndpointFigures;
import io.reprise.broker.engine.state.EndpointReplay;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.ReplayLogAdministration;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.replay.ReplayFailure;
import io.reprise.broker.model.replay.ReplayPreview;
import io.reprise.broker.model.replay.ReplayRange;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.replay.ReplayStatus;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.Replay;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The business methods and background work of {@link ReplayBean}, which also run without a container. */
public class ReplayService extends Feature<Replay> implements Replay {
    private static final int MAX_REPLAY_ID = 200;

    public ReplayService() {
        super(Replay.class);
    }

    @Override
    protected List<Runnable> startWork(VpnEpoch epoch) {
        ReplayFeeders feeders = new ReplayFeeders(epoch.core(), epoch.background());
        ReplayLink link = epoch.core().replays();
        link.onStep(feeders::wake);
        return List.of(epoch.schedule("replays", feeders), () -> link.onStep(endpointId -> {}));
    }

    @Override
    public ReplayLogAdministration logs(Caller caller) {
        return new ReplayLogConfiguration(administrator(caller, "using the replay log"));
    }

    /** The objects that one call needs, all from the current ownership epoch. */
    private record Work(VpnCore core, LogReader log, ReplayLocator locator) {}

    private Work work(Caller caller) {
        VpnEpoch epoch = host().scope(caller).epoch();
        VpnCore core = epoch.core();
        LogReader log = new LogReader(core.store(), core.entries());
        return new Work(
                core,
                log,
                new ReplayLocator(
                        log,
                        epoch.originBits(),
                        core.clock(),
                        () -> core.figures().lastMsgId()));
    }

    @Override
    public ReplayRange start(Caller caller, EndpointKind kind, String endpointName, ReplayRequest request) {
        Work work = work(caller);
        return start(work, replayable(caller, kind, endpointName), "", request).orElseThrow();
    }

    private Optional<ReplayRange> start(Work work, EndpointConfig endpoint, String replayId, ReplayRequest request) {
        VpnCore core = work.core();

        try {
            ReplayOrder order = work.locator().locate(core.directory().replayLog(), endpoint, replayId, request);
            if (!new ReplayDecider(core).start(order)) {
                return Optional.empty();
            }
        } catch (BrokerException e) {
            core.counters().replayRefused(endpoint.id());
            throw e;
        }

        EndpointReplay started = standing(core, endpoint).replay();
        return Optional.of(work.locator().range(started.fromMsgId(), started.throughMsgId()));
    }

    @Override
    public Optional<ReplayRange> startOnce(
            Caller caller, EndpointKind kind, String endpointName, String replayId, ReplayRequest request) {
        EndpointConfig endpoint = replayable(caller, kind, endpointName);
        if (replayId.isBlank() || replayId.length() > MAX_REPLAY_ID) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    "replayId of a replay of " + endpoint.label(),
                    "'" + replayId + "'",
                    "1–" + MAX_REPLAY_ID + " characters that identify a repeated request");
        }
        // A replay id that was accepted before is ignored, even if that replay failed.
        return wasStarted(caller, kind, endpointName, replayId)
                ? Optional.empty()
                : start(work(caller), endpoint, replayId, request);
    }

    @Override
    public boolean wasStarted(Caller caller, EndpointKind kind, String endpointName, String replayId) {
        CallScope scope = host().scope(caller);
        EndpointConfig endpoint = scope.require(kind, endpointName, Permission.READ_ONLY);
        return standing(scope.core(), endpoint).replay().spentIds().contains(replayId);
    }

    @Override
    public ReplayPreview preview(Caller caller, EndpointKind kind, String endpointName, ReplayRequest request) {
        Work work = work(caller);
        VpnCore core = work.core();
        EndpointConfig endpoint = replayable(caller, kind, endpointName);
        ReplayLogConfig config = core.directory().replayLog();
        ReplayOrder order = work.locator().locate(config, endpoint, "", request);
        if (endpoint.settings().partitionCount() > 0) {
            throw BrokerException.refused(
                    ErrorCode.REPLAY_PARTITIONED_QUEUE,
                    "replay of " + endpoint.label(),
                    "partitionCount=" + endpoint.settings().partitionCount(),
                    "0");
        }
        return new ReplayCounting(core, work.log(), work.locator())
                .preview(endpoint, order, config != null && config.settings().topicFilterEnabled());
    }

    @Override
    public void cancel(Caller caller, EndpointKind kind, String endpointName) {
        VpnCore core = administrator(caller, "cancelling a replay").core();
        EndpointConfig endpoint = core.endpoint(kind, endpointName);
        CommitOutcome outcome = new ReplayDecider(core)
                .end(endpoint.id(), 0, ReplayFailure.CANCELLED)
                .await();
        if (outcome instanceof CommitOutcome.Rejected rejected && rejected.code() == ErrorCode.REPLAY_NOT_RUNNING) {
            throw new BrokerException(ErrorCode.REPLAY_NOT_RUNNING, "no replay of " + endpoint.label() + " is running");
        }
        outcome.orThrow();
    }

    /** Returns the endpoint's replay state as of the last committed entry. */
    private static EndpointFigures standing(VpnCore core, EndpointConfig endpoint) {
        EndpointDispatch dispatch = core.dispatch().endpoint(endpoint.id());
        return dispatch == null ? EndpointFigures.NONE : dispatch.durable();
    }

    @Override
    public ReplayStatus status(Caller caller, EndpointKind kind, String endpointName) {
        Work work = work(caller);
        EndpointConfig endpoint = host().scope(caller).require(kind, endpointName, Permission.READ_ONLY);
        EndpointFigures standing = standing(work.core(), endpoint);
        EndpointReplay replay = standing.replay();
        long remaining = replay.state().holdsBack() ? work.log().count(replay.cursorMsgId(), replay.throughMsgId()) : 0;
        return new ReplayStatus(
                replay.state(),
                replay.starts(),
                replay.successes(),
                replay.failures(),
                work.core().counters().refusedReplays(endpoint.id()),
                replay.fedMsgs(),
                replay.fedMsgs() - standing.replayedMessages(),
                replay.startedMillis(),
                replay.completedMillis(),
                replay.failedMillis(),
                replay.failure(),
                replay.fedMillis(),
                replay.cursorMsgId(),
                replay.throughMsgId(),
                remaining,
                estimatedEndMillis(work, replay, remaining),
                standing.heldBackMessages(),
                standing.setAsideMessages(),
                standing.replaySkippedMessages());
    }

    /** Estimates the end from the average time per message so far. */
    private long estimatedEndMillis(Work work, EndpointReplay replay, long remaining) {
        long done =
                replay.state() == ReplayState.ACTIVE ? work.log().count(replay.fromMsgId(), replay.cursorMsgId()) : 0;
        long nowMillis = work.core().clock().millis();
        return done == 0 ? 0 : nowMillis + Math.max(0, nowMillis - replay.startedMillis()) * remaining / done;
    }

    @Override
    public Map<ReplayState, Integer> counts(Caller caller) {
        VpnEpoch epoch = administrator(caller, "counting replays").vpn().tenureOrNull();
        return epoch == null ? Map.of() : epoch.core().figures().replays();
    }

    @Override
    public ReplicationGroupMsgId copy(Caller caller, ReplicationGroupMsgId id, EndpointKind kind, String endpointName) {
        Work work = work(caller);
        EndpointConfig endpoint =
                administrator(caller, "copying a logged message").core().endpoint(kind, endpointName);
        MessageSlot logged = work.locator().logged(id);
        CopyOperation copy = new CopyOperation(work.core(), logged, CopyOperation.OF_LOG, endpoint.id());
        long msgId = work.core().offer(copy).await().orThrow().firstMsgId();
        return new ReplicationGroupMsgId(id.origin(), msgId);
    }

    private CallScope administrator(Caller caller, String action) {
        CallScope scope = host().scope(caller);
        scope.access().requireAdministrator(action);
        return scope;
    }

    /** A replay affects every consumer of the endpoint, so only an administrator may replay a non-exclusive one. */
    private EndpointConfig replayable(Caller caller, EndpointKind kind, String name) {
        CallScope scope = host().scope(caller);
        EndpointConfig endpoint = scope.require(kind, name, Permission.CONSUME);
        AccessType type = endpoint.settings().accessType();
        if (type != AccessType.EXCLUSIVE && !scope.access().client().administrator()) {
            throw BrokerException.refused(
                    ErrorCode.REPLAY_NOT_EXCLUSIVE,
                    "accessType of " + endpoint.label() + " of VPN '" + caller.vpnName() + "'",
                    type.sempName(),
                    "exclusive, or an administrator's start");
        }
        return endpoint;
    }
}
