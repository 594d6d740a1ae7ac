package io.reprise.broker.ra.jms;

import io.reprise.broker.model.error.ErrorCode;
import jakarta.jms.Destination;
import jakarta.jms.IllegalStateException;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import org.jspecify.annotations.Nullable;

/** The destinations that a session may use: a QueueSession has no topics and a TopicSession no queues [JMS 3.1 §9.2]. */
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

    void require(@Nullable Destination destination) throws IllegalStateException {
        if (destination instanceof Queue && !(destination instanceof Topic)) {
            requireQueues();
        } else if (destination instanceof Topic && !(destination instanceof Queue)) {
            requireTopics();
        }
    }
}
