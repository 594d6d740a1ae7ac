package io.reprise.broker.engine.deliver.state;

/** How a delivery relates to the others in a consumer's batch, which is several deliveries in one transaction (ADR 31). */
public enum BatchRole {
    /** The consumer does not use batches. */
    NONE,
    /** The message may have failed before, so it gets a transaction of its own. */
    RETRY,
    /** The only delivery of its batch so far, so a failure is attributed to it. */
    FIRST,
    /** One of several deliveries in a batch. A failure cannot be attributed to it. */
    MEMBER;

    /**
     * Returns whether more deliveries may join the batch. Such a delivery is never stored as being in progress, because
     * it would then count as an attempt after a crash.
     */
    public boolean isShareable() {
        return this == FIRST || this == MEMBER;
    }
}
