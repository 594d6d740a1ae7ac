package io.reprise.broker.engine.endpoint;

import io.reprise.broker.engine.log.ReplayRoutes;
import io.reprise.broker.engine.match.RoutingTable;
import io.reprise.broker.engine.object.ObjectLookup;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the part of a VPN's configuration that decides which logged messages a replay selects [LOG.md L23].
 *
 * @param aliases further names of queues, each with the queue's own name
 * @param queueExists tests a queue's name
 */
public record RouteFinder(ObjectLookup objects, Map<String, String> aliases, Predicate<String> queueExists) {

    /** Finds the routes of the committed configuration. Use it on the committer thread, where that cannot change. */
    public static RouteFinder of(EndpointDirectory directory, RoutingTable routing) {
        return new RouteFinder(
                directory.objects(),
                directory.declarations().aliases(),
                name -> !routing.addressesMissingQueue(TopicName.queueTopic(name)));
    }

    /** @param filters the subscriptions that the replay uses */
    public ReplayRoutes routesTo(EndpointConfig endpoint, List<TopicFilter> filters) {
        // An alias acts like an exclusive divert, and takes effect before any other.
        List<ReplayRoutes.Route> all = Stream.concat(
                        aliases.keySet().stream().filter(this::isAlias).map(this::routeOfAlias),
                        Diverts.enabled(objects).filter(divert -> !namesQueue(divert.source(), this::isAlias)))
                .filter(route -> !namesQueue(route.target(), queueExists.negate()))
                .toList();
        Set<String> leading = topicsLeadingTo(filters, all);
        return new ReplayRoutes(
                endpoint.settings().selector(),
                all.stream()
                        .filter(route -> leading.contains(route.exclusive() ? route.source() : route.target()))
                        .toList());
    }

    /** Returns the routes of a replay that does not store them. It follows no aliases, because those are unknown after a restart. */
    public ReplayRoutes unstoredRoutesTo(EndpointConfig endpoint, List<TopicFilter> filters) {
        return new RouteFinder(objects, Map.of(), queueExists)
                .routesTo(endpoint, filters)
                .forAllAges();
    }

    private boolean isAlias(String name) {
        return aliases.containsKey(name) && !queueExists.test(name);
    }

    private ReplayRoutes.Route routeOfAlias(String alias) {
        return new ReplayRoutes.Route(
                TopicName.QUEUE_PREFIX + alias, TopicName.QUEUE_PREFIX + aliases.get(alias), "", true, 0);
    }

    private static boolean namesQueue(String topic, Predicate<String> condition) {
        TopicName name = TopicName.of(topic);
        return name.isQueueTopic() && condition.test(name.queueName());
    }

    /** Returns the routes' topics that match the filters, or from which a chain of routes reaches one that does. */
    private static Set<String> topicsLeadingTo(List<TopicFilter> filters, List<ReplayRoutes.Route> routes) {
        if (routes.isEmpty()) {
            return Set.of();
        }
        RoutingTable subscribed = new RoutingTable();
        subscribed.addTopicEndpoint(1, filters);
        Map<String, List<ReplayRoutes.Route>> byTarget =
                routes.stream().collect(Collectors.groupingBy(ReplayRoutes.Route::target));
        Deque<String> open = routes.stream()
                .flatMap(route -> Stream.of(route.source(), route.target()))
                .filter(topic -> !subscribed.match(TopicName.of(topic)).isEmpty())
                .collect(Collectors.toCollection(ArrayDeque::new));
        Set<String> found = new HashSet<>();
        while (!open.isEmpty()) {
            String topic = open.remove();
            if (found.add(topic)) {
                byTarget.getOrDefault(topic, List.of()).forEach(route -> open.add(route.source()));
            }
        }
        return found;
    }
}
