package io.reprise.broker.engine.replay;

import io.reprise.broker.engine.commit.CopyOperation;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.ReplayWakeup;
import io.reprise.broker.engine.deliver.statistics.ReplayRefusals;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.ReplayLogConfig;
import io.reprise.broker.engine.erasure.EngineErasures;
import io.reprise.broker.engine.erasure.ErasureJobs;
import io.reprise.broker.engine.feature.CallScope;
import io.reprise.broker.engine.feature.Feature;
import io.reprise.broker.engine.feature.VpnEpoch;
import io.reprise.broker.engine.log.Redo;
import io.reprise.broker.engine.maintenance.AgeScrubber;
import io.reprise.broker.engine.maintenance.FaultTolerantTask;
import io.reprise.broker.engine.maintenance.Scrubber;
import io.reprise.broker.engine.replay.feed.LogReader;
import io.reprise.broker.engine.replay.feed.ReplayDecider;
import io.reprise.broker.engine.replay.feed.ReplayFeeders;
import io.reprise.broker.engine.replay.feed.ReplayLocator;
import io.reprise.broker.engine.replay.feed.ReplayPlan;
import io.reprise.broker.engine.replay.feed.TrimmedPart;
import io.reprise.broker.engine.replay.point.AckTrimmer;
import io.reprise.broker.engine.replay.point.ConsumedMessages;
import io.reprise.broker.engine.replay.point.EngineRestorePoints;
import io.reprise.broker.engine.replay.point.PointCoverage;
import io.reprise.broker.engine.replay.point.RestorePointCatalog;
import io.reprise.broker.engine.replay.recovery.EngineRecoveries;
import io.reprise.broker.engine.replay.recovery.LossRecorder;
import io.reprise.broker.engine.replay.recovery.RecoveryCatalog;
import io.reprise.broker.engine.replay.recovery.RecoverySteps;
import io.reprise.broker.engine.state.EndpointReplay;
import io.reprise.broker.engine.state.EndpointSummary;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.erasure.Erasures;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.ReplayLogAdministration;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.replay.Recoveries;
import io.reprise.broker.model.replay.ReplayFailure;
import io.reprise.broker.model.replay.ReplayPreview;
import io.reprise.broker.model.replay.ReplayRange;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.replay.ReplayStatus;
import io.reprise.broker.model.replay.RestorePoints;
import io.reprise.broker.model.spi.ReplaySpi;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.Replay;
import io.reprise.broker.model.work.SerialWork;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The business methods and background work of {@link ReplayBean}, which also run without a container. */
public class ReplayService extends Feature<Replay> implements ReplaySpi {
    private static final int MAX_REPLAY_ID_LENGTH = 200;

    public ReplayService() {
        super(Replay.class);
    }

    @Override
    protected List<Runnable> startWork(VpnEpoch epoch) {
        RecoverySteps recoveries = new RecoverySteps(epoch);
        SerialWork check = new SerialWork(
                epoch.background(),
                new FaultTolerantTask(
                        "recoveries of VPN '" + epoch.core().store().vpn() + "'", recoveries)::runOnce);
        ReplayFeeders feeders = new ReplayFeeders(epoch.core(), epoch.background(), check::signal);
        ReplayWakeup link = epoch.core().replays();
        link.setListener(feeders::wake);
        PointCoverage coverage = epoch.state(RestorePointCatalog.class).coverage();
        return List.of(
                epoch.schedule("replays", feeders),
                epoch.schedule("recoveries", recoveries),
                epoch.schedule(
                        "holds of recoveries",
                        epoch.state(RecoveryCatalog.class).holds()),
                epoch.schedule("age limit of the replay log", new AgeTrimmer(epoch.core())),
                epoch.schedule("replays near the age limit", epoch.state(AgingReplays.class)),
                epoch.schedule("scrubbing by age", new AgeScrubber(epoch.core(), epoch.state(Scrubber.class))),
                epoch.schedule("record of acknowledgements", new AckTrimmer(epoch.core(), coverage)),
                epoch.schedule("restore points", coverage),
                epoch.schedule("erasures", epoch.state(ErasureJobs.class)),
                () -> link.setListener(endpointId -> {}));
    }

    @Override
    public ReplayLogAdministration logs(Caller caller) {
        return new ReplayLogConfiguration(requireAdministrator(caller, "using the replay log"));
    }

    @Override
    public RestorePoints restorePoints(Caller caller) {
        return new EngineRestorePoints(requireAdministrator(caller, "using restore points"));
    }

    @Override
    public Recoveries recoveries(Caller caller) {
        return new EngineRecoveries(requireAdministrator(caller, "recovering an application"));
    }

    @Override
    public Erasures erasures(Caller caller) {
        return new EngineErasures(requireAdministrator(caller, "erasing messages"));
    }

    /** The objects that one call needs, all from the same opening of the VPN. */
    private record ReplayAccess(
            VpnCore core, RecoveryCatalog recoveries, LogReader log, ReplayLocator locator, boolean byClient) {
        RestorePointCatalog points() {
            return recoveries.points();
        }

        ReplayPreviewer previewer() {
            return new ReplayPreviewer(core, log, locator, recoveries);
        }
    }

