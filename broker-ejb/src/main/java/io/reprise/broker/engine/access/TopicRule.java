package io.reprise.broker.engine.access;

import io.reprise.broker.engine.match.FilterRelation;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The topics that a client may publish or subscribe to: a default action, and exceptions to it. Thread-safe; recent
 * results are cached.
 */
final class TopicRule {
    private static final int KEPT_ANSWERS = 1_024;

    private final boolean allowed;
    private final List<TopicFilter> exceptions;
    private final Map<String, Boolean> answers = new ConcurrentHashMap<>();

    /**
     * Creates a rule.
     *
     * @param allowedByDefault the result for topics that match no exception; the other topics get the opposite result
     */
    TopicRule(boolean allowed, List<TopicFilter> exceptions) {
        this.allowed = allowed;
        this.exceptions = List.copyOf(exceptions);
    }

    /** Returns whether the topic is allowed. */
    boolean allows(TopicName topic) {
        if (exceptions.isEmpty()) {
            return allowed;
        }
        Boolean known = answers.get(topic.text());
        if (known != null) {
            return known;
        }
        boolean answer = allowed != exceptions.stream().anyMatch(exception -> exception.matches(topic));
        if (answers.size() >= KEPT_ANSWERS) {
            answers.clear();
        }
        answers.put(topic.text(), answer);
        return answer;
    }

    /** Returns whether every topic that the filter matches is allowed. */
    boolean allowsAll(TopicFilter filter) {
        return allowed
                ? exceptions.stream().noneMatch(exception -> FilterRelation.meet(exception, filter))
                : exceptions.stream().anyMatch(exception -> FilterRelation.covers(exception, filter));
    }
}
