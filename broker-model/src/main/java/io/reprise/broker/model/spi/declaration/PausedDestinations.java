package io.reprise.broker.model.spi.declaration;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.Collection;
import java.util.Set;

/** The queues and topics that are paused in one application server, by their names in the VPN. */
public record PausedDestinations(Set<String> queues, Set<String> topics) {
    public static final PausedDestinations NONE = new PausedDestinations(Set.of(), Set.of());

    /** Whether an endpoint is one of the queues, or a subscription on one of the topics. */
    public boolean covers(EndpointKind kind, String name, Collection<TopicFilter> subscriptions) {
        return kind == EndpointKind.QUEUE
                ? queues.contains(name)
                : subscriptions.stream().map(TopicFilter::text).anyMatch(topics::contains);
    }
}
