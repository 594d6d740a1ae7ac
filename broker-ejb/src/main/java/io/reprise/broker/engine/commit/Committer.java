package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.deliver.LoadedEntry;
import io.reprise.broker.engine.deliver.MessageReader;
import io.reprise.broker.engine.deliver.VpnDispatch;
import io.reprise.broker.engine.live.LiveFeed;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.state.VpnFigures;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.engine.store.AppendResult;
import io.reprise.broker.engine.store.VpnStore;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.CommitOutcome.Unknown;
import io.reprise.broker.model.store.LogEntry;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * The single thread that changes a VPN's durable state. In each cycle it takes the queued operations, decides their
 * outcomes and writes them as one log entry. Only then does it apply the entry, notify the dispatcher and complete the
 * operations. New operations queue up during the write ({@link GroupCommit}). It runs until its intake is closed or a
 * fatal error occurs.
 */
final class Committer implements Runnable {
    private static final System.Logger LOG = SafeLogger.of(Committer.class);

    /** The size limit of an entry [LOG.md L4]. Larger content is uploaded beforehand. */
    static final int MAX_ENTRY_BYTES = 1 << 20;

    private static final int MAX_OPERATIONS = 10_000;

    private static final byte[] NO_BODY = {};

    private static final long RESTS = 0;

    /**
     * Limits the rejections while a draft is filled, so that a flood of them cannot delay the operations already
     * accepted.
     */
    private static final int MAX_REFUSED = 1_000;

    private final VpnStore store;
    private final VpnState state;
    private final VpnDispatch dispatch;
    private final MessageReader reader;
    private final Intake intake;
    private final PresentedMarks marks;
    private final LogRoom log;
    private final ParkedPublishes parked;
    private final InstantSource clock;
    private final CommitCounters counters;
    private final CommitListener listener;
    private final List<BoundaryTask> tasks = new ArrayList<>();
    private final SubjectHeads heads;
    private Draft writing;
    private volatile VpnFigures figures;
    private volatile LiveFeed live = LiveFeed.NONE;

    private volatile CoreEnd end = CoreEnd.CLOSED;
    /**
     * The {@link System#nanoTime} at which the current cycle began, or {@link #IDLE}. A start time never equals that
     * value.
     */
    private volatile long busySinceNanos = RESTS;

    Committer(Parts parts, Intake intake, PresentedMarks marks, LogRoom log, ParkedPublishes parked) {
        this.store = parts.store();
        this.state = parts.state();
        this.dispatch = parts.dispatch();
        this.reader = parts.reader();
        this.clock = parts.clock();
        this.counters = parts.counters();
        this.listener = parts.listener();
        this.intake = intake;
        this.marks = marks;

        this.log = log;
        this.parked = parked;
        this.heads = parts.heads();
        this.writing = new Draft(state, heads, 0);
        this.figures = VpnFigures.of(state);
    }

    record Parts(
            VpnStore store,
            VpnState state,
            SubjectHeads heads,
            VpnDispatch dispatch,
            MessageReader reader,
            InstantSource clock,
            CommitCounters counters,
            CommitListener listener) {}

    @Override
    public void run() {
        try {
            boolean goesOn = true;
            while (goesOn) {
                intake.awaitCallers();
                intake.awaitWork(parked.restNanos(System.nanoTime()));
                goesOn = !intake.isOver() && busy();
            }
        } finally {
            rejectWaiting();
        }
    }

    private void rejectWaiting() {
        CommitOutcome last = end == CoreEnd.FENCED
                ? new Rejected(ErrorCode.STEPPED_DOWN, "VPN '" + store.vpn() + "' was taken over by another broker")
                : new Rejected(ErrorCode.VPN_DOWN, "VPN '" + store.vpn() + "' is not served here now");
        tasks.forEach(task -> task.settle(last));
        parked.abandon(last);
        intake.abandon(last);
        Operation left = intake.poll();
        while (left != null) {
            left.settle(last);
            left = intake.poll();
        }
    }

