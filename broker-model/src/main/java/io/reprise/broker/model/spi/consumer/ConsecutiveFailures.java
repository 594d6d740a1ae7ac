package io.reprise.broker.model.spi.consumer;

/**
 * Counts consecutive failed deliveries across all sessions of an activation. The streak is too long when it reaches the
 * limit and involves more than one message, because a single poison message says nothing about the others.
 *
 * <p>Thread-safe. A success costs one volatile read if there is no streak.
 */
public final class ConsecutiveFailures {
    private final int limit;
    private volatile int failures;
    private long firstMsgId;
    private boolean multipleMessages;

    /** A limit of 0 means that the streak is never too long. */
    public ConsecutiveFailures(int limit) {
        this.limit = limit;
    }

    /** Ends the streak, after a successful delivery or a new bind. */
    public void reset() {
        if (failures != 0) {
            clear();
        }
    }

    private synchronized void clear() {
        failures = 0;
        multipleMessages = false;
    }

    /** Counts a failed delivery, and returns whether the streak is now too long. */
    public synchronized boolean recordFailure(long msgId) {
        if (failures == 0) {
            firstMsgId = msgId;
        }
        multipleMessages |= msgId != firstMsgId;
        failures = Math.incrementExact(failures);
        return isTooLongWith(0);
    }

    /** Returns whether the streak is too long if these failures of the same bean on other nodes are added. */
    public synchronized boolean isTooLongWith(long others) {
        return limit > 0 && multipleMessages && failures + others >= limit;
    }

    public int length() {
        return failures;
    }

    /** Returns the cause of a pause after this many failures. */
    public static String describe(long failures) {
        return failures + " deliveries in a row failed";
    }
}
