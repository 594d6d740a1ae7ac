package io.reprise.broker.engine.deliver;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Limits how long a consumer waits for sends that are not stored yet, because a steady sender would otherwise hold it up for good. It may wait for a
 * quarter of a second in a row, and for a share of its time in the long run. Thread-safe.
 */
final class WaitBudget {
    private static final long BURST_NANOS = Duration.ofMillis(250).toNanos();

    private final LongSupplier nanoTime;
    private final int timePerWait;

    /** When enough time will have passed for all waits so far. */
    private volatile long paidNanos;

    /** The share is an eighth. */
    WaitBudget(LongSupplier nanoTime) {
        this(nanoTime, 8);
    }

    /** @param timePerWait the inverse of the share */
    WaitBudget(LongSupplier nanoTime, int timePerWait) {
        this.nanoTime = nanoTime;
        this.timePerWait = timePerWait;
        this.paidNanos = nanoTime.getAsLong();
    }

    boolean allowsWait() {
        return paidNanos - nanoTime.getAsLong() < timePerWait * BURST_NANOS;
    }

    boolean isFull() {
        return paidNanos - nanoTime.getAsLong() <= 0;
    }

    /** Counts a wait that ends now. */
    synchronized void charge(long startNanos) {
        long owedNanos = Math.max(0, paidNanos - startNanos) + timePerWait * (nanoTime.getAsLong() - startNanos);
        // Some waits are made whatever the budget, and must not use it up for long.
        paidNanos = startNanos + Math.min(owedNanos, 2 * timePerWait * BURST_NANOS);
    }
}
