package io.reprise.broker.model.delivery;

import io.reprise.broker.model.topic.TopicFilter;

/**
 * The durable subscription that a consumer asks for.
 *
 * @param endpointName the topic endpoint that holds its messages
 * @param selector empty for all messages
 * @param standard whether a new endpoint gets the Jakarta Messaging defaults
 */
public record DurableSubscription(
        String endpointName, TopicFilter topic, String selector, Sharing sharing, boolean standard) {
    /** Whether consumers share the subscription's messages. */
    public enum Sharing {
        SHARED,
        UNSHARED,
        /** A new subscription is unshared. An existing one is accepted even if shared, so that a bean's sessions can work in parallel. */
        ANY
    }
}
