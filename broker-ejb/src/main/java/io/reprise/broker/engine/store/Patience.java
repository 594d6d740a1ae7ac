package io.reprise.broker.engine.store;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Exponential backoff between the attempts of one operation, up to half a second. A wait ends at once when the
 * operation is abandoned. An interrupt does not end it, and {@link #close()} restores the thread's interrupt status
 * [LOG.md L29]. Not thread-safe.
 */
final class Patience implements AutoCloseable {
    private static final long FIRST_MILLIS = 10;
    private static final long LONGEST_MILLIS = 500;

    private final CountDownLatch givenUp;
    private long nextMillis;
    private boolean interrupted = Thread.interrupted();

    Patience(CountDownLatch givenUp) {
        this.givenUp = givenUp;
    }

    /** Waits until the next attempt is due; the first is due at once. Returns false if the operation was abandoned. */
    boolean goOn() {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(nextMillis);
        nextMillis = nextMillis == 0 ? FIRST_MILLIS : Math.min(LONGEST_MILLIS, nextMillis * 2);
        while (true) {
            try {
                interrupted |= Thread.interrupted();
                return !givenUp.await(Math.max(0, deadline - System.nanoTime()), TimeUnit.NANOSECONDS);
            } catch (InterruptedException putOff) {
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
