package io.reprise.broker.engine.commit;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * A bounded, low-priority queue of direct messages to be stored (<em>promoted</em>) for endpoints and the replay log. While guaranteed
 * messages are being published, a few promoted messages join each of their commits (log entries), and get no commit of their own that would
 * delay them. Any thread may offer, and only the {@link Committer} polls. The queue is lock-free, and an {@link IntakeCapacity} bounds it.
 */
final class PromotionLane {
    /** The limit for promoted messages in an entry that they share with guaranteed messages. */
    private static final int MAX_SHARED_ENTRY_BYTES = 32 * 1024;

    /** Keeps an entry of only promoted messages small, in case a guaranteed message arrives during its write. */
    private static final int MAX_OWN_ENTRY_BYTES = 256 * 1024;

    /** For this long after a guaranteed publish, promoted messages get no entry of their own. */
    private static final long YIELD_NANOS = 20_000_000;

    private final Queue<Operation> waiting = new ConcurrentLinkedQueue<>();
    private final IntakeCapacity capacity;
    /** The time from which promoted messages may have an entry of their own. Written by the committer. */
    private volatile long ownEntryFromNanos = System.nanoTime();

    PromotionLane(int totalKib, MemoryBudget memory) {
        this.capacity = new IntakeCapacity(totalKib, memory);
    }

    /** Queues an operation. If there is no capacity within {@code waitMillis}, rejects it and returns false. */
    boolean offer(Operation operation, long waitMillis) {
        if (!capacity.acquire(operation, waitMillis)) {
            operation.withdraw(new CommitOutcome.Rejected(
                    ErrorCode.BACK_PRESSURE, "not promoted: no room in the lane of " + capacity.totalKib() + " KiB"));
            return false;
        }
        waiting.add(operation);
        return true;
    }

    /** Returns whether the operation is at the head of the queue. Called by the thread that offered it. */
    boolean isFirst(Operation operation) {
        return waiting.peek() == operation;
    }

    boolean hasRoom() {
        return capacity.isAvailable();
    }

    /** Records that a guaranteed message is being stored. Called only by the committer. */
    void yieldToGuaranteed(long nowNanos) {
        ownEntryFromNanos = nowNanos + YIELD_NANOS;
    }

    /** Returns how long the committer may sleep; {@link Long#MAX_VALUE} if this queue is empty. */
    long nanosUntilDue(long nowNanos) {
        return waiting.isEmpty() ? Long.MAX_VALUE : ownEntryFromNanos - nowNanos;
    }

    /** Takes the next operation if the draft entry may take more, or returns null. Called only by the committer. */
    @Nullable
    Operation poll(Draft draft, long nowNanos, EarlyAnswers earlyAnswers) {
        boolean ownEntryAllowed = ownEntryFromNanos - nowNanos <= 0;
        if (waiting.isEmpty()
                || !ownEntryAllowed && draft.isBlank()
                || draft.promotedBytes() >= (ownEntryAllowed ? MAX_OWN_ENTRY_BYTES : MAX_SHARED_ENTRY_BYTES)) {
            return null;
        }
        Operation next = waiting.peek();
        while (next != null && earlyAnswers.allow(next)) {
            waiting.remove();
            capacity.release(next);
            if (next.take()) {
                return next;
            }
            next = waiting.peek();
        }
        return null;
    }

    /** Completes the queued operations with the given outcome, and wakes the threads that wait for capacity. */
    void close(CommitOutcome outcome) {
        capacity.close();
        waiting.forEach(operation -> operation.withdraw(outcome));
    }
}
