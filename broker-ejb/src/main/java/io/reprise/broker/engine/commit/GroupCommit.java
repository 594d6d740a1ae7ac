package io.reprise.broker.engine.commit;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Decides whether the {@link Committer} delays its next log entry (commit) briefly, so that the callers of the last one
 * can join it. Callers that work in a loop otherwise split into two groups that take turns, so that each waits for two
 * writes [docs/adr/0023-one-commit-at-a-time.md]. Only {@link #arrived} is thread-safe; the rest is for the committer.
 */
final class GroupCommit {
    static final long MAX_WAIT_NANOS = 2_000_000;

    /**
     * The rough CPU time that a caller needs to submit its next operation. If all callers together need longer than a
     * write, it is faster not to wait for them.
     */
    private static final long CALLER_NANOS = 30_000;

    /** In a larger entry, the fixed cost of a write no longer matters. */
    private static final int MAX_ENTRY_BYTES = 96 * 1024;

    /** One wait that times out cancels the benefit of this many successful ones. */
    private static final int MISS_PENALTY = 4;

    private static final int MAX_BACKOFF_ENTRIES = 256;

    private final AtomicLong arrivals = new AtomicLong();
    private volatile long awaitedArrivals;
    private long averageWriteNanos;
    private int backoffEntries;
    private int entriesToSkip;

    /** Counts a caller, and returns whether it is the last one that the committer waits for. */
    boolean arrived() {
        return arrivals.incrementAndGet() == awaitedArrivals;
    }

    /** Records an entry that is on disk and whose callers have not been answered yet, and how many operations are queued behind it. */
    void written(int callers, int queued, int sizeBytes, long writeNanos) {
        averageWriteNanos += (Math.min(writeNanos, MAX_WAIT_NANOS) - averageWriteNanos) / 8;
        if (entriesToSkip > 0) {
            entriesToSkip--;
        } else if (callers > 0
                && (callers + queued) * CALLER_NANOS <= averageWriteNanos
                && sizeBytes <= MAX_ENTRY_BYTES) {
            awaitedArrivals = arrivals.get() + callers;
        }
    }

    boolean expectsCallers() {
        return arrivals.get() < awaitedArrivals;
    }

    /** Waiting longer than one write would cost more than it can save. */
    long waitNanos() {
        return averageWriteNanos;
    }

    /** Ends a wait. If the callers have not all returned, the following entries do not wait. */
    void waitEnded() {
        if (expectsCallers()) {
            entriesToSkip = backoffEntries;
            backoffEntries = Math.min(MAX_BACKOFF_ENTRIES, backoffEntries + MISS_PENALTY);
        } else if (awaitedArrivals != 0 && backoffEntries > 0) {
            backoffEntries--;
        }
        awaitedArrivals = 0;
    }
}
