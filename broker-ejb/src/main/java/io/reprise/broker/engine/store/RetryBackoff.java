package io.reprise.broker.engine.store;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Exponential backoff between the attempts of one operation, up to half a second. A wait ends at once when the
 * operation is abandoned. An interrupt does not end it, and {@link #close()} restores the thread's interrupt status
 * [LOG.md L29]. Not thread-safe.
 */
final class RetryBackoff implements AutoCloseable {
    private static final long INITIAL_DELAY_MILLIS = 10;
    private static final long MAX_DELAY_MILLIS = 500;

    private final CountDownLatch abandoned;
    private long nextDelayMillis;
    private boolean interrupted = Thread.interrupted();

    RetryBackoff(CountDownLatch abandoned) {
        this.abandoned = abandoned;
    }

    /** Waits until the next attempt is due; the first is due at once. Returns false if the operation was abandoned. */
    boolean awaitNextAttempt() {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(nextDelayMillis);
        nextDelayMillis = nextDelayMillis == 0 ? INITIAL_DELAY_MILLIS : Math.min(MAX_DELAY_MILLIS, nextDelayMillis * 2);
        while (true) {
            try {
                interrupted |= Thread.interrupted();
                return !abandoned.await(Math.max(0, deadline - System.nanoTime()), TimeUnit.NANOSECONDS);
            } catch (InterruptedException deferred) {
                interrupted = true;
            }
        }
    }

    @Override
    public void close() {
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
