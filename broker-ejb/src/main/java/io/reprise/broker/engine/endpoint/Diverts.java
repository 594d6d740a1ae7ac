package io.reprise.broker.engine.endpoint;

import io.reprise.broker.engine.log.ReplayRoutes;
import io.reprise.broker.engine.match.RoutingTable;
import io.reprise.broker.engine.object.ObjectDirectory;
import io.reprise.broker.engine.object.ObjectLookup;
import io.reprise.broker.engine.selector.Selector;
import io.reprise.broker.model.object.DivertAttributes;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.spi.ArrivedMessage;
import io.reprise.broker.model.topic.TopicName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A VPN's enabled diverts at one moment. A diverted message is stored once and keeps its topic; only the set of its endpoints
 * changes. Immutable.
 */
public final class Diverts {
    /** The longest chain of diverts that a message follows. */
    private static final int MAX_HOPS = 32;

    private final long generation;
    private final Map<TopicName, List<Divert>> bySource = new HashMap<>();

    private record Divert(TopicName target, @Nullable Selector selector, boolean exclusive, long sinceMillis) {
        boolean selects(ArrivedMessage message) {
            return selector == null || selector.matches(message, 1);
        }
    }

    Diverts(ObjectDirectory objects) {
        generation = objects.generation();
        enabled(objects).forEach(this::add);
    }

    /** The diverts of a replay. */
    public Diverts(ReplayRoutes routes) {
        generation = 0;
        routes.diverts().forEach(this::add);
    }

    static Stream<ReplayRoutes.Route> enabled(ObjectLookup objects) {
        return objects.list(ObjectKind.DIVERT, "").stream()
                .filter(divert -> divert.values().get(DivertAttributes.ENABLED))
                .map(divert -> new ReplayRoutes.Route(
                        divert.values().get(DivertAttributes.SOURCE_TOPIC),
                        divert.values().get(DivertAttributes.TARGET_TOPIC),
                        divert.values().get(DivertAttributes.SELECTOR),
                        divert.values().get(DivertAttributes.EXCLUSIVE),
                        divert.createdMillis()));
    }

    private void add(ReplayRoutes.Route route) {
        bySource.computeIfAbsent(TopicName.of(route.source()), none -> new ArrayList<>())
                .add(new Divert(
                        TopicName.of(route.target()),
                        route.selector().isBlank() ? null : Selector.compile(route.selector()),
                        route.exclusive(),
                        route.sinceMillis()));
    }

    long generation() {
        return generation;
    }

    public boolean startAt(TopicName topic) {
        return !bySource.isEmpty() && bySource.containsKey(topic);
    }

    /**
     * Returns the topics whose endpoints receive a message that is sent to {@code topic}. A divert is skipped if it leads back to a
     * topic that the message came through, or to a queue that does not exist, so the result is never empty.
     */
    public Set<TopicName> destinations(TopicName topic, ArrivedMessage message, RoutingTable routing) {
        return destinations(topic, divert -> divert.selects(message), routing);
    }

    /** Returns the {@link #destinations} of a message that matches no divert's selector, all of them, and each one alone. */
    public Set<Set<TopicName>> alternatives(TopicName topic, RoutingTable routing) {
        Set<Set<TopicName>> alternatives = new LinkedHashSet<>();
        alternatives.add(destinations(topic, divert -> divert.selector() == null, routing));
        alternatives.add(destinations(topic, divert -> true, routing));
        bySource.values().stream()
                .flatMap(List::stream)
                .filter(divert -> divert.selector() != null)
                .forEach(only -> alternatives.add(
                        destinations(topic, divert -> divert.selector() == null || divert.equals(only), routing)));
        return alternatives;
    }

    private Set<TopicName> destinations(TopicName topic, Predicate<Divert> selects, RoutingTable routing) {
        return walk(topic, divert -> !routing.addressesMissingQueue(divert.target()) && selects.test(divert));
    }

    /** Like {@link #destinations}, by the diverts that existed at a time. All their targets count as existing. */
    public Set<TopicName> destinationsAt(long timeMillis, TopicName topic, ArrivedMessage message) {
        return walk(topic, divert -> divert.sinceMillis() <= timeMillis && divert.selects(message));
    }

    private Set<TopicName> walk(TopicName topic, Predicate<Divert> selects) {
        Walk walk = new Walk(selects);
        walk.visit(topic);
        return walk.destinations;
    }

    private final class Walk {
        private final Predicate<Divert> selects;
        private final Set<TopicName> visited = new HashSet<>();
        private final Set<TopicName> path = new HashSet<>();
        private final Set<TopicName> destinations = new LinkedHashSet<>();

        Walk(Predicate<Divert> selects) {
            this.selects = selects;
        }

        void visit(TopicName topic) {
            if (!visited.add(topic)) {
                return;
            }
            path.add(topic);
            List<Divert> applicable = bySource.getOrDefault(topic, List.of()).stream()
                    .filter(this::applies)
                    .toList();
            boolean exclusive = applicable.stream().anyMatch(Divert::exclusive);
            if (!exclusive) {
                destinations.add(topic);
            }
            applicable.stream()
                    .filter(divert -> divert.exclusive() == exclusive)
                    .forEach(divert -> visit(divert.target()));
            path.remove(topic);
        }

        private boolean applies(Divert divert) {
            return path.size() <= MAX_HOPS && !path.contains(divert.target()) && selects.test(divert);
        }
    }
}
