package io.reprise.broker.ra.jms;

import io.reprise.broker.model.delivery.TemporaryEndpoint;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.FlowDecorator;

/** The flow of a non-durable consumer: its endpoint goes with it, and what is not acknowledged by then. Thread-safe. */
final class OwningFlow extends FlowDecorator {
    private final TemporaryEndpoint endpoint;

    OwningFlow(ConsumerFlow flow, TemporaryEndpoint endpoint) {
        super(flow);
        this.endpoint = endpoint;
    }

    @Override
    public void close() {
        super.close();
        endpoint.close();
    }
}
