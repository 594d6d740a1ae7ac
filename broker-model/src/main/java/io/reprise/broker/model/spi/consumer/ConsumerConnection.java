package io.reprise.broker.model.spi.consumer;

/**
 * The sessions that fail together when one network connection is lost. It applies the rules for remote consumers in docs/guarantees.md.
 * Thread-safe; no method blocks.
 */
public interface ConsumerConnection {

    /**
     * Opens a {@link RemoteSession}, or an ordinary session if the flow is a live subscription (one without a queue).
     *
     * @throws io.reprise.broker.model.error.BrokerException if the flow has ended
     */
    ConsumerSession openSession(ConsumerFlow flow);

    /** Fails the deliveries in open transactions, and closes the remote sessions. Only the first call has an effect. */
    void end(ConnectionEnd how);
}
