package io.reprise.broker.engine.access;

import io.reprise.broker.engine.match.FilterRelation;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The topics that a client may use: a default action, and exceptions that invert it. Thread-safe. */
final class TopicRule {
    private static final int MAX_CACHED_RESULTS = 1_024;

    private final boolean allowedByDefault;
    private final List<TopicFilter> exceptions;
    private final Map<String, Boolean> resultCache = new ConcurrentHashMap<>();

    TopicRule(boolean allowedByDefault, List<TopicFilter> exceptions) {
        this.allowedByDefault = allowedByDefault;
        this.exceptions = List.copyOf(exceptions);
    }

    boolean allowsEverything() {
        return allowedByDefault && exceptions.isEmpty();
    }

    boolean allows(TopicName topic) {
        if (exceptions.isEmpty()) {
            return allowedByDefault;
        }
        Boolean cached = resultCache.get(topic.text());
        if (cached != null) {
            return cached;
        }
        boolean result = allowedByDefault != exceptions.stream().anyMatch(exception -> exception.matches(topic));
        if (resultCache.size() >= MAX_CACHED_RESULTS) {
            resultCache.clear();
        }
        resultCache.put(topic.text(), result);
        return result;
    }

    /** Returns whether every topic that the filter matches is allowed. */
    boolean allowsAll(TopicFilter filter) {
        return allowedByDefault
                ? exceptions.stream().noneMatch(exception -> FilterRelation.overlap(exception, filter))
                : exceptions.stream().anyMatch(exception -> FilterRelation.covers(exception, filter));
    }
}
