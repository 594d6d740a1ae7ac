package io.reprise.broker.ra.inbound;

/**
 * Counts consecutive failed deliveries across all sessions of an activation. The streak is too long when it reaches the
 * limit and involves more than one message, because a single poison message says nothing about the others.
 *
 * <p>Thread-safe. A success costs one volatile read if there is no streak.
 */
final class FailureStreak {
    private final int limit;
    private volatile int failures;
    private long firstMsgId;
    private boolean multipleMessages;

    /** A limit of 0 means that the streak is never too long. */
    FailureStreak(int limit) {
        this.limit = limit;
    }

    /** Ends the streak, after a successful delivery or a new bind. */
    void reset() {
        if (failures != 0) {
            clear();
        }
    }

    private synchronized void clear() {
        failures = 0;
        multipleMessages = false;
    }

    /** Counts a failed delivery, and returns whether the streak is now too long. */
    synchronized boolean recordFailure(long msgId) {
        if (failures == 0) {
            firstMsgId = msgId;
        }
        multipleMessages |= msgId != firstMsgId;
        failures = Math.incrementExact(failures);
        return limit > 0 && multipleMessages && failures >= limit;
    }

    int length() {
        return failures;
    }
}
