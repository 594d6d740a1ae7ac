package io.reprise.broker.ra.mqtt;

import io.reprise.broker.model.message.Message;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A connection's subscriptions, and the path by which each gets a guaranteed message: the session's queue or the live subscription
 * ({@code LiveTap}), which has no queue. Message ids mark where a subscription changed paths, so that each message takes exactly one.
 */
final class Routes {
    private final String origin;
    private final Map<String, Route> byFilter = new LinkedHashMap<>(2);

    /** The queue serves the ids in {@code (afterMsgId, throughMsgId]}. */
    private record Route(Subscription subscription, long afterMsgId, long throughMsgId) {}

    /** The unshared subscriptions that accept a message, and whether one of them gets it from the queue. */
    record Match(List<Subscription> subscriptions, boolean queued) {}

    Routes(String clientId) {
        origin = MessageMapping.origin(clientId);
    }

    /** Adds or replaces a subscription that took effect after the given message id. */
    void put(Subscription subscription, long msgId) {
        Route old = byFilter.getOrDefault(subscription.filter().text(), new Route(subscription, 0, 0));
        long after = subscription.isQueued() && old.throughMsgId() != Long.MAX_VALUE ? msgId : old.afterMsgId();
        byFilter.put(
                subscription.filter().text(),
                new Route(
                        subscription,
                        after,
                        subscription.isQueued() ? Long.MAX_VALUE : Math.min(old.throughMsgId(), msgId)));
    }

    /** Adds a stored subscription, which also receives the messages already in the queue. */
    void restore(Subscription subscription, long msgId) {
        byFilter.put(
                subscription.filter().text(),
                new Route(subscription, 0, subscription.isQueued() ? Long.MAX_VALUE : msgId));
    }

    void remove(String filter) {
        byFilter.remove(filter);
    }

    @Nullable
    Subscription get(String filter) {
        Route route = byFilter.get(filter);
        return route == null ? null : route.subscription();
    }

    /** Returns a modifiable copy of the subscriptions, keyed by filter. */
    Map<String, Subscription> all() {
        Map<String, Subscription> all = new LinkedHashMap<>();
        byFilter.forEach((filter, route) -> all.put(filter, route.subscription()));
        return all;
    }

    boolean accepts(Subscription subscription, Message message) {
        return subscription.accepts(message, origin);
    }

    Match match(Message message, long msgId) {
        List<Subscription> matching = new ArrayList<>(1);
        boolean queued = false;
        for (Route route : byFilter.values()) {
            if (!route.subscription().filter().isShared() && accepts(route.subscription(), message)) {
                matching.add(route.subscription());
                queued |= route.afterMsgId() < msgId && msgId <= route.throughMsgId();
            }
        }
        return new Match(matching, queued);
    }
}
