package io.reprise.broker.model.delivery;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.topic.TopicFilter;

/** What kind of temporary endpoint is wanted [spec 1.4]. Immutable. */
public sealed interface TemporaryRequest {
    EndpointKind kind();

    /** Whether the Jakarta Messaging defaults for priority and redelivery apply. */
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

    /** A queue of its own. */
    record Queue() implements TemporaryRequest {
        @Override
        public EndpointKind kind() {
            return EndpointKind.QUEUE;
        }
    }

    /**
     * A topic endpoint for one consumer.
     *
     * @param topic what it attracts
     * @param selector what of it is kept; empty for all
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
     * A topic endpoint whose messages consumers share: all who ask for this name while it lives own it together.
     *
     * @param sharedName what of an endpoint's name is theirs to say
     * @param topic what it attracts
     * @param selector what of it is kept; empty for all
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
