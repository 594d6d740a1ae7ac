package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.deliver.VpnDispatch;
import io.reprise.broker.engine.deliver.read.MessageReader;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.live.LiveFeed;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.room.VpnUsage;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.engine.state.VpnSummary;
import io.reprise.broker.engine.store.AppendResult;
import io.reprise.broker.engine.store.VpnStore;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.RepeatedFailures;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.CommitOutcome.Unknown;
import io.reprise.broker.model.store.LogEntry;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The single thread that changes a VPN's durable state. In each cycle it takes the queued operations, decides their
 * outcomes and writes them as one log entry (a row of {@code log_entry}), which is a {@link Draft} until then. Only
 * then does it apply the entry, notify the dispatcher and complete the operations. New operations queue up during the
 * write ({@link GroupCommit}). It runs until its input queue ({@link Intake}) is closed or a fatal error occurs.
 */
final class Committer implements Runnable {
    private static final System.Logger LOG = SafeLogger.of(Committer.class);

    /** The size limit of an entry [LOG.md L4]. Larger content is stored in separate rows beforehand. */
    static final int MAX_ENTRY_BYTES = 1 << 20;

    private static final int MAX_OPERATIONS = 10_000;

    private static final byte[] NO_BODY = {};

    private static final long IDLE = 0;

    /** Limits the rejections per log entry, so that a flood of them cannot delay the accepted operations. */
    private static final int MAX_REJECTED_PER_ENTRY = 1_000;

    private final VpnStore store;
    private final VpnState state;
    private final EndpointDirectory directory;
    private final VpnDispatch dispatch;
    private final MessageReader reader;
    private final Intake intake;
    private final DeliveryMarkQueue marks;
    private final ReplayLogQuota logQuota;
    private final ParkedPublishes parked;
    private final VpnUsage usage;
    private final InstantSource clock;
    private final CommitCounters counters;
    private final CommitListener listener;
    private final List<CommitterTask> tasks = new ArrayList<>();
    private final SubjectHeads heads;
    private final RepeatedFailures trimFailures = new RepeatedFailures();
    private final AtomicLong steps = new AtomicLong();
    private Draft currentDraft;
    private volatile VpnSummary summary;
    private volatile LiveFeed live = LiveFeed.NONE;

    private volatile CommitterStopReason stopReason = CommitterStopReason.CLOSED;
    /** When this cycle began, in {@link System#nanoTime}; made odd, so that it never equals {@link #IDLE}. */
    private volatile long busySinceNanos = IDLE;

    Committer(
            Dependencies dependencies,
            Intake intake,
            DeliveryMarkQueue marks,
            ReplayLogQuota logQuota,
            ParkedPublishes parked,
            VpnUsage usage) {
        this.store = dependencies.store();
        this.state = dependencies.state();
        this.directory = dependencies.directory();
        this.dispatch = dependencies.dispatch();
        this.reader = dependencies.reader();
        this.clock = dependencies.clock();
        this.counters = dependencies.counters();
        this.listener = dependencies.listener();
        this.intake = intake;
        this.marks = marks;

        this.logQuota = logQuota;
        this.parked = parked;
        this.usage = usage;
        this.heads = dependencies.heads();
        this.currentDraft = new Draft(state, heads, dispatch, new DraftHistory(directory, 0), 0, store.formatLevel());
        this.summary = VpnSummary.of(state);
    }

    record Dependencies(
            VpnStore store,
            VpnState state,
            EndpointDirectory directory,
            SubjectHeads heads,
            VpnDispatch dispatch,
            MessageReader reader,
            InstantSource clock,
            CommitCounters counters,
            CommitListener listener) {}

    @Override
    public void run() {
        try {
            usage.open();
            boolean keepRunning = true;
            while (keepRunning) {
                intake.awaitCallers();
                intake.awaitWork(dispatch.isLoading() ? 0 : parked.nanosUntilDue(System.nanoTime()));
                keepRunning = !intake.isDrained() && runTimedCycle();
            }
        } finally {
            usage.close();
            rejectWaiting();
        }
    }

