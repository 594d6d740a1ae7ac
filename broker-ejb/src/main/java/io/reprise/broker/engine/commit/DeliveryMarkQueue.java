package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.deliver.EngineDelivery;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Deliveries that an application is processing, and that the log does not record yet. Such a record, a <em>mark</em>, makes the attempt
 * count after a crash [LOG.md L24]. Most deliveries are settled first, and need no mark. The others are marked in the next log entry
 * (commit), and force one when they are old enough. Sessions add to the concurrent queue, and the {@link Committer} removes from it.
 */
final class DeliveryMarkQueue {
    private final long minAgeNanos;
    private final long forcedAfterNanos;
    private volatile boolean ignoreMinAge;
    private final Queue<EngineDelivery> waiting = new ConcurrentLinkedQueue<>();

    /**
     * @param minAge younger deliveries are not marked, because a fast listener settles them first
     * @param forcedAfter the age at which an entry is written just for the mark
     */
    DeliveryMarkQueue(Duration minAge, Duration forcedAfter) {
        this.minAgeNanos = minAge.toNanos();
        this.forcedAfterNanos = forcedAfter.toNanos();
    }

    void add(EngineDelivery delivery) {
        waiting.add(delivery);
    }

    /** Adds the marks that are old enough to the draft entry. Called only by the committer. */
    void addDueMarksTo(Draft draft, long nowNanos) {
        EngineDelivery oldest = waiting.peek();
        while (oldest != null && isOldEnough(oldest, nowNanos)) {
            waiting.poll();
            if (oldest.beginMarking()) {
                draft.markPresented(oldest);
            }
            oldest = waiting.peek();
        }
    }

    private boolean isOldEnough(EngineDelivery delivery, long nowNanos) {
        return ignoreMinAge || nowNanos - delivery.presentedNanos() >= minAgeNanos;
    }

    /** Makes the next entry mark all deliveries. Used at shutdown, when they will no longer be settled. */
    void ignoreMinAge() {
        ignoreMinAge = true;
    }

    /** Queues the marks of an entry that failed for the next one. Called only by the committer. */
    void requeue(Draft failed) {
        failed.markedDeliveries().forEach(delivery -> {
            delivery.clearMarked();
            waiting.add(delivery);
        });
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Returns the time until a mark forces an entry, or {@link Long#MAX_VALUE}. Called only by the committer. */
    long nanosUntilForced(long nowNanos) {
        EngineDelivery oldest = waiting.peek();
        while (oldest != null && !oldest.isPresented()) {
            waiting.poll();
            oldest = waiting.peek();
        }
        return oldest == null ? Long.MAX_VALUE : oldest.presentedNanos() + forcedAfterNanos - nowNanos;
    }
}
