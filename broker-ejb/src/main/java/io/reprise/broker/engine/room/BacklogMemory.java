package io.reprise.broker.engine.room;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The heap that the stored messages of all VPNs of a server take, and its limit. A <em>holder</em> is an endpoint with messages, or the subjects
 * of a VPN. At the limit, only small holders may grow. Thread-safe.
 */
public final class BacklogMemory {
    /** What WildFly and an idle broker need. */
    private static final long SERVER_BYTES = 96 << 20;

    /** The small holders share a tenth of the limit on top of it, in at least this many parts. */
    private static final int MIN_SHARES = 10;

    private final long limitBytes;
    private final boolean configured;
    private final AtomicLong usedBytes = new AtomicLong();
    private final AtomicLong holders = new AtomicLong();

    /** A limit of 0 is derived from the heap. */
    public BacklogMemory(long configuredBytes) {
        this.configured = configuredBytes > 0;
        this.limitBytes =
                configured ? configuredBytes : limitFor(Runtime.getRuntime().maxMemory());
    }

    /** Buffers may take a quarter of the heap. What the server leaves of the rest is shared equally with the applications. */
    static long limitFor(long heapBytes) {
        return Math.max(heapBytes / 8, (heapBytes / 4 * 3 - SERVER_BYTES) / 2);
    }

    /** Returns a heap whose default limit is at least this. */
    public static long heapFor(long limitBytes) {
        return (2 * limitBytes + SERVER_BYTES + 2) / 3 * 4;
    }

    public long limitBytes() {
        return limitBytes;
    }

    public boolean isConfigured() {
        return configured;
    }

    public long usedBytes() {
        return usedBytes.get();
    }

    public boolean isFull() {
        return usedBytes() >= limitBytes;
    }

    public boolean isFullerThan(int percent) {
        return usedBytes() * 100 > limitBytes * percent;
    }

    public boolean isLarge(long heldBytes) {
        return heldBytes > limitBytes / 10 / Math.max(MIN_SHARES, holders.get());
    }

    void add(long bytes, long moreHolders) {
        usedBytes.addAndGet(bytes);
        holders.addAndGet(moreHolders);
    }
}
