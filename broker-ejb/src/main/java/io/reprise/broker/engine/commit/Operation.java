package io.reprise.broker.engine.commit;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A request to the {@link Committer}, which stores many requests in one log entry (commit). It moves from QUEUED through TAKEN to SETTLED
 * [LOG.md L5]. The caller's thread creates it and waits for it, and the committer takes and settles it. State changes are atomic.
 */
public abstract class Operation implements PendingOutcome {
    private final AtomicReference<OperationState> state = new AtomicReference<>(OperationState.QUEUED);
    private final long timeoutNanos;
    private volatile @Nullable CommitOutcome outcome;
    private volatile @Nullable Thread waiter;
    private final List<Listener> listeners = new ArrayList<>(0);
    private @Nullable OperationTimeouts timeouts;
    /** The deadline for waiting for space in the replay log. Used only by the committer thread. */
    private long parkDeadlineNanos;

    private boolean hasParkDeadline;

    /** Both are set before the operation is queued; see {@link EarlyAnswers}. */
    private long earlierAnswers;

    private boolean answeredEarly;

    private record Listener(Executor executor, Consumer<CommitOutcome> consumer, boolean timed) {}

    protected Operation(long timeoutMillis) {
        this.timeoutNanos = timeoutMillis * 1_000_000;
    }

    /**
     * Includes this operation in the log entry being built, or rejects it by settling it. Runs on the committer thread.
     *
     * @return false, without any effect, if the operation must wait for the next entry
     */
    protected abstract boolean decide(Draft draft);

    /** Estimates the number of bytes that the operation adds to an entry. */
    public int entryBytes() {
        return 64;
    }

    /** Returns the {@link Intake} capacity that the operation uses; 0 if it is exempt from back pressure. */
    protected int intakeKib() {
        return 0;
    }

    /** Returns the separately stored (uploaded) content that the operation keeps in memory, which {@link #entryBytes} leaves out. */
    protected long uploadedBytes() {
        return 0;
    }

    /**
     * Whether a client is likely to send its next operation as soon as this one is stored; see {@link GroupCommit}. An XA step's caller is
     * not: it has other resources to call first.
     */
    protected boolean hasWaitingCaller() {
        return false;
    }

    /** Whether it may wait briefly for an entry that is written anyway; see {@link SettlementLane}. Must not change. */
    protected boolean isDeferrable() {
        return false;
    }

    /** Whether the sender was told of success before the committer took the operation, and so learns of no failure. */
    protected final boolean isAnsweredEarly() {
        return answeredEarly;
    }

    final void setAnsweredEarly() {
        answeredEarly = true;
    }

    final long earlierAnswers() {
        return earlierAnswers;
    }

    final void setEarlierAnswers(long sends) {
        earlierAnswers = sends;
    }

    /** Sets the deadline for waiting for replay log space, unless it is set. Called only by the committer. */
    final void startParkDeadline(long nanos) {
        if (!hasParkDeadline) {
            hasParkDeadline = true;
            parkDeadlineNanos = System.nanoTime() + nanos;
        }
    }

    /** Returns how much longer the operation may wait for space. Called only by the committer. */
    final long remainingParkNanos(long nowNanos) {
        return parkDeadlineNanos - nowNanos;
    }

    /** Takes the operation for the committer. Returns false if it was withdrawn. */
    final boolean take() {
        return state.compareAndSet(OperationState.QUEUED, OperationState.TAKEN);
    }

    /** Cancels the operation with the given outcome. Returns false if it is no longer queued. */
    final boolean withdraw(CommitOutcome result) {
        if (!state.compareAndSet(OperationState.QUEUED, OperationState.SETTLED)) {
            return false;
        }
        finish(result);
        return true;
    }

    /** Completes the operation. Only the first outcome has an effect. */
    public final void settle(CommitOutcome result) {
        if (state.getAndSet(OperationState.SETTLED) != OperationState.SETTLED) {
            finish(result);
        }
    }

    /**
     * Returns the number of messages that were already confirmed to their sender, and are lost because the entry
     * failed. Each is reported only once. Called only by the committer.
     */
    protected int lostMessages() {
        return 0;
    }

    /** Called when the operation is settled, on the committer thread or the thread that withdraws it. */
    protected void onSettled(CommitOutcome result) {}

    /** Called by the committer after the draft entry was stored or discarded, even if this was settled earlier. */
    protected void onDraftFinished() {}

    private void finish(CommitOutcome result) {
        onSettled(result);
        List<Listener> toNotify;
        synchronized (this) {
            outcome = result;
            toNotify = List.copyOf(listeners);
            listeners.clear();
            if (timeouts != null && !toNotify.isEmpty()) {
                timeouts.forget(this);
            }
        }
        Thread waiting = waiter;
        if (waiting != null) {
            LockSupport.unpark(waiting);
        }
        toNotify.forEach(listener -> notifyListener(listener, result));
    }

    @Override
    public final CommitOutcome await() {
        CommitOutcome done = outcome;
        return done != null ? done : park();
    }

    private CommitOutcome park() {
        long deadlineNanos = System.nanoTime() + timeoutNanos;
        boolean interrupted = false;
        waiter = Thread.currentThread();
        try {
            while (true) {
                CommitOutcome done = outcome;
                if (done != null) {
                    return done;
                }
                long remainingNanos = deadlineNanos - System.nanoTime();
                if (remainingNanos <= 0) {
                    return timedOut();
                }
                LockSupport.parkNanos(this, remainingNanos);
                interrupted |= Thread.interrupted();
            }
        } finally {
            waiter = null;
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private CommitOutcome timedOut() {
        CommitOutcome.Rejected timeoutOutcome = Outcomes.timedOutInQueue(timeoutNanos / 1_000_000);
        if (withdraw(timeoutOutcome)) {
            return timeoutOutcome;
        }
        CommitOutcome done = outcome;
        return done != null ? done : Outcomes.unknownAfter(timeoutNanos / 1_000_000);
    }

    @Override
    public final void whenSettled(Executor executor, Consumer<CommitOutcome> consumer) {
        addListener(new Listener(executor, consumer, true));
    }

    @Override
    public final void whenDecided(Executor executor, Consumer<CommitOutcome> consumer) {
        addListener(new Listener(executor, consumer, false));
    }

    /** Called before the operation is visible to other threads. */
    final void setTimeouts(OperationTimeouts shared) {
        timeouts = shared;
    }

    /** Withdraws the operation if it is still queued; otherwise reports an unknown outcome to the listeners with a time limit. */
    final void timeOutListeners() {
        CommitOutcome timeoutOutcome = timedOut();
        List<Listener> toNotify;
        synchronized (this) {
            toNotify = listeners.stream().filter(Listener::timed).toList();
            listeners.removeIf(Listener::timed);
        }
        toNotify.forEach(listener -> notifyListener(listener, timeoutOutcome));
    }

    private void addListener(Listener added) {
        CommitOutcome done;
        synchronized (this) {
            done = outcome;
            if (done == null) {
                listeners.add(added);
                if (added.timed() && timeouts != null) {
                    timeouts.watch(this, timeoutNanos);
                }
            }
        }
        if (done != null) {
            notifyListener(added, done);
        }
    }

    private static void notifyListener(Listener listener, CommitOutcome result) {
        try {
            listener.executor().execute(() -> listener.consumer().accept(result));
        } catch (RejectedExecutionException e) {
            SafeLogger.of(Operation.class)
                    .log(System.Logger.Level.DEBUG, "the listener's executor rejected the task", e);
        }
    }
}
