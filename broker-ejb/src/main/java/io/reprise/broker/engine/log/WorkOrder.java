package io.reprise.broker.engine.log;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Numbers acknowledgements in the order in which their transactions began to commit [LOG.md L44]. An <em>order</em> consists of the last
 * commit number at that time, a counter, and a lowest bit that is set for all but the first acknowledgement of a transaction. Orders
 * therefore keep rising after a takeover. Thread-safe.
 */
public final class WorkOrder {

    static final int COUNTER_BITS = 20;

    private final AtomicLong unused = new AtomicLong();

    /** Returns the order of a transaction's first acknowledgement. {@link #following} gives the others. */
    public long reserve(long lastCommitNo, int acknowledgements) {
        long width = 2L * acknowledgements;
        return unused.updateAndGet(next -> Math.max(next, lastCommitNo << COUNTER_BITS) + width) - width;
    }

    /** Returns the order that the next acknowledgement of the same transaction has. */
    public static long following(long order) {
        return (order | 1) + 2;
    }

    public static boolean beginsTransaction(long order) {
        return (order & 1) == 0;
    }

    /** Returns the number of the last commit before the order was taken. */
    public static long commitNo(long order) {
        return order >>> COUNTER_BITS;
    }

    /** Returns an order for an acknowledgement that has none, from its index in its entry. */
    public static long inEntry(long commitNo, int index) {
        return (commitNo << COUNTER_BITS) - (1 << (COUNTER_BITS - 1)) + 2L * index;
    }
}
