package io.reprise.broker.model.spi.consumer;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * The receivers of one network connection. Thread-safe; no method blocks. Close a receiver or its connection before its flow, so that a
 * standby consumer gets the messages in order.
 */
public final class NetworkReceivers {

    private final DeliverySettler settler;
    private final ConsumerConnection connection;
    private final Executor executor;
    private final Set<NetworkReceiver> receivers = ConcurrentHashMap.newKeySet();
    private boolean ended;

    /** @param executor runs the handlers, and may be blocked by database reads */
    public NetworkReceivers(DeliverySettler settler, ConsumerConnection connection, Executor executor) {
        this.settler = settler;
        this.connection = connection;
        this.executor = executor;
    }

    /**
     * Opens the receiver of a flow. The caller still owns the flow.
     *
     * @throws BrokerException if the flow or this connection has ended
     */
    public synchronized NetworkReceiver attach(ConsumerFlow flow, ConsumerHandler handler) {
        if (ended) {
            throw new BrokerException(ErrorCode.NOT_ALLOWED, "Cannot attach a consumer to a closed connection");
        }
        NetworkReceiver receiver =
                new NetworkReceiver(settler, flow, connection.openSession(flow), executor, handler, receivers);
        receivers.add(receiver);
        receiver.watchSession();
        return receiver;
    }

    /** Ends the connection and closes its receivers. Only the first call has an effect. */
    public synchronized void end(ConnectionEnd how) {
        ended = true;
        // Stop first, so that messages fetched from another node but never sent are not marked as possibly seen.
        receivers.forEach(NetworkReceiver::stop);
        connection.end(how);
        receivers.forEach(NetworkReceiver::close);
    }
}
