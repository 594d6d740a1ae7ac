package io.reprise.broker.engine.deliver;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Limits how long a consumer waits for sends that are not stored yet, because a steady sender would otherwise hold it up for good. It may wait for a
 * quarter of a second in a row, and for an eighth of its time in the long run. Thread-safe.
 */
final class WaitBudget {
    private static final int TIME_PER_WAIT = 8;
    private static final long BURST_NANOS = Duration.ofMillis(250).toNanos();

    private final LongSupplier nanoTime;

    /** When enough time will have passed for all waits so far. */
    private volatile long paidNanos;

    WaitBudget(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.paidNanos = nanoTime.getAsLong();
    }

    boolean allowsWait() {
        return paidNanos - nanoTime.getAsLong() < TIME_PER_WAIT * BURST_NANOS;
    }

    boolean isFull() {
        return paidNanos - nanoTime.getAsLong() <= 0;
    }

    /** Counts a wait that ends now. */
    synchronized void charge(long startNanos) {
        long owedNanos = Math.max(0, paidNanos - startNanos) + TIME_PER_WAIT * (nanoTime.getAsLong() - startNanos);
        // Some waits are made whatever the budget, and must not use it up for long.
        paidNanos = startNanos + Math.min(owedNanos, 2 * TIME_PER_WAIT * BURST_NANOS);
    }
}
