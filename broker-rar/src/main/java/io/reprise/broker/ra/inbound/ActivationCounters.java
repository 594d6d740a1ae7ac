package io.reprise.broker.ra.inbound;

import java.util.concurrent.atomic.LongAdder;

/** Counts an activation's successful and failed deliveries. Thread-safe. */
final class ActivationCounters {
    private final LongAdder delivered = new LongAdder();
    private final LongAdder failed = new LongAdder();
    private final FailureStreak streak;

    ActivationCounters(FailureStreak streak) {
        this.streak = streak;
    }

    /**
     * Counts a finished delivery, and returns whether too many in a row have failed. One that the container refused,
     * that failed as part of a batch, or that is in doubt counts as neither a success nor a failure.
     */
    boolean recordOutcome(long msgId, DeliveryOutcome outcome) {
        return switch (outcome) {
            case DONE -> {
                delivered.increment();
                streak.reset();
                yield false;
            }
            case FAILED -> {
                failed.increment();
                yield streak.recordFailure(msgId);
            }
            case REFUSED, BATCH_FAILED, IN_DOUBT -> false;
        };
    }

    FailureStreak streak() {
        return streak;
    }

    long delivered() {
        return delivered.sum();
    }

    long failed() {
        return failed.sum();
    }
}
