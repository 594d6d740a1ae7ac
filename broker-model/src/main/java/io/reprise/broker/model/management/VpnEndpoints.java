package io.reprise.broker.model.management;

import static io.reprise.broker.model.forwarding.Forwarded.Kind.CHANGE;
import static io.reprise.broker.model.forwarding.Forwarded.Kind.QUERY;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.forwarding.Forwarded;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.List;

/** Adds listing and unsubscribing to the operations on a VPN's durable endpoints. Listing needs an administrator. */
public interface VpnEndpoints extends EndpointAdministration {
    /**
     * The endpoints of a kind whose names come after {@code afterName}, in the order of names.
     *
     * @param afterName exclusive; empty for the first page
     * @param limit 1 and more
     */
    @Forwarded(QUERY)
    List<EndpointView> endpoints(EndpointKind kind, String afterName, int limit);

    /** How many endpoints of a kind there are. */
    @Forwarded(QUERY)
    int endpointCount(EndpointKind kind);

    /** @throws io.reprise.broker.model.error.BrokerException {@code NOT_FOUND} (endpoint or subscription) */
    @Forwarded(CHANGE)
    void removeSubscription(EndpointKind kind, String name, TopicFilter filter);
}
