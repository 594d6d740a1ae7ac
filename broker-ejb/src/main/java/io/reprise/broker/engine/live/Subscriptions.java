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
 * Finds the subscribers (those without a queue) for a message, without duplicates. Exact subscriptions are stored on
 * the {@link Subject}, and wildcard subscriptions in a trie. Used only by the {@link LiveLoop}.
 */
final class Subscriptions {
    private final Subjects subjects;
    private final List<@Nullable Subscriber> byId = new ArrayList<>();
    private final Deque<Integer> freeIds = new ArrayDeque<>();
    private SubscriptionTrie wildcards = SubscriptionTrie.EMPTY;
    private int count;

    Subscriptions(Subjects subjects) {
        this.subjects = subjects;
    }

    int count() {
        return count;
    }

    void add(Subscriber stream) {
        int id = freeIds.isEmpty() ? byId.size() : freeIds.pop();
        if (id == byId.size()) {
            byId.add(stream);
        } else {
            byId.set(id, stream);
        }
        stream.assignId(id);
        count++;
        for (TopicFilter filter : stream.filters()) {
            if (isExact(filter)) {
                Subject subject = subjects.getOrCreate(filter.pattern());
                subject.exactSubscribers = subject.exactSubscribers.with(id);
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
        stream.assignId(Subscriber.NO_ID);
        byId.set(id, null);
        freeIds.push(id);
        count--;
        for (TopicFilter filter : stream.filters()) {
            Subject subject = isExact(filter) ? subjects.find(filter.pattern()) : null;
            if (subject != null) {
                subject.exactSubscribers = subject.exactSubscribers.without(id);
                subjects.removeIfUnused(subject);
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

    /** Returns the ids of a topic's subscribers, for {@link #forEach}. {@code subject} is null if untracked. */
    EndpointIds match(String topic, @Nullable Subject subject) {
        EndpointIds exact = subject == null ? EndpointIds.none() : subject.exactSubscribers;
        EndpointIds wildcardMatches = wildcards.size() == 0 ? EndpointIds.none() : wildcards.matchInclusions(topic);
        if (exact.isEmpty()) {
            return wildcardMatches;
        }
        return wildcardMatches.isEmpty() ? exact : union(exact, wildcardMatches);
    }

    private static EndpointIds union(EndpointIds first, EndpointIds second) {
        long[] both = new long[first.size() + second.size()];
        first.copyTo(both, 0);
        second.copyTo(both, first.size());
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
