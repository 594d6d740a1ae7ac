package io.reprise.broker.engine.commit;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Decides whether the {@link Committer} delays its next log entry (commit) briefly, so that the callers of the last one
 * can join it. Callers that work in a loop otherwise split into two groups that take turns, so that each waits for two
 * writes [docs/adr/0023-one-commit-at-a-time.md]. Joining them saves the fixed cost of one write, whatever the size of their
 * messages, so a wait may last that long. Only {@link #arrived} is thread-safe; the rest is for the committer.
 */
final class GroupCommit {
    static final long MAX_WAIT_NANOS = 10_000_000;

    /**
     * The rough CPU time that a caller needs to submit its next operation. If all callers together need longer than a
     * write, it is faster not to wait for them.
     */
    private static final long CALLER_NANOS = 30_000;

    /** The time of a larger entry says little about the fixed cost of a write. */
    private static final int SMALL_ENTRY_BYTES = 96 * 1024;

    /** Once most callers are back, a pause of this length ends the wait for the rest. */
    private static final long PAUSE_NANOS = 400_000;

    private static final int MAX_BACKOFF_ENTRIES = 256;

    private final AtomicLong arrivals = new AtomicLong();
    private volatile long awaitedArrivals;
    private long averageWriteNanos;
    private long fixedWriteNanos;
    private int backoffEntries;
    private int entriesToSkip;
    private int awaitedCallers;
    private long arrivalsDuringWrite;
    private long seenArrivals;

    /** Counts a caller, and returns whether it is the last one that the committer waits for. */
    boolean arrived() {
        return arrivals.incrementAndGet() == awaitedArrivals;
    }

    /** Records an entry that is on disk and whose callers have not been answered yet, and how many operations are queued behind it. */
    void written(int callers, int queued, int sizeBytes, long writeNanos) {
        measure(sizeBytes, Math.min(writeNanos, MAX_WAIT_NANOS));
        if (entriesToSkip > 0) {
            entriesToSkip--;
        } else if (callers > 0 && (callers + queued) * CALLER_NANOS <= fixedWriteNanos) {
            long total = arrivals.get();
            arrivalsDuringWrite = Math.min(queued, total - seenArrivals);
            seenArrivals = total;
            awaitedCallers = callers;
            awaitedArrivals = total + callers;
        }
    }

    /** The fixed cost is the average time of the small entries. A large one gives an upper bound. */
    private void measure(int sizeBytes, long writeNanos) {
        averageWriteNanos += (writeNanos - averageWriteNanos) / 8;
        if (sizeBytes <= SMALL_ENTRY_BYTES || writeNanos < fixedWriteNanos) {
            fixedWriteNanos += (writeNanos - fixedWriteNanos) / 8;
        } else if (fixedWriteNanos == 0) {
            fixedWriteNanos = writeNanos;
        }
    }

    /** Returns how long to park before asking again; not positive if the wait is over. */
    long nanosToPark(long waitedNanos) {
        long total = arrivals.get();
        boolean paused = total == seenArrivals;
        seenArrivals = total;
        return total >= awaitedArrivals || (paused && mostHaveReturned())
                ? 0
                : Math.min(PAUSE_NANOS, fixedWriteNanos - waitedNanos);
    }

    /** Ends a wait. After one that did not pay, the following entries do not wait. */
    void waitEnded(long waitedNanos) {
        if (awaitedArrivals == 0) {
            return;
        }
        boolean returned = mostHaveReturned() && arrivedInABurst(waitedNanos);
        boolean timedOut = seenArrivals < awaitedArrivals && waitedNanos >= fixedWriteNanos;
        if (!timedOut && returned) {
            backoffEntries = backoffEntries * 3 / 4;
        } else {
            entriesToSkip = backoffEntries;
            backoffEntries = Math.min(MAX_BACKOFF_ENTRIES, 2 * backoffEntries + 1);
        }
        awaitedArrivals = 0;
    }

    private long arrivalsDuringWait() {
        return seenArrivals - awaitedArrivals + awaitedCallers;
    }

    private boolean mostHaveReturned() {
        return 2 * arrivalsDuringWait() > awaitedCallers;
    }

    /** Callers that arrive as steadily during a write do not depend on its answers. Waiting for them only delays the others. */
    private boolean arrivedInABurst(long waitedNanos) {
        return 2 * arrivalsDuringWait() * averageWriteNanos >= 3 * arrivalsDuringWrite * waitedNanos;
    }
}
