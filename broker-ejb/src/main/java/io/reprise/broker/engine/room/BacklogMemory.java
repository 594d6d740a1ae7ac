package io.reprise.broker.engine.room;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The heap that the stored messages of all VPNs of a server take, and its limit. A <em>holder</em> is an endpoint with messages, or the subjects
 * of a VPN. At the limit, only small holders may grow. Subjects without a snapshot are <em>forgettable</em>: they give way, and cause no refusal.
 * Thread-safe.
 */
public final class BacklogMemory {
    /** What WildFly and an idle broker need. */
    private static final long SERVER_BYTES = 96 << 20;

    /** The small holders share a tenth of the limit on top of it, in at least this many parts. */
    private static final int MIN_SHARES = 10;

    /** Subjects are forgotten down to this part of the limit. */
    private static final int PERCENT_AFTER_FORGETTING = 95;

    private final long limitBytes;
    private final boolean configured;
    private final AtomicLong keptBytes = new AtomicLong();
    private final AtomicLong forgettableBytes = new AtomicLong();
    private final Set<VpnUsage> vpns = ConcurrentHashMap.newKeySet();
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
        return keptBytes() + forgettableBytes.get();
    }

    /** Returns what is used and not forgettable. Refusals and the alarm depend on this. */
    public long keptBytes() {
        return keptBytes.get();
    }

    public boolean isFull() {
        return keptBytes() >= limitBytes;
    }

    public boolean isFullerThan(int percent) {
        return keptBytes() * 100 > limitBytes * percent;
    }

    public boolean isLarge(long heldBytes) {
        return heldBytes > shareBytes();
    }

    /** Returns the most that a small holder takes. */
    long shareBytes() {
        return limitBytes / 10 / Math.max(MIN_SHARES, holders.get());
    }

    /** Returns how much of its forgettable bytes a VPN must give up. All give in proportion, and each keeps as much as a small holder. */
    long excessOf(long vpnForgettableBytes) {
        if (usedBytes() <= limitBytes) {
            return 0;
        }
        double part = (double) vpnForgettableBytes / Math.max(1, forgettableBytes.get());
        long excessBytes = usedBytes() - limitBytes * PERCENT_AFTER_FORGETTING / 100;
        return Math.max(0, Math.min((long) (excessBytes * part), vpnForgettableBytes - shareBytes()));
    }

    Set<VpnUsage> vpns() {
        return vpns;
    }

    void add(long moreKeptBytes, long moreForgettableBytes, long moreHolders) {
        keptBytes.addAndGet(moreKeptBytes);
        forgettableBytes.addAndGet(moreForgettableBytes);
        holders.addAndGet(moreHolders);
    }
}
