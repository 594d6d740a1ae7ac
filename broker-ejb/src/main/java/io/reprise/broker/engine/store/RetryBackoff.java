package io.reprise.broker.engine.store;

import io.reprise.broker.model.work.ExponentialBackoff;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Exponential backoff between the attempts of one operation, up to half a second. A wait ends at once when the
 * operation is abandoned. An interrupt does not end it, and {@link #close()} restores the thread's interrupt status
 * [LOG.md L29]. Not thread-safe.
 */
final class RetryBackoff implements AutoCloseable {
    private static final ExponentialBackoff BACKOFF =
            ExponentialBackoff.doubling(Duration.ofMillis(10), Duration.ofMillis(500));

    private final CountDownLatch abandoned;
    private long attempts;
    private boolean interrupted = Thread.interrupted();

    RetryBackoff(CountDownLatch abandoned) {
        this.abandoned = abandoned;
    }

    /** Waits until the next attempt is due; the first is due at once. Returns false if the operation was abandoned. */
    boolean awaitNextAttempt() {
        long deadline = System.nanoTime() + BACKOFF.delayAfter(attempts++).toNanos();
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
