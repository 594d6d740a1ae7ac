package io.reprise.broker.model.spi.consumer;

/** The ways in which a {@link ConsumerConnection} ends. */
public enum ConnectionEnd {
    /** It closed in an orderly way. Unsettled deliveries are released. */
    CLOSED,
    /** It broke without an orderly close. Unsettled deliveries are requeued and marked as possibly seen. */
    LOST,
    /**
     * The broker dropped a healthy client, as at shutdown. Like {@link #LOST}, but no delivery is blamed or counted.
     */
    ABORTED
}
