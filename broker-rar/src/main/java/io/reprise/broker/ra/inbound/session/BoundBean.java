package io.reprise.broker.ra.inbound.session;

import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.ra.jms.DeserializationPolicy;
import io.reprise.broker.ra.live.LiveFlow;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;

/** A bean with its current flow: what a session needs to pass it a message, also a session of another bean. */
public record BoundBean(
        ConsumerFlow flow,
        MessageEndpointFactory factory,
        DeserializationPolicy deserialization,
        BeanCalls calls,
        TransactionRunner.OutcomeListener outcomes) {

    /** Returns why the bean keeps failing to take its messages, or an empty text. */
    public String problem() {
        String creationFailure = calls.creationFailure();
        return creationFailure.isEmpty() && flow instanceof LiveFlow live ? live.mirrorProblem() : creationFailure;
    }
}