    /** Sets the feed that receives the committed entries. Must be called before the committer runs. */
    void onLive(LiveFeed told) {
        live = told;
    }

    CoreEnd end() {
        return end;
    }

    /** Returns a summary of the VPN as of the last entry. Thread-safe, and never blocks. */
    VpnFigures figures() {
        return figures;
    }

    /**
     * Returns how long the committer has been working on the current entry, or 0 if it is idle. Thread-safe, and never
     * blocks.
     */
    long busyNanos() {
        long since = busySinceNanos;
        return since == RESTS ? 0 : Math.max(0, System.nanoTime() - since);
    }

    private boolean busy() {
        busySinceNanos = System.nanoTime() | 1;
        try {
            return round();
        } finally {
            busySinceNanos = RESTS;
        }
    }

    /** Fills, writes and applies one entry. Returns false if the committer must stop. */
    private boolean round() {
        Draft draft = begin();
        ConfigurationOperation configuration = null;
        boolean goesOn = false;
        try {
            parked.look(System.nanoTime());
            configuration = gather(draft);
            marks.into(draft, System.nanoTime());
            goesOn = commit(draft) && (configuration == null || configure(configuration));
        } catch (Throwable fault) {
            // After any error, the state in memory may differ from the log, and must be rebuilt from the database.
            brokenBy(fault);
        }
        if (configuration != null) {
            configuration.settle(new Rejected(
                    ErrorCode.VPN_DOWN, "VPN '" + store.vpn() + "' stepped down before the operation ran"));
        }
        parked.tell();
        tasks.forEach(this::runTask);
        tasks.clear();
        return goesOn;
    }

    private Draft begin() {
        Draft draft = new Draft(state, heads, clock.millis());
        writing = draft;
        return draft;
    }