    private ReplayAccess replayAccess(Caller caller) {
        VpnEpoch epoch = host().scope(caller).epoch();
        VpnCore core = epoch.core();
        LogReader log = new LogReader(core.store(), core.entries());
        return new ReplayAccess(
                core,
                epoch.state(RecoveryCatalog.class),
                log,
                ReplayLocator.of(epoch),
                !host().scope(caller).access().client().administrator());
    }

    @Override
    public ReplayRange start(Caller caller, EndpointKind kind, String endpointName, ReplayRequest request) {
        ReplayAccess replayAccess = replayAccess(caller);
        return start(replayAccess, requireReplayable(caller, kind, endpointName), "", request)
                .orElseThrow();
    }

    /** The hold keeps the oldest messages from the choice of the range until it has been described. */
    private Optional<ReplayRange> start(
            ReplayAccess replayAccess, EndpointConfig endpoint, String replayId, ReplayRequest request) {
        replayAccess.core().awaitSends();
        return replayAccess
                .core()
                .replayLogQuota()
                .holds()
                .during(() -> locateAndStart(replayAccess, endpoint, replayId, request));
    }

    private Optional<ReplayRange> locateAndStart(
            ReplayAccess replayAccess, EndpointConfig endpoint, String replayId, ReplayRequest request) {
        VpnCore core = replayAccess.core();
        TrimmedPart trimmed;
        try {
            ReplayPlan located = LogReader.translatingReadFailures(() -> replayAccess
                    .locator()
                    .locate(core.directory().replayLog(), endpoint, replayId, request, replayAccess.byClient()));
            trimmed = request.consumed().isEmpty() ? TrimmedPart.read(core) : TrimmedPart.NONE;
            trimmed.requireWhole("replay of " + endpoint.label(), request.from());
            DiscardLimit limit = LogReader.translatingReadFailures(
                    () -> DiscardLimit.check(replayAccess.previewer(), endpoint, located, request));
            ReplayPlan plan = limit.plan();
            boolean hasGap = false;
            if (request.consumed().isPresent()) {
                ConsumedMessages consumed = ConsumedMessages.find(
                                core,
                                replayAccess.points(),
                                endpoint,
                                request.consumed().get())
                        .requireNoGap(endpoint);
                hasGap = !consumed.gap().isEmpty();
                plan = consumed.narrow(
                        plan, Redo.ofSingleReplay(request.consumed().get().parallel()));
            }
            LossRecorder losses = new LossRecorder(core, replayAccess.recoveries(), endpoint, plan, hasGap);
            if (!new ReplayDecider(core).start(plan, limit.refusal(), losses)) {
                return Optional.empty();
            }
        } catch (BrokerException e) {
            refusals(core, endpoint).startRefused();
            throw e;
        }

        EndpointReplay started = committedState(core, endpoint).replay();
        try {
            ReplayRange range = replayAccess.locator().range(started.fromMsgId(), started.throughMsgId());
            return Optional.of(trimmed.describe(range, request.from()));
        } catch (StoreUnavailableException e) {
            throw new BrokerException(
                    ErrorCode.OUTCOME_UNKNOWN,
                    "The replay of " + endpoint.label() + " has started, but its range could not be read: "
                            + e.getMessage(),
                    e);
        }
    }

