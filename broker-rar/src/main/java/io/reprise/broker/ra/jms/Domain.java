package io.reprise.broker.ra.jms;

import io.reprise.broker.model.error.ErrorCode;
import jakarta.jms.IllegalStateException;

/** A QueueSession refuses the methods for topics, and a TopicSession those for queues [JMS 3.1 §9.2]. Both can use any Destination. */
public enum Domain {
    ANY,
    QUEUE,
    TOPIC;

    void requireQueues() throws IllegalStateException {
        if (this == TOPIC) {
            throw new IllegalStateException("A TopicSession cannot use queues", ErrorCode.NOT_ALLOWED.slug());
        }
    }

    void requireTopics() throws IllegalStateException {
        if (this == QUEUE) {
            throw new IllegalStateException("A QueueSession cannot use topics", ErrorCode.NOT_ALLOWED.slug());
        }
    }
}
