package io.reprise.broker.engine.commit;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.spi.PendingOutcomeSpi;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Something put to the committer, on its way QUEUED → TAKEN → SETTLED [LOG.md L5]. The caller's thread makes and awaits it,
 * the committer takes and settles it; its state is one atomic.
 */
public abstract class Operation implements PendingOutcomeSpi {
    private final AtomicReference<OperationState> state = new AtomicReference<>(OperationState.QUEUED);
    private final long timeoutNanos;
    private volatile @Nullable CommitOutcome outcome;
    private volatile @Nullable Thread waiter;
    private final List<Listener> listeners = new ArrayList<>(0);
    private @Nullable OperationTimeouts timeouts;
    /** Until when it may wait for room in the replay log; the committer's. */
    private long waitsUntilNanos;

    private boolean waits;

    private record Listener(Executor executor, Consumer<CommitOutcome> consumer, boolean timed) {}

    /**
     * @param timeoutMillis how long {@link #await} waits at most
     */
    protected Operation(long timeoutMillis) {
        this.timeoutNanos = timeoutMillis * 1_000_000;
    }

    /**
     * Includes this operation in the draft, or refuses it by settling it. Runs on the committer's thread.
     *
     * @return false, with nothing done, if it has to wait for the next entry
     */
    protected abstract boolean decide(Draft draft);

    /** About how many bytes it adds to an entry. */
    public int entryBytes() {
        return 64;
    }

    /** What it costs of the intake's bound; 0 for what is not bounded. */
    protected int intakeKib() {
        return 0;
    }

    /** Whether a client is likely to send its next operation as soon as this one is stored; see {@link GroupCommit}. */
    protected boolean hasWaitingCaller() {
        return false;
    }

    /** It waits for room in the replay log; from when it did so first, if it does again. The committer's. */
    final void waitAtMost(long nanos) {
        if (!waits) {
            waits = true;
            waitsUntilNanos = System.nanoTime() + nanos;
        }
    }

    /** How long it may still wait. The committer's. */
    final long waitsForNanos(long nowNanos) {
        return waitsUntilNanos - nowNanos;
    }

    /** The committer takes it; false if it was withdrawn. */
    final boolean take() {
        return state.compareAndSet(OperationState.QUEUED, OperationState.TAKEN);
    }

    /** Withdraws it if it was not taken yet; then nothing of it happens. */
    final boolean withdraw(CommitOutcome instead) {
        if (!state.compareAndSet(OperationState.QUEUED, OperationState.SETTLED)) {
            return false;
        }
        finish(instead);
        return true;
    }

    /** The committer says how it ended; the first word stands. */
    public final void settle(CommitOutcome how) {
        if (state.getAndSet(OperationState.SETTLED) != OperationState.SETTLED) {
            finish(how);
        }
    }

    /** Messages that their sender believes accepted, and that are lost as its entry failed; told once. The committer's. */
    protected int lostMessages() {
        return 0;
    }

    /** What else is to be done when it is settled; on the committer's thread, or the withdrawing one. */
    protected void settled(CommitOutcome how) {}

    /** The draft that it was in is on disk and told, or thrown away; also if it was settled before. On the committer's thread. */
    protected void over() {}

    private void finish(CommitOutcome how) {
        settled(how);
        List<Listener> told;
        synchronized (this) {
            outcome = how;
            told = List.copyOf(listeners);
            listeners.clear();
            if (timeouts != null && !told.isEmpty()) {
                timeouts.forget(this);
            }
        }
        Thread waiting = waiter;
        if (waiting != null) {
            LockSupport.unpark(waiting);
        }
        told.forEach(listener -> tell(listener, how));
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
                long left = deadlineNanos - System.nanoTime();
                if (left <= 0) {
                    return timedOut();
                }
                LockSupport.parkNanos(this, left);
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
        CommitOutcome.Rejected late = Outcomes.notItsTurn(timeoutNanos / 1_000_000);
        if (withdraw(late)) {
            return late;
        }
        CommitOutcome done = outcome;
        return done != null ? done : Outcomes.unknownAfter(timeoutNanos / 1_000_000);
    }

    @Override
    public final void whenSettled(Executor executor, Consumer<CommitOutcome> consumer) {
        listen(new Listener(executor, consumer, true));
    }

    @Override
    public final void whenDecided(Executor executor, Consumer<CommitOutcome> consumer) {
        listen(new Listener(executor, consumer, false));
    }

    /** Called before the operation is visible to other threads. */
    final void timeWith(OperationTimeouts shared) {
        timeouts = shared;
    }

    /** Withdraws the operation if it is still queued; otherwise reports an unknown outcome to the listeners with a time limit. */
    final void timeOutListeners() {
        CommitOutcome late = timedOut();
        List<Listener> told;
        synchronized (this) {
            told = listeners.stream().filter(Listener::timed).toList();
            listeners.removeIf(Listener::timed);
        }
        told.forEach(listener -> tell(listener, late));
    }

    private void listen(Listener added) {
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
            tell(added, done);
        }
    }

    private static void tell(Listener told, CommitOutcome how) {
        try {
            told.executor().execute(() -> told.consumer().accept(how));
        } catch (RejectedExecutionException e) {
            SafeLogger.of(Operation.class)
                    .log(System.Logger.Level.DEBUG, "the listener's executor rejected the task", e);
        }
    }
}
