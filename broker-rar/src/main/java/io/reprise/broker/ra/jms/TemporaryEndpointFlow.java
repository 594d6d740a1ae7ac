package io.reprise.broker.ra.jms;

import io.reprise.broker.model.delivery.TemporaryEndpoint;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.FlowDecorator;

/** A non-durable consumer's flow. Closing it deletes the endpoint and its messages. Thread-safe. */
final class TemporaryEndpointFlow extends FlowDecorator {
    private final TemporaryEndpoint endpoint;

    TemporaryEndpointFlow(ConsumerFlow flow, TemporaryEndpoint endpoint) {
        super(flow);
        this.endpoint = endpoint;
    }

    @Override
    public void close() {
        super.close();
        endpoint.close();
    }
}