    @Override
    public Optional<ReplayRange> startOnce(
            Caller caller, EndpointKind kind, String endpointName, String replayId, ReplayRequest request) {
        EndpointConfig endpoint = requireReplayable(caller, kind, endpointName);
        if (replayId.isBlank() || replayId.length() > MAX_REPLAY_ID_LENGTH) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    "replayId of a replay of " + endpoint.label(),
                    "'" + replayId + "'",
                    "1–" + MAX_REPLAY_ID_LENGTH + " characters that identify a repeated request");
        }
        // A replay id that was accepted before is ignored, even if that replay failed.
        return wasStarted(caller, kind, endpointName, replayId)
                ? Optional.empty()
                : start(replayAccess(caller), endpoint, replayId, request);
    }

    @Override
    public boolean wasStarted(Caller caller, EndpointKind kind, String endpointName, String replayId) {
        CallScope scope = host().scope(caller);
        EndpointConfig endpoint = scope.require(kind, endpointName, Permission.READ_ONLY);
        return committedState(scope.core(), endpoint).replay().usedReplayIds().contains(replayId);
    }

    @Override
    public ReplayPreview preview(Caller caller, EndpointKind kind, String endpointName, ReplayRequest request) {
        return LogReader.translatingReadFailures(
                () -> preview(replayAccess(caller), requireReplayable(caller, kind, endpointName), request));
    }

    private static ReplayPreview preview(ReplayAccess replayAccess, EndpointConfig endpoint, ReplayRequest request) {
        VpnCore core = replayAccess.core();
        core.awaitSends();
        ReplayLogConfig config = core.directory().replayLog();
        ReplayPlan plan = replayAccess.locator().locate(config, endpoint, "", request, replayAccess.byClient());
        ReplayPreviewer previewer = replayAccess.previewer();
        boolean isFiltered = config != null && config.settings().topicFilterEnabled();
        return request.consumed()
                .map(period -> ConsumedMessages.find(core, replayAccess.points(), endpoint, period))
                .map(consumed -> previewer.preview(endpoint, consumed.narrow(plan, null), consumed, isFiltered))
                .orElseGet(() -> previewer.preview(endpoint, plan, request, isFiltered));
    }

    @Override
    public void cancel(Caller caller, EndpointKind kind, String endpointName) {
        VpnCore core = requireAdministrator(caller, "cancelling a replay").core();
        EndpointConfig endpoint = core.endpoint(kind, endpointName);
        CommitOutcome outcome = new ReplayDecider(core).cancel(endpoint.id()).await();
        if (outcome instanceof CommitOutcome.Rejected rejected && rejected.code() == ErrorCode.REPLAY_NOT_RUNNING) {
            throw new BrokerException(ErrorCode.REPLAY_NOT_RUNNING, "no replay of " + endpoint.label() + " is running");
        }
        outcome.orThrow();
        core.awaitLoaded(endpoint.id());
    }

    /** Returns the endpoint's replay state as of the last commit. */
    static EndpointSummary committedState(VpnCore core, EndpointConfig endpoint) {
        EndpointDispatch dispatch = core.dispatch().endpoint(endpoint.id());
        return dispatch == null ? EndpointSummary.NONE : dispatch.storedSummary();
    }

    private static ReplayRefusals refusals(VpnCore core, EndpointConfig endpoint) {
        EndpointDispatch dispatch = core.dispatch().endpoint(endpoint.id());
        return dispatch == null ? new ReplayRefusals() : dispatch.replayRefusals();
    }

    @Override
    public ReplayStatus status(Caller caller, EndpointKind kind, String endpointName) {
        ReplayAccess replayAccess = replayAccess(caller);
        EndpointConfig endpoint = host().scope(caller).require(kind, endpointName, Permission.READ_ONLY);
        EndpointSummary committed = committedState(replayAccess.core(), endpoint);
        EndpointReplay replay = committed.replay();
        long remaining =
                replay.state().holdsBack() ? replayAccess.log().count(replay.cursorMsgId(), replay.throughMsgId()) : 0;
        return new ReplayStatus(
                replay.state(),
                replay.starts(),
                replay.successes(),
                replay.failures(),
                refusals(replayAccess.core(), endpoint).refusedStarts(),
                replay.fedMsgs(),
                replay.fedMsgs() - committed.replayedMessages(),
                replay.startedMillis(),
                replay.completedMillis(),
                replay.failedMillis(),
                replay.failure(),
                replay.fedMillis(),
                replay.cursorMsgId(),
                replay.throughMsgId(),
                remaining,
                estimatedEndMillis(replayAccess, replay, remaining),
                committed.own().postponed(),
                committed.setAsideMessages(),
                committed.replaySkippedMessages(),
                committed.unconsumed().deadLettered(),
                committed.unconsumed().discarded(),
                committed.outcome().discardedWaitingMsgs(),
                committed.hasCaughtUp(),
                committed.outcome().unconsumedMsgs(),
                replay.failure() == ReplayFailure.MESSAGE_REJECTED
                        ? refusals(replayAccess.core(), endpoint).lastRejection()
                        : "");
    }

    /** Estimates the end from the average time per message so far. */
    private long estimatedEndMillis(ReplayAccess replayAccess, EndpointReplay replay, long remaining) {
        long done = replay.state() == ReplayState.ACTIVE
                ? replayAccess.log().count(replay.fromMsgId(), replay.cursorMsgId())
                : 0;
        long nowMillis = replayAccess.core().clock().millis();
        return done == 0 ? 0 : nowMillis + Math.max(0, nowMillis - replay.startedMillis()) * remaining / done;
    }

    @Override
    public Map<ReplayState, Integer> counts(Caller caller) {
        VpnEpoch epoch = requireAdministrator(caller, "counting replays").vpn().epochOrNull();
        return epoch == null ? Map.of() : epoch.core().summary().replays();
    }

    @Override
    public ReplicationGroupMsgId copy(Caller caller, ReplicationGroupMsgId id, EndpointKind kind, String endpointName) {
        ReplayAccess replayAccess = replayAccess(caller);
        EndpointConfig endpoint =
                requireAdministrator(caller, "copying a logged message").core().endpoint(kind, endpointName);
        CopyOperation copy = LogReader.translatingReadFailures(() -> new CopyOperation(
                replayAccess.core(),
                replayAccess.locator().requireLogged(id),
                CopyOperation.FROM_REPLAY_LOG,
                endpoint.id()));
        long msgId = replayAccess.core().offer(copy).await().orThrow().firstMsgId();
        return new ReplicationGroupMsgId(id.origin(), msgId);
    }

    private CallScope requireAdministrator(Caller caller, String action) {
        CallScope scope = host().scope(caller);
        scope.access().requireAdministrator(action);
        return scope;
    }

    /** A replay affects every consumer of the endpoint, so only an administrator may replay a non-exclusive one. */
    private EndpointConfig requireReplayable(Caller caller, EndpointKind kind, String name) {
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
