package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.state.EndpointSummary;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.OverflowPolicy;
import io.reprise.broker.model.management.RouteView;
import io.reprise.broker.model.management.RouteView.Outcome;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Works out where a guaranteed message on a topic would go, with the routing table that real messages use. Any thread. */
public final class RouteTester {

    private final VpnCore core;
    private final TopicName topic;

    /** The topic through which the message reaches each endpoint, by endpoint id. */
    private final Map<Long, TopicName> reached = new HashMap<>();

    /** The endpoints that some messages miss, depending on the selectors of diverts. */
    private final Set<Long> uncertain = new HashSet<>();

    private RouteTester(VpnCore core, TopicName topic) {
        this.core = core;
        this.topic = core.directory().withoutAlias(topic);
    }

    /** Returns the endpoints that get the message, and those that nearly do. Throws {@code NOT_FOUND} for a queue that does not exist. */
    public static List<RouteView> test(VpnCore core, TopicName topic) {
        if (topic.isQueueTopic()) {
            core.endpoint(EndpointKind.QUEUE, topic.queueName());
        }
        return new RouteTester(core, topic).run();
    }

    private List<RouteView> run() {
        List<Set<Long>> alternatives = new ArrayList<>();
        for (Set<TopicName> destinations : core.directory().diverts().alternatives(topic, core.routing())) {
            Set<Long> endpointIds = new HashSet<>();
            for (TopicName destination : destinations) {
                core.routing().match(destination).forEach(endpointId -> {
                    endpointIds.add(endpointId);
                    reached.putIfAbsent(endpointId, destination);
                });
            }
            alternatives.add(endpointIds);
        }
        reached.keySet().stream()
                .filter(endpointId -> !alternatives.stream().allMatch(ids -> ids.contains(endpointId)))
                .forEach(uncertain::add);
        return core.directory().all().stream()
                .flatMap(endpoint -> describe(endpoint).stream())
                .sorted(Comparator.comparing(RouteView::outcome).thenComparing(RouteView::endpointName))
                .toList();
    }

    private Optional<RouteView> describe(EndpointConfig endpoint) {
        TopicName destination = reached.get(endpoint.id());
        return destination == null ? missed(endpoint) : Optional.of(reachedBy(destination, endpoint));
    }

    private RouteView reachedBy(TopicName destination, EndpointConfig endpoint) {
        String refusal = refusal(endpoint);
        String selector = endpoint.settings().selector();
        String condition = (selector.isBlank() ? "" : " if it matches the selector " + selector)
                + (uncertain.contains(endpoint.id()) ? ", depending on a divert's selector" : "");
        String divertedTo = destination.equals(topic) ? "" : destination.text();
        return new RouteView(
                endpoint.kind(),
                endpoint.name(),
                !refusal.isEmpty() ? Outcome.REFUSES : condition.isEmpty() ? Outcome.RECEIVES : Outcome.CONDITIONAL,
                filter(endpoint, filter -> !filter.isException() && filter.matches(destination))
                        .map(TopicFilter::text)
                        .orElse(""),
                divertedTo,
                !refusal.isEmpty()
                        ? "Refuses the message: " + refusal
                        : "Receives the message"
                                + (divertedTo.isEmpty() ? "" : " through a divert to '" + divertedTo + "'")
                                + condition);
    }

    private String refusal(EndpointConfig endpoint) {
        EndpointSettings settings = endpoint.settings();
        EndpointDispatch dispatch = core.dispatch().endpoint(endpoint.id());
        if (!settings.ingressEnabled()) {
            return "ingress is disabled";
        }
        if (dispatch == null
                || settings.isLastValueQueue()
                || settings.overflowPolicy() == OverflowPolicy.DISCARD_OLD) {
            return "";
        }
        // The size of the next message is unknown, so the average of those that wait stands in for it.
        EndpointSummary stored = dispatch.storedSummary();
        long typicalBytes = stored.usedBytes() / Math.max(1, stored.messages());
        boolean isFull = stored.usedBytes() + typicalBytes > settings.maxSpoolBytes();
        return isFull && !stored.replay().state().holdsBack()
                ? "it has no room for a message of its average size"
                : Objects.requireNonNullElse(core.room().check(endpoint.id(), typicalBytes, 0, 0), "");
    }

    private Optional<RouteView> missed(EndpointConfig endpoint) {
        Optional<TopicFilter> inclusion = endpoint.routingFilters().stream()
                .filter(filter -> !filter.isException() && filter.matches(topic))
                .findFirst();
        if (inclusion.isPresent()) {
            return Optional.of(filter(endpoint, filter -> filter.isException() && filter.matches(topic))
                    .map(exception -> view(endpoint, Outcome.EXCLUDED, exception, "An exception excludes the topic"))
                    .orElse(view(
                            endpoint,
                            Outcome.EXCLUDED,
                            inclusion.get(),
                            "An exclusive divert takes the message elsewhere")));
        }
        return filter(endpoint, this::isNearMiss)
                .map(filter -> view(
                        endpoint, Outcome.NEAR_MISS, filter, filter.warning().orElseThrow()));
    }

    private boolean isNearMiss(TopicFilter filter) {
        return filter.stripped()
                .filter(intended -> !intended.isException() && intended.matches(topic))
                .isPresent();
    }

    private static Optional<TopicFilter> filter(EndpointConfig endpoint, Predicate<TopicFilter> condition) {
        return endpoint.subscriptions().stream().filter(condition).findFirst();
    }

    private static RouteView view(EndpointConfig endpoint, Outcome outcome, TopicFilter filter, String description) {
        return new RouteView(endpoint.kind(), endpoint.name(), outcome, filter.text(), "", description);
    }
}
