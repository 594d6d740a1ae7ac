package io.reprise.broker.engine.match;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.util.Collection;
import java.util.Collections;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentSkipListSet;
import org.jspecify.annotations.Nullable;

/**
 * Maps a VPN's topics to endpoints. Only the VPN's commit thread changes it. Any thread may read it without blocking, and sees
 * each change atomically: an endpoint appears and disappears together with its subscriptions. Repeated changes and changes to
 * missing endpoints are ignored, because applying a stored change must never fail [LOG.md L12].
 *
 * <p>A message sent to a queue's network topic reaches the queue through a hash look-up by name, regardless of its subscriptions
 * and exceptions. Other endpoints can subscribe to such a topic with a filter whose first level is {@code #P2P}.
 */
public final class RoutingTable {
    public static final int DEFAULT_MAX_SUBSCRIPTIONS = 5_000_000;

    private final int maxSubscriptions;
    private final ConcurrentMap<Long, Endpoint> endpoints = new ConcurrentHashMap<>();
    private final MatchCache cache = new MatchCache();
    private volatile Routes routes = new Routes(TextMap.empty(), SubscriptionTrie.EMPTY, 0);

    /** The immutable snapshot that readers use. Each change increments {@code version}. */
    private record Routes(TextMap<Queue> queues, SubscriptionTrie subscriptions, long version) {
        Routes with(TextMap<Queue> otherQueues, SubscriptionTrie otherSubscriptions) {
            return new Routes(otherQueues, otherSubscriptions, version + 1);
        }
    }

    /** A queue, keyed by its name. */
    private static final class Queue extends TextMap.Entry {
        private final EndpointIds ids;

        Queue(String name, long endpointId) {
            super(name);
            ids = EndpointIds.of(endpointId);
        }
    }

    /** An endpoint's filters. {@code queueName} is empty for a topic endpoint. */
    private record Endpoint(String queueName, NavigableSet<TopicFilter> filters) {}

    public RoutingTable() {
        this(DEFAULT_MAX_SUBSCRIPTIONS);
    }

    public RoutingTable(int maxSubscriptions) {
        this.maxSubscriptions = maxSubscriptions;
    }

    /**
     * Returns the endpoints that receive a message on this topic, without duplicates. To detect a missing queue, use
     * {@link #addressesMissingQueue}.
     */
    public EndpointIds match(TopicName topic) {
        Routes current = routes;
        EndpointIds cached = cache.get(topic.text(), current.version());
        if (cached != null) {
            return cached;
        }
        EndpointIds ids = match(current, topic);
        cache.put(topic.text(), current.version(), ids);
        return ids;
    }

    private static EndpointIds match(Routes current, TopicName topic) {
        EndpointIds subscribed = current.subscriptions().match(topic);
        if (!topic.isQueueTopic()) {
            return subscribed;
        }
        Queue queue = queue(current, topic);
        if (queue == null) {
            return subscribed;
        }
        return subscribed.isEmpty() ? queue.ids : subscribed.with(queue.ids.get(0));
    }

    private static @Nullable Queue queue(Routes current, TopicName topic) {
        String text = topic.text();
        return current.queues().find(text, TopicName.QUEUE_PREFIX.length(), text.length());
    }

    /** Returns whether the topic addresses a missing queue. A guaranteed message to it is rejected. */
    public boolean addressesMissingQueue(TopicName topic) {
        return topic.isQueueTopic() && queue(routes, topic) == null;
    }

    /** Returns a read-only view of an endpoint's subscriptions, sorted by text; empty if it does not exist. */
    public NavigableSet<TopicFilter> subscriptions(long endpointId) {
        Endpoint endpoint = endpoints.get(endpointId);
        return endpoint == null
                ? Collections.emptyNavigableSet()
                : Collections.unmodifiableNavigableSet(endpoint.filters());
    }

    /** Returns the number of subscriptions on all endpoints, including exceptions. */
    public int subscriptionCount() {
        return routes.subscriptions().size();
    }

    /** Throws {@code SUBSCRIPTION_LIMIT}. Call it before committing a change, because applying never checks. */
    public void requireRoomFor(int moreSubscriptions) {
        long total = (long) subscriptionCount() + moreSubscriptions;
        if (total > maxSubscriptions) {
            throw BrokerException.refused(
                    ErrorCode.SUBSCRIPTION_LIMIT,
                    "subscriptions of the VPN",
                    total + " with the " + moreSubscriptions + " to be added",
                    "at most " + maxSubscriptions);
        }
    }

    /** Atomically adds a queue with its subscriptions. */
    public void addQueue(long endpointId, String queueName, Collection<TopicFilter> filters) {
        Queue queue = new Queue(queueName, endpointId);
        add(
                endpointId,
                new Endpoint(queueName, new ConcurrentSkipListSet<>(filters)),
                routes.queues().with(queue));
    }

    /** Atomically adds a topic endpoint with its subscription. */
    public void addTopicEndpoint(long endpointId, Collection<TopicFilter> filters) {
        add(endpointId, new Endpoint("", new ConcurrentSkipListSet<>(filters)), routes.queues());
    }

    private void add(long endpointId, Endpoint endpoint, TextMap<Queue> queues) {
        if (endpoints.putIfAbsent(endpointId, endpoint) != null) {
            return;
        }
        SubscriptionTrie subscriptions = routes.subscriptions();
        for (TopicFilter filter : endpoint.filters()) {
            subscriptions = subscriptions.with(endpointId, filter);
        }
        routes = routes.with(queues, subscriptions);
    }

    /** Atomically removes an endpoint with its subscriptions. */
    public void remove(long endpointId) {
        Endpoint endpoint = endpoints.remove(endpointId);
        if (endpoint == null) {
            return;
        }
        SubscriptionTrie subscriptions = routes.subscriptions();
        for (TopicFilter filter : endpoint.filters()) {
            subscriptions = subscriptions.without(endpointId, filter);
        }
        routes = routes.with(routes.queues().without(endpoint.queueName()), subscriptions);
    }

    /** Adds a subscription to an endpoint, and returns whether it was new. */
    public boolean subscribe(long endpointId, TopicFilter filter) {
        Endpoint endpoint = endpoints.get(endpointId);
        if (endpoint == null || !endpoint.filters().add(filter)) {
            return false;
        }
        routes = routes.with(routes.queues(), routes.subscriptions().with(endpointId, filter));
        return true;
    }

    /** Removes a subscription from an endpoint, and returns whether it existed. */
    public boolean unsubscribe(long endpointId, TopicFilter filter) {
        Endpoint endpoint = endpoints.get(endpointId);
        if (endpoint == null || !endpoint.filters().remove(filter)) {
            return false;
        }
        routes = routes.with(routes.queues(), routes.subscriptions().without(endpointId, filter));
        return true;
    }
}
