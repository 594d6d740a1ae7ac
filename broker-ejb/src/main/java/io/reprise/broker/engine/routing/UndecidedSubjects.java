package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.EncodedMessage;
import io.reprise.broker.model.topic.TopicName;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Consumer;

/**
 * Counts, per subject (topic), the queued operations that a direct message must not overtake [LOG.md L28]. A publisher's thread
 * adds the subject before it submits an operation, and the commit thread removes it when the operation is settled. Thread-safe.
 */
final class UndecidedSubjects {
    private final ConcurrentMap<String, Integer> counts = new ConcurrentHashMap<>();

    void add(List<EncodedMessage> messages) {
        forEachSubject(messages, this::add);
    }

    void remove(List<EncodedMessage> messages) {
        forEachSubject(messages, this::remove);
    }

    private static void forEachSubject(List<EncodedMessage> messages, Consumer<String> action) {
        for (EncodedMessage encoded : messages) {
            TopicName topic = encoded.message().topic();
            if (!topic.isQueueTopic()) {
                action.accept(topic.text());
            }
        }
    }

    void add(String subject) {
        counts.merge(subject, 1, Integer::sum);
    }

    void remove(String subject) {
        counts.computeIfPresent(subject, (key, count) -> count == 1 ? null : count - 1);
    }

    boolean contains(String subject) {
        return counts.containsKey(subject);
    }
}
