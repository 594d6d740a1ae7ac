package io.reprise.broker.web.simulation;

import io.reprise.broker.model.topic.TopicName;
import java.util.Optional;

/**
 * A message of the simulation. Its key is the correlation id and starts the body, so that every protocol carries it.
 *
 * @param number increases in the order in which one client sends
 */
record SentMessage(int number, String topic, int bodyBytes, int priority, long ttlMillis) {
    String key() {
        return "m" + number;
    }

    /** The property {@code k}, for selectors and last values. */
    int k() {
        return number % 3;
    }

    String group() {
        return "g" + number % 5;
    }

    String body() {
        return (key() + " ").repeat(1 + bodyBytes / (key().length() + 1));
    }

    Optional<String> queue() {
        return Optional.of(TopicName.of(topic)).filter(TopicName::isQueueTopic).map(TopicName::queueName);
    }
}
