package io.reprise.broker.model.delivery;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.topic.TopicFilter;

/** Describes a temporary endpoint to create. Immutable. */
public sealed interface TemporaryRequest {
    EndpointKind kind();

    /** Returns whether the Jakarta Messaging defaults for priority and redelivery apply. */
    default boolean standard() {
        return false;
    }

    /** A topic to which only its creator may subscribe. It stores nothing, and {@link TemporaryEndpoint#name} is the topic. */
    record Topic() implements TemporaryRequest {
        @Override
        public EndpointKind kind() {
            return EndpointKind.TOPIC_ENDPOINT;
        }
    }

    /** A private queue. */
    record Queue() implements TemporaryRequest {
        @Override
        public EndpointKind kind() {
            return EndpointKind.QUEUE;
        }
    }

    /**
     * A topic endpoint for one consumer.
     *
     * @param topic the endpoint's subscription
     * @param selector selects the matching messages to store; empty for all
     */
    record Subscription(TopicFilter topic, String selector, boolean standard) implements TemporaryRequest {
        public Subscription(TopicFilter topic, String selector) {
            this(topic, selector, false);
        }

        @Override
        public EndpointKind kind() {
            return EndpointKind.TOPIC_ENDPOINT;
        }
    }

    /**
     * A topic endpoint whose messages are shared by several consumers. All clients that request the same name while it
     * exists own it together.
     *
     * @param sharedName the part of the endpoint's name that the clients choose
     * @param topic the endpoint's subscription
     * @param selector selects the matching messages to store; empty for all
     */
    record SharedSubscription(String sharedName, TopicFilter topic, String selector, boolean standard)
            implements TemporaryRequest {
        public SharedSubscription(String sharedName, TopicFilter topic, String selector) {
            this(sharedName, topic, selector, false);
        }

        @Override
        public EndpointKind kind() {
            return EndpointKind.TOPIC_ENDPOINT;
        }
    }
}