    private void rejectWaiting() {
        CommitOutcome rejection = stopReason == CommitterStopReason.FENCED
                ? new Rejected(ErrorCode.STEPPED_DOWN, "VPN '" + store.vpn() + "' was taken over by another broker")
                : new Rejected(ErrorCode.VPN_DOWN, "VPN '" + store.vpn() + "' is not served here now");
        tasks.forEach(task -> task.settle(rejection));
        parked.abandon(rejection);
        intake.abandon(rejection);
        Operation remaining = intake.poll();
        while (remaining != null) {
            remaining.settle(rejection);
            remaining = intake.poll();
        }
    }

    /** Sets the feed that passes committed messages to subscribers without a queue. Must be called before the committer runs. */
    void setLiveFeed(LiveFeed feed) {
        live = feed;
    }

    CommitterStopReason stopReason() {
        return stopReason;
    }

    /** Returns a summary of the VPN as of the last entry. Thread-safe, and never blocks. */
    VpnSummary summary() {
        return summary;
    }

    /** Returns the time spent on the current entry, or 0 if idle. Thread-safe, and never blocks. */
    long busyNanos() {
        long since = busySinceNanos;
        return since == IDLE ? 0 : Math.max(0, System.nanoTime() - since);
    }

    /** Returns how many cycles and tasks have begun. While it stays the same, so does the state. Thread-safe, and never blocks. */
    long steps() {
        return steps.get();
    }

    private boolean runTimedCycle() {
        steps.incrementAndGet();
        busySinceNanos = System.nanoTime() | 1;
        try {
            return runCycle();
        } finally {
            busySinceNanos = IDLE;
        }
    }

    /** Fills, writes and applies one entry. Returns false if the committer must stop. */
    private boolean runCycle() {
        Draft draft = newDraft();
        ConfigurationOperation configuration = null;
        boolean keepRunning = false;
        try {
            if (dispatch.isLoading()) {
                dispatch.loadSlice(state);
            }
            parked.retryOrExpire(System.nanoTime());
            configuration = fillDraft(draft);
            marks.addDueMarksTo(draft, System.nanoTime());
            keepRunning = commit(draft) && (configuration == null || configure(configuration));
        } catch (Throwable fault) {
            // After any error, the state in memory may differ from the log, and must be rebuilt from the database.
            handleFatalError(fault);
        }
        if (configuration != null) {
            configuration.settle(new Rejected(
                    ErrorCode.VPN_DOWN, "VPN '" + store.vpn() + "' stepped down before the operation ran"));
        }
        parked.reportRejections();
        tasks.forEach(this::runTask);
        tasks.clear();
        return keepRunning;
    }

    private Draft newDraft() {
        Draft draft = new Draft(
                state,
                heads,
                dispatch,
                new DraftHistory(directory, store.maxRowBytes()),
                clock.millis(),
                store.formatLevel());
        currentDraft = draft;
        return draft;
    }

    /**
     * Completes all operations of a draft entry. If the draft failed, its records of deliveries in progress are queued
     * for the next entry, and its messages that were confirmed before the write are counted as lost.
     */
    private void settle(Draft draft) {
        if (draft.isFailed()) {
            marks.requeue(draft);
            draft.keys().restoreReserved();
        }
        int lost = draft.lostMessages();
        if (lost > 0) {
            counters.lost.add(lost);
            LOG.log(
                    System.Logger.Level.ERROR,
                    "VPN ''{0}'': {1} non-persistent messages were accepted but may not have been stored",
                    store.vpn(),
                    lost);
        }
        draft.settleAll();
    }

    private void handleFatalError(Throwable fault) {
        LOG.log(
                System.Logger.Level.ERROR,
                "the committer of VPN '" + store.vpn() + "' failed; recovering from the log",
                fault);
        stopReason = CommitterStopReason.REBUILD;
        currentDraft.fail(new Unknown("being stored when the committer failed: " + fault));
        settle(currentDraft);
    }

