package io.reprise.broker.engine.deliver;

import java.time.Duration;

/**
 * Limits how long a session that has other messages waits for urgent ones that are not stored yet. A steady sender of those would otherwise keep it from
 * its backlog. It may wait for a quarter of a second in a row, and for an eighth of its time in the long run. Used by the session's receiving thread.
 */
final class UrgentWaits {
    private static final int TIME_PER_WAIT = 8;
    private static final long BURST_NANOS = Duration.ofMillis(250).toNanos();

    /** When enough time will have passed for all waits so far. */
    private long paidNanos = System.nanoTime();

    boolean areAllowed() {
        return paidNanos - System.nanoTime() < TIME_PER_WAIT * BURST_NANOS;
    }

    void count(Runnable wait) {
        long startNanos = System.nanoTime();
        wait.run();
        long endNanos = System.nanoTime();
        long owedNanos = Math.max(0, paidNanos - startNanos) + TIME_PER_WAIT * (endNanos - startNanos);
        // Some waits are made whatever the budget, and must not use it up for long.
        paidNanos = startNanos + Math.min(owedNanos, 2 * TIME_PER_WAIT * BURST_NANOS);
    }
}
