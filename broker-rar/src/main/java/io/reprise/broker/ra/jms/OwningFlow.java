package io.reprise.broker.ra.jms;

import io.reprise.broker.model.delivery.Flow;
import io.reprise.broker.model.delivery.ForwardingFlow;
import io.reprise.broker.model.delivery.TemporaryEndpoint;

/** The flow of a non-durable consumer: its endpoint goes with it, and what is not acknowledged by then. Thread-safe. */
final class OwningFlow extends ForwardingFlow {
    private final TemporaryEndpoint endpoint;

    OwningFlow(Flow flow, TemporaryEndpoint endpoint) {
        super(flow);
        this.endpoint = endpoint;
    }

    @Override
    public void close() {
        super.close();
        endpoint.close();
    }
}
