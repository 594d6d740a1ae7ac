package io.reprise.broker.model.spi.memory;

import java.time.Duration;
import java.util.Locale;

/** The purpose of a buffer, which determines how it is treated when the budget is exhausted; see docs/sizing.md. */
public enum MemoryUse {
    /** Messages that wait for live subscribers (topic subscribers without a queue). */
    LIVE(Duration.ofMillis(100)),
    /** Encoded data that a connection has not taken yet. */
    OUTBOUND(Duration.ofMillis(100)),
    /** Messages that an HTTP consumer or a webhook target is processing. */
    UNSETTLED(Duration.ofSeconds(5)),
    /** Partly received messages, unconfirmed publishes and open transactions. */
    INBOUND(Duration.ofSeconds(5)),
    /** Copies of stored data. */
    CACHE(Duration.ZERO),
    /** Work that waits inside the broker or for another node. It has bounds of its own, and is never dropped. */
    QUEUED(Duration.ZERO);

    private final long stallNanos;

    MemoryUse(Duration stall) {
        this.stallNanos = stall.toNanos();
    }

    /** Returns how long a client may make no progress before it counts as stalled. */
    long stallNanos() {
        return stallNanos;
    }

    public boolean belongsToClient() {
        return this != CACHE && this != QUEUED;
    }

    /** Returns the label used in metrics. */
    public String slug() {
        return name().toLowerCase(Locale.ROOT);
    }
}
