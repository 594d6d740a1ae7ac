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
     * Returns a page of the endpoints of one kind, sorted by name.
     *
     * @param afterName the exclusive lower bound; empty for the first page
     * @param limit at least 1
     */
    @Forwarded(QUERY)
    List<EndpointView> endpoints(EndpointKind kind, String afterName, int limit);

    /** Returns the number of endpoints of one kind. */
    @Forwarded(QUERY)
    int endpointCount(EndpointKind kind);

    /** @throws io.reprise.broker.model.error.BrokerException {@code NOT_FOUND} (endpoint or subscription) */
    @Forwarded(CHANGE)
    void removeSubscription(EndpointKind kind, String name, TopicFilter filter);
}
