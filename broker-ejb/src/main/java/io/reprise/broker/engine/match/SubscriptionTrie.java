package io.reprise.broker.engine.match;

import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * An immutable trie that finds subscriptions by topic. A change returns a new trie that shares all nodes except those
 * on the path to the filter. Any thread can therefore match without a lock, and sees a consistent state. Callers must
 * serialise changes and publish the new trie safely.
 *
 * <p>Exceptions are kept in a separate tree, which is searched only if an inclusion matched. An endpoint matches if one
 * of its inclusions matches and none of its exceptions does, regardless of the order in which they were added.
 */
public final class SubscriptionTrie {
    public static final SubscriptionTrie EMPTY = new SubscriptionTrie(TrieNode.empty(""), TrieNode.empty(""), 0);

    private final TrieNode inclusions;
    private final TrieNode exceptions;
    private final int size;

    private SubscriptionTrie(TrieNode inclusions, TrieNode exceptions, int size) {
        this.inclusions = inclusions;
        this.exceptions = exceptions;
        this.size = size;
    }

    /** Returns the number of subscriptions, including exceptions. */
    public int size() {
        return size;
    }

    /** Returns a trie with the subscription added, or this trie if it already exists. */
    public SubscriptionTrie with(long endpointId, TopicFilter filter) {
        return update(filter, ids -> ids.with(endpointId), 1);
    }

    /** Returns a trie with the subscription removed, or this trie if it does not exist. */
    public SubscriptionTrie without(long endpointId, TopicFilter filter) {
        return update(filter, ids -> ids.without(endpointId), -1);
    }

    private SubscriptionTrie update(TopicFilter filter, UnaryOperator<EndpointIds> change, int difference) {
        List<FilterLevel> levels = FilterLevel.of(filter);
        TrieNode before = filter.isException() ? exceptions : inclusions;
        TrieNode after = before.update(levels, 0, change);
        if (after == before) {
            return this;
        }
        return filter.isException()
                ? new SubscriptionTrie(inclusions, after, size + difference)
                : new SubscriptionTrie(after, exceptions, size + difference);
    }

    /** Returns the endpoints whose subscriptions match the topic, without duplicates. */
    public EndpointIds match(TopicName topic) {
        EndpointIds included = new TrieWalk(topic.text()).search(inclusions);
        if (included.isEmpty() || exceptions.isEmpty()) {
            return included;
        }
        return without(included, new TrieWalk(topic.text()).search(exceptions));
    }

    /** Matches an already validated topic against the inclusions only, for subscribers that have no exceptions. */
    public EndpointIds matchInclusions(String topic) {
        return new TrieWalk(topic).search(inclusions);
    }

    boolean hasNoNodes() {
        return inclusions.isEmpty() && exceptions.isEmpty();
    }

    private static EndpointIds without(EndpointIds included, EndpointIds excepted) {
        if (excepted.isEmpty()) {
            return included;
        }
        long[] ids = included.toArray();
        int kept = 0;
        for (long id : ids) {
            if (!excepted.contains(id)) {
                ids[kept++] = id;
            }
        }
        return kept == ids.length ? included : EndpointIds.ofDistinct(ids, kept);
    }
}
