package io.reprise.broker.engine.commit;

import io.reprise.broker.model.publish.CommitOutcome;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Intake}'s queue for operations without new messages. One that nobody waits for does not cause a write of its
 * own until it is {@link #MAX_DEFERRAL_NANOS} old, and so usually shares the next publish's [LOG.md L5]. The order is
 * always kept. Any thread may add, and only the committer takes.
 */
final class SettlementLane {
    static final long MAX_DEFERRAL_NANOS = 2_000_000;

    private final Queue<Queued> queue = new ConcurrentLinkedQueue<>();

    /** Counts the operations that are not deferrable. It lags behind the queue until {@link #add} returns. */
    private final AtomicInteger urgent = new AtomicInteger();

    /** Whether the committer will look at the queue in time for a deferrable operation that arrives now. */
    private volatile boolean watched;

    private long lastDeferredDueNanos = System.nanoTime();

    private record Queued(Operation operation, long dueNanos) {}

    /** Returns whether an idle committer must be woken. */
    boolean add(Operation operation, long nowNanos) {
        if (operation.isDeferrable()) {
            queue.add(new Queued(operation, nowNanos + MAX_DEFERRAL_NANOS));
            return !watched;
        }
        queue.add(new Queued(operation, nowNanos));
        urgent.incrementAndGet();
        return true;
    }

    /** Returns null if the lane is empty, or its oldest operation must wait for a send. */
    @Nullable
    Operation poll(EarlyAnswers earlyAnswers) {
        Queued next = queue.peek();
        if (next == null || !earlyAnswers.allow(next.operation())) {
            return null;
        }
        queue.remove();
        if (next.operation().isDeferrable()) {
            lastDeferredDueNanos = next.dueNanos();
        } else {
            urgent.decrementAndGet();
        }
        return next.operation();
    }

    /**
     * Returns how long the committer may park, which is not positive if it must write now, or {@link Long#MAX_VALUE}.
     * Shortly after a deferrable operation it keeps a timer, so that the next one need not wake it.
     */
    long nanosUntilDue(long nowNanos) {
        watched = false;
        Queued oldest = queue.peek();
        if (oldest != null && urgent.get() > 0) {
            return 0;
        }
        long leftNanos = (oldest == null ? lastDeferredDueNanos : oldest.dueNanos()) - nowNanos;
        watched = leftNanos > 0;
        return oldest == null && leftNanos <= 0 ? Long.MAX_VALUE : leftNanos;
    }

    boolean isEmpty() {
        return queue.isEmpty();
    }

    void withdrawAll(CommitOutcome outcome) {
        queue.forEach(queued -> queued.operation().withdraw(outcome));
    }
}
