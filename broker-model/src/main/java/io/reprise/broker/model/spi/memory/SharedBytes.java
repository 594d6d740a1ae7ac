package io.reprise.broker.model.spi.memory;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * An object that several accounts of one {@link MemoryUse} may hold. It counts against the budget once, for as long as
 * any account holds it. Thread-safe.
 */
public final class SharedBytes {
    private final long bytes;
    private final AtomicInteger holders = new AtomicInteger();

    public SharedBytes(long bytes) {
        this.bytes = bytes;
    }

    public long bytes() {
        return bytes;
    }

    /** Returns whether this is the first holder. */
    boolean hold() {
        return holders.getAndIncrement() == 0;
    }

    /** Returns whether this was the last holder. */
    boolean release() {
        return holders.decrementAndGet() == 0;
    }
}
