package io.reprise.broker.engine.live;

import io.reprise.broker.engine.match.EndpointIds;
import io.reprise.broker.engine.match.SubscriptionTrie;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the subscribers for a live message, without duplicates. Exact subscriptions are stored on the subject, and
 * wildcard subscriptions in a trie. Used only by the live loop.
 */
final class Subscriptions {
    private final Subjects subjects;
    private final List<@Nullable Subscriber> byId = new ArrayList<>();
    private final Deque<Integer> free = new ArrayDeque<>();
    private SubscriptionTrie wildcards = SubscriptionTrie.EMPTY;
    private int count;

    Subscriptions(Subjects subjects) {
        this.subjects = subjects;
    }

    int count() {
        return count;
    }

    void add(Subscriber stream) {
        int id = free.isEmpty() ? byId.size() : free.pop();
        if (id == byId.size()) {
            byId.add(stream);
        } else {
            byId.set(id, stream);
        }
        stream.joined(id);
        count++;
        for (TopicFilter filter : stream.filters()) {
            if (isExact(filter)) {
                Subject subject = subjects.orNew(filter.pattern());
                subject.exact = subject.exact.with(id);
            } else {
                wildcards = wildcards.with(id, filter);
            }
        }
    }

    /** Removes a subscriber. Does nothing if it is not registered. */
    void remove(Subscriber stream) {
        int id = stream.id();
        if (id < 0) {
            return;
        }
        stream.joined(Subscriber.NOWHERE);
        byId.set(id, null);
        free.push(id);
        count--;
        for (TopicFilter filter : stream.filters()) {
            Subject subject = isExact(filter) ? subjects.known(filter.pattern()) : null;
            if (subject != null) {
                subject.exact = subject.exact.without(id);
                subjects.forgetUnlessMissed(subject);
            } else {
                wildcards = wildcards.without(id, filter);
            }
        }
    }

    List<Subscriber> all() {
        List<Subscriber> result = new ArrayList<>(count);
        for (Subscriber stream : byId) {
            if (stream != null) {
                result.add(stream);
            }
        }
        return result;
    }

    /**
     * Returns the ids of the subscribers that match a topic, for use with {@link #forEach}.
     *
     * @param subject the topic's subject, or null if it is not tracked
     */
    EndpointIds match(String topic, @Nullable Subject subject) {
        EndpointIds exact = subject == null ? EndpointIds.none() : subject.exact;
        EndpointIds others = wildcards.size() == 0 ? EndpointIds.none() : wildcards.included(topic);
        if (exact.isEmpty()) {
            return others;
        }
        return others.isEmpty() ? exact : union(exact, others);
    }

    private static EndpointIds union(EndpointIds one, EndpointIds other) {
        long[] both = new long[one.size() + other.size()];
        one.copyTo(both, 0);
        other.copyTo(both, one.size());
        return EndpointIds.of(both);
    }

    void forEach(EndpointIds ids, Consumer<Subscriber> action) {
        ids.forEach(id -> {
            Subscriber stream = byId.get((int) id);
            if (stream != null) {
                action.accept(stream);
            }
        });
    }

    /** Returns whether a filter has no wildcards, and so matches only one subject. */
    static boolean isExact(TopicFilter filter) {
        String pattern = filter.pattern();
        return !pattern.contains("*/") && !pattern.endsWith("*") && !pattern.equals(">") && !pattern.endsWith("/>");
    }
}
