package io.reprise.broker.model.consumer;

import io.reprise.broker.model.delivery.Flow;

/**
 * The receivers that fail together when one network connection is lost. It applies the rules for remote redelivery in docs/guarantees.md.
 * Thread-safe; no method blocks. Close a receiver or its connection before its flow, so that a standby consumer gets the messages in order.
 *
 * @deprecated Still works, but gets no new operations. Consume with Jakarta Messaging or another protocol.
 */
@Deprecated
public interface RemoteConnection extends AutoCloseable {

    /**
     * Opens the receiver of a flow. The caller still owns the flow.
     *
     * @throws io.reprise.broker.model.error.BrokerException if the flow or this connection has ended
     */
    RemoteReceiver attach(Flow flow, DeliveryHandler handler);

    /**
     * Reports that the connection broke without an orderly close. Closes all receivers; their open deliveries are
     * requeued and marked as {@linkplain io.reprise.broker.model.delivery.Delivery#doubted possibly seen}.
     */
    void lost();

    /**
     * Drops a healthy client, for example at shutdown. Works like {@link #lost}, but no open delivery is blamed for the
     * loss or counted as an attempt.
     */
    void abort();

    /** The connection closed in an orderly way. Closes all receivers. Only the first way of ending a connection has an effect. */
    @Override
    void close();
}