    private void runTask(CommitterTask task) {
        steps.incrementAndGet();
        try {
            task.run();
            usage.refresh();
            summary = VpnSummary.of(state);
            task.settle(Outcomes.DONE);
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "a committer task failed", e);
            task.settle(new Rejected(ErrorCode.INTERNAL_ERROR, String.valueOf(e)));
        }
    }

    /** Adds queued operations up to a configuration change, which it returns because that needs its own entry. */
    private @Nullable ConfigurationOperation fillDraft(Draft draft) {
        int decided = 0;
        while (draft.operationCount() < MAX_OPERATIONS && decided - draft.operationCount() < MAX_REJECTED_PER_ENTRY) {
            Operation next = intake.poll();
            if (next == null) {
                next = intake.pollPromoted(draft);
            }
            if (next == null) {
                return null;
            }
            if (next instanceof ConfigurationOperation configuration) {
                return configuration;
            }
            if (next instanceof CommitterTask task) {
                tasks.add(task);
            } else if (!decide(next, draft)) {
                return null;
            } else {
                decided++;
            }
        }
        return null;
    }

    /**
     * Decides one operation, or puts it back for the next entry. An unexpected exception fails the operation and the
     * whole draft, which is then discarded [LOG.md L3].
     *
     * @return false if the draft entry must be written now
     */
    private boolean decide(Operation operation, Draft draft) {
        try {
            boolean decided = draft.hasRoomFor(operation.entryBytes(), MAX_ENTRY_BYTES) && operation.decide(draft);
            if (!decided) {
                intake.putBack(operation);
            }
            return decided;
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "processing an operation failed in VPN '" + store.vpn() + "'", e);
            Rejected fault = new Rejected(ErrorCode.INTERNAL_ERROR, "deciding failed: " + e);
            operation.settle(fault);
            draft.fail(fault);
            return false;
        }
    }

    private boolean commit(Draft draft) {
        if (draft.isFailed() || draft.isEmpty()) {
            if (!draft.isFailed()) {
                counters.duplicates.add(draft.duplicates().size());
                forwardDuplicates(draft);
            }
            settle(draft);
            return true;
        }
        if (failIfUntrimmable(draft)) {
            return true;
        }
        EntryHead head = head(draft);
        if (failIfAboveLevel(draft, head)) {
            return true;
        }
        LogEntry entry = entry(head, draft.body());
        long startNanos = System.nanoTime();
        ConfigurationPlan plan = draft.configuration();
        AppendResult result = plan == null ? store.append(entry) : store.appendWithConfiguration(entry, plan.write());
        long nanos = System.nanoTime() - startNanos;
        intake.groupCommit().written(draft.waitingCallers(), intake.size(), entry.bodyBytes(), nanos);
        return handleAppendResult(result, entry, head, draft, () -> {
            if (plan != null) {
                plan.apply().run();
            }
            counters.committed(head, draft.duplicates().size());
            listener.applied(head, dispatch::label);
            listener.committed(
                    nanos, draft.operationCount(), head.messages().size(), entry.head().length + entry.bodyBytes());
        });
    }

    /** A trim may have to read the index. If it cannot, a later entry trims instead, unless this one would exceed the quota [LOG.md L55]. */
    private boolean failIfUntrimmable(Draft draft) {
        try {
            logQuota.trimFor(draft);
            return false;
        } catch (BrokerException e) {
            LOG.log(
                    trimFailures.levelFor(System.Logger.Level.WARNING, e),
                    "cannot trim the replay log of VPN '" + store.vpn()
                            + "', and sends will be refused once it is full",
                    e);
            if (logQuota.fitsUntrimmed(draft)) {
                return false;
            }
            draft.fail(new Rejected(e.code(), "not stored: the replay log is full, and " + e.getMessage()));
            settle(draft);
            return true;
        }
    }

    /** An operation must ask for the level before it uses a new format. If one has not, the entry would close the way back. */
    private boolean failIfAboveLevel(Draft draft, EntryHead head) {
        try {
            new LevelGuard(store.formatLevel()).check(head);
            return false;
        } catch (BrokerException e) {
            LOG.log(System.Logger.Level.ERROR, "an entry of VPN '" + store.vpn() + "' exceeds the format level", e);
            draft.fail(new Rejected(e.code(), String.valueOf(e.getMessage())));
            settle(draft);
            return true;
        }
    }

    /**
     * @param afterApply further in-memory updates to run once the entry is stored and applied
     */
    private boolean handleAppendResult(
            AppendResult result, LogEntry entry, EntryHead head, Draft draft, Runnable afterApply) {
        return switch (result.kind()) {
            case COMMITTED -> applyAndSettle(entry, head, draft, afterApply);
            case REFUSED -> {
                state.apply(entry.commitNo(), EntryCodec.decode(EntryCodec.emptyHead()), 0);
                summary = VpnSummary.of(state);
                draft.fail(new Rejected(ErrorCode.NOT_STORED, "not stored: " + result.reason()));
                settle(draft);
                yield true;
            }
            case FENCED -> {
                // The entry may have been stored, and then emptied by the VPN's new owner. The outcome is therefore
                // unknown, not a rejection.
                draft.fail(new Unknown("being stored when another broker took over: " + result.reason()));
                settle(draft);
                stopReason = CommitterStopReason.FENCED;
                yield false;
            }
            case ABANDONED -> {
                draft.fail(new Unknown("being stored when the broker gave up: " + result.reason()));
                settle(draft);
                stopReason = CommitterStopReason.REBUILD;
                yield false;
            }
        };
    }

    /** Applies a stored entry. Its operations succeed even if applying fails, because the entry is durable. */
    private boolean applyAndSettle(LogEntry entry, EntryHead head, Draft draft, Runnable afterApply) {
        try {
            long trimmedBefore = state.log().trimmedCount();
            long trimmedBytesBefore = state.log().trimmedBytes();
            state.apply(entry.commitNo(), head, entry.head().length, entry.bodyBytes());
            heads.committed(head);
            usage.committed(head);
            summary = VpnSummary.of(state);
            counters.trimmed(
                    state.log().trimmedCount() - trimmedBefore,
                    state.log().trimmedBytes() - trimmedBytesBefore,
                    head.lastTimeMillis());
            afterApply.run();
            assert logQuota.isWithinQuota() : "replay log holds " + state.log().sizeBytes() + " B";
            byte[] body = entry.body();
            if (body != null && !head.messages().isEmpty()) {
                reader.committed(entry.commitNo(), head.messages(), body, draft.uploaded());
            }
            dispatch.committed(head, state);
            live.committed(head, body == null ? NO_BODY : body);
            forwardDuplicates(draft);
            draft.overflowing().forEach(dispatch::overflowed);
            return true;
        } catch (RuntimeException e) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "applying entry " + entry.commitNo() + " of VPN '" + store.vpn()
                            + "' failed; recovering from the log",
                    e);
            stopReason = CommitterStopReason.REBUILD;
            return false;
        } finally {
            settle(draft);
        }
    }

    private void forwardDuplicates(Draft draft) {
        for (RoutingDecision.Duplicate duplicate : draft.duplicates()) {
            if (duplicate.isRetransmission()) {
                live.retransmitted(duplicate.message().message());
            }
        }
    }

    private boolean configure(ConfigurationOperation operation) {
        ConfigurationPlan plan;
        try {
            plan = operation.plan(state);
            new LevelGuard(store.formatLevel()).checkPlan(plan);
        } catch (BrokerException e) {
            operation.settle(new Rejected(e.code(), String.valueOf(e.getMessage())));
            return true;
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "planning a change of VPN '" + store.vpn() + "' failed", e);
            operation.settle(new Rejected(ErrorCode.INTERNAL_ERROR, "planning failed: " + e));
            return true;
        }
        Draft draft = newDraft();
        plan.effects().forEach(draft::addEffect);
        draft.include(operation, Outcomes.DONE);
        EntryHead head = head(draft);
        LogEntry entry = entry(head, draft.body());
        AppendResult result =
                plan.hasEntities() ? store.appendWithConfiguration(entry, plan.write()) : store.append(entry);
        return handleAppendResult(result, entry, head, draft, () -> {
            counters.committed(head, 0);
            plan.apply().run();
        });
    }

    private EntryHead head(Draft draft) {
        return new AckMarker(state, directory).mark(draft);
    }

    private LogEntry entry(EntryHead head, byte[] body) {
        boolean hasMessages = !head.messages().isEmpty();
        return new LogEntry(
                store.vpn(),
                state.lastCommitNo() + 1,
                store.epoch(),
                ThreadLocalRandom.current().nextLong(),
                hasMessages ? head.messages().get(0).msgId() : 0,
                hasMessages ? head.messages().get(head.messages().size() - 1).msgId() : 0,
                head.lastTimeMillis(),
                head.lastTimeMillis(),
                body.length,
                EntryCodec.encode(head),
                body);
    }
}