    /**
     * Completes all operations of a draft. If the draft failed, its delivery marks are queued for the next entry, and
     * its messages that were confirmed on admission are counted as lost.
     */
    private void settle(Draft draft) {
        if (draft.isFailed()) {
            marks.again(draft);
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

    private void brokenBy(Throwable fault) {
        LOG.log(
                System.Logger.Level.ERROR,
                "the committer of VPN '" + store.vpn() + "' failed; recovering from the log",
                fault);
        end = CoreEnd.REBUILD;
        writing.fail(new Unknown("being stored when the committer failed: " + fault));
        settle(writing);
    }

    private void runTask(BoundaryTask task) {
        try {
            task.run();
            figures = VpnFigures.of(state);
            task.settle(Outcomes.DONE);
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "a committer task failed", e);
            task.settle(new Rejected(ErrorCode.INTERNAL_ERROR, String.valueOf(e)));
        }
    }

    /**
     * Adds queued operations to the draft. Stops at a configuration change and returns it, because it needs an entry of
     * its own.
     */
    private @Nullable ConfigurationOperation gather(Draft draft) {
        int decided = 0;
        while (draft.operations() < MAX_OPERATIONS && decided - draft.operations() < MAX_REFUSED) {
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
            if (next instanceof BoundaryTask task) {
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
     * @return false if the draft must be written now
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
                retransmitted(draft);
            }
            settle(draft);
            return true;
        }
        log.trimFor(draft);
        EntryHead head = draft.head();
        LogEntry entry = entry(head, draft.body());
        long began = System.nanoTime();
        AppendResult result = store.append(entry);
        long nanos = System.nanoTime() - began;
        intake.group().written(draft.callers(), intake.size(), entry.bodyBytes(), nanos);
        return finish(result, entry, head, draft, () -> {
            counters.committed(head, draft.duplicates().size());
            listener.applied(head, dispatch::label);
            listener.committed(
                    nanos, draft.operations(), head.messages().size(), entry.head().length + entry.bodyBytes());
        });
    }

    /**
     * @param afterApply further in-memory updates to run once the entry is stored and applied
     */
    private boolean finish(AppendResult result, LogEntry entry, EntryHead head, Draft draft, Runnable alongside) {
        return switch (result.kind()) {
            case COMMITTED -> applied(entry, head, draft, alongside);
            case REFUSED -> {
                state.apply(entry.commitNo(), EntryCodec.decode(EntryCodec.emptyHead()), 0);
                figures = VpnFigures.of(state);
                draft.fail(new Rejected(ErrorCode.NOT_STORED, "not stored: " + result.reason()));
                settle(draft);
                yield true;
            }
            case FENCED -> {
                // The entry may have been stored, and then emptied by the new owner. The outcome is therefore unknown,
                // not a rejection.
                draft.fail(new Unknown("being stored when another broker took over: " + result.reason()));
                settle(draft);
                end = CoreEnd.FENCED;
                yield false;
            }
            case ABANDONED -> {
                draft.fail(new Unknown("being stored when the broker gave up: " + result.reason()));
                settle(draft);
                end = CoreEnd.REBUILD;
                yield false;
            }
        };
    }

    /** Applies a stored entry. Its operations succeed even if applying fails, because the entry is durable. */
    private boolean applied(LogEntry entry, EntryHead head, Draft draft, Runnable alongside) {
        try {
            long trimmedBefore = state.log().trimmedCount();
            long trimmedBytesBefore = state.log().trimmedBytes();
            state.apply(entry.commitNo(), head, entry.head().length, entry.bodyBytes());
            heads.committed(head);
            figures = VpnFigures.of(state);
            counters.trimmed(
                    state.log().trimmedCount() - trimmedBefore,
                    state.log().trimmedBytes() - trimmedBytesBefore,
                    head.lastTimeMillis());
            alongside.run();
            assert log.isWithinQuota() : "replay log holds " + state.log().sizeBytes() + " B";
            byte[] body = entry.body();
            if (body != null && !head.messages().isEmpty()) {
                reader.committed(entry.commitNo(), new LoadedEntry(head.messages(), body));
            }
            dispatch.committed(head, state);
            live.committed(head, body == null ? NO_BODY : body);
            retransmitted(draft);
            draft.overflowing().forEach(dispatch::overflowed);
            return true;
        } catch (RuntimeException e) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "applying entry " + entry.commitNo() + " of VPN '" + store.vpn()
                            + "' failed; recovering from the log",
                    e);
            end = CoreEnd.REBUILD;
            return false;
        } finally {
            settle(draft);
        }
    }

    private void retransmitted(Draft draft) {
        for (EncodedMessage again : draft.duplicates()) {
            live.retransmitted(again.message());
        }
    }

    private boolean configure(ConfigurationOperation operation) {
        ConfigurationPlan plan;
        try {
            plan = operation.plan(state);
        } catch (BrokerException e) {
            operation.settle(new Rejected(e.code(), String.valueOf(e.getMessage())));
            return true;
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "planning a change of VPN '" + store.vpn() + "' failed", e);
            operation.settle(new Rejected(ErrorCode.INTERNAL_ERROR, "planning failed: " + e));
            return true;
        }
        Draft draft = begin();
        plan.effects().forEach(draft::effect);
        draft.include(operation, Outcomes.DONE);
        EntryHead head = draft.head();
        LogEntry entry = entry(head, draft.body());
        AppendResult result = store.appendWithConfiguration(entry, plan.write());
        return finish(result, entry, head, draft, () -> {
            counters.committed(head, 0);
            plan.apply().run();
        });
    }

    private LogEntry entry(EntryHead head, byte[] body) {
        boolean any = !head.messages().isEmpty();
        return new LogEntry(
                store.vpn(),
                state.lastCommitNo() + 1,
                store.epoch(),
                ThreadLocalRandom.current().nextLong(),
                any ? head.messages().get(0).msgId() : 0,
                any ? head.messages().get(head.messages().size() - 1).msgId() : 0,
                head.lastTimeMillis(),
                head.lastTimeMillis(),
                body.length,
                EntryCodec.encode(head),
                body);
    }
}
