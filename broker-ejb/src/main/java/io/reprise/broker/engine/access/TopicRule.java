package io.reprise.broker.engine.access;

import io.reprise.broker.engine.match.FilterRelation;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The topics that a client may use: those that all of its clauses allow. Thread-safe. */
final class TopicRule {
    private static final int MAX_CACHED_RESULTS = 1_024;

    private final List<Clause> clauses;
    private final Map<String, Boolean> resultCache = new ConcurrentHashMap<>();

    /** A default action, and exceptions that invert it. */
    private record Clause(boolean allowedByDefault, List<TopicFilter> exceptions) {
        boolean allows(TopicName topic) {
            return allowedByDefault != exceptions.stream().anyMatch(exception -> exception.matches(topic));
        }

        boolean allowsAll(TopicFilter filter) {
            return allowedByDefault
                    ? exceptions.stream().noneMatch(exception -> FilterRelation.overlap(exception, filter))
                    : exceptions.stream().anyMatch(exception -> FilterRelation.covers(exception, filter));
        }
    }

    TopicRule(boolean allowedByDefault, List<TopicFilter> exceptions) {
        this(
                allowedByDefault && exceptions.isEmpty()
                        ? List.of()
                        : List.of(new Clause(allowedByDefault, List.copyOf(exceptions))));
    }

    private TopicRule(List<Clause> clauses) {
        this.clauses = clauses;
    }

    TopicRule and(TopicRule other) {
        return new TopicRule(
                Stream.concat(clauses.stream(), other.clauses.stream()).toList());
    }

    boolean allowsEverything() {
        return clauses.isEmpty();
    }

    boolean allows(TopicName topic) {
        if (allowsEverything()) {
            return true;
        }
        Boolean cached = resultCache.get(topic.text());
        if (cached != null) {
            return cached;
        }
        boolean result = clauses.stream().allMatch(clause -> clause.allows(topic));
        if (resultCache.size() >= MAX_CACHED_RESULTS) {
            resultCache.clear();
        }
        resultCache.put(topic.text(), result);
        return result;
    }

    /** Returns whether every topic that the filter matches is allowed. */
    boolean allowsAll(TopicFilter filter) {
        return clauses.stream().allMatch(clause -> clause.allowsAll(filter));
    }
}
