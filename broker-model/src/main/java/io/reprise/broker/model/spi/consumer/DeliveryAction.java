package io.reprise.broker.model.spi.consumer;

/** An action on a delivery of a {@link ConsumerSession}. Cluster nodes exchange the ordinal, so add constants at the end. */
public enum DeliveryAction {
    /** Returns the message to its endpoint without counting an attempt. */
    RELEASE(true),
    /**
     * Counts an attempt, and offers the message again once that is stored. A delivery that has reached neither
     * application code nor a remote client is only released. This has no effect if a work unit that acknowledged the
     * delivery turns out to be committed.
     */
    FAIL(true),
    /** As {@link #RELEASE}, but once this session has released the message three times, each redelivery is delayed by a second. */
    RELEASE_WITH_BACKOFF(true),
    /** Releases the message, and does not deliver it to this session again. It expires if its time is up. */
    WITHHOLD(true),
    /** The consumer of a {@link RemoteSession} accepted the delivery in an unfinished transaction. It fails if the connection ends first. */
    ENLIST(false),
    /** The protocol of a {@link RemoteSession} resumes the delivery (MQTT QoS 2), so a lost connection only releases it. */
    EXEMPT(false),
    /** The consumer's cluster node is gone, or its acknowledgement was lost. As after a crash, each further attempt is stored before it is delivered [LOG.md L24]. */
    SUSPECT(false);

    private final boolean settles;

    DeliveryAction(boolean settles) {
        this.settles = settles;
    }

    /** Whether the consumer no longer has the delivery afterwards. */
    public boolean settles() {
        return settles;
    }
}
