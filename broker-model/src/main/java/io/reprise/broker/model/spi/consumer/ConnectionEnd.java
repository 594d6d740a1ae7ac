package io.reprise.broker.model.spi.consumer;

/** The ways in which a {@link ConsumerConnection} ends. */
public enum ConnectionEnd {
    /** It closed in an orderly way. Open deliveries are released. */
    CLOSED,
    /** It broke without an orderly close. Open deliveries return doubted. */
    LOST,
    /** The broker dropped a healthy client, for example at shutdown. As {@link #LOST}, but no open delivery is struck or counted. */
    ABORTED
}
