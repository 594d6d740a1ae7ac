package io.reprise.broker.engine.redelivery;

import static io.reprise.broker.model.logging.ShellWords.quoted;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Broker;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the subscriptions of a queue that its bound beans do not name. They are an administrator's, date from before release 2.0, or belong to a
 * bean that is not running, so they are only reported.
 */
final class LeftoverSubscriptions {
    private static final int MAX_LISTED = 5;

    private LeftoverSubscriptions() {}

    /** @param named the filters that the bound consumers of all nodes name; without any, the queue's are not theirs to judge */
    static Optional<String> describe(String vpn, EndpointConfig queue, Set<TopicFilter> named) {
        if (named.isEmpty() || queue.kind() != EndpointKind.QUEUE) {
            return Optional.empty();
        }
        List<String> leftovers = queue.subscriptions().stream()
                .filter(filter -> !named.contains(filter))
                .map(TopicFilter::text)
                .toList();
        if (leftovers.isEmpty()) {
            return Optional.empty();
        }
        String listed = leftovers.size() > MAX_LISTED ? "the first " + MAX_LISTED : "them";
        return Optional.of((leftovers.size() == 1
                        ? "The queue has the subscription '" + leftovers.get(0)
                                + "', which no running bean names. To remove it"
                        : "The queue has " + leftovers.size() + " subscriptions that no running bean names. To remove "
                                + listed)
                + ", run: "
                + leftovers.stream()
                        .limit(MAX_LISTED)
                        .map(filter -> command(vpn, queue.name(), filter))
                        .collect(Collectors.joining(" && ")));
    }

    private static String command(String vpn, String queue, String filter) {
        return "reprise queue unsubscribe "
                + (vpn.equals(Broker.DEFAULT_VPN) ? "" : "--vpn=" + quoted(vpn) + " ")
                + (queue.startsWith("-") || filter.startsWith("-") ? "-- " : "")
                + quoted(queue) + " " + quoted(filter);
    }
}
