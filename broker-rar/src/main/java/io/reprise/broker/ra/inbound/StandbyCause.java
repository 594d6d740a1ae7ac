package io.reprise.broker.ra.inbound;

import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.management.EndpointAdministration;
import io.reprise.broker.model.management.EndpointView;

/** Explains, from an endpoint's current settings, why one of its consumers is not active. */
record StandbyCause(EndpointAdministration endpoints, EndpointKind kind, String name) {
    static final String UNKNOWN = "the broker has not made it an active consumer";

    String describe() {
        try {
            return endpoints
                    .endpoint(kind, name)
                    .map(EndpointView::settings)
                    .map(StandbyCause::describe)
                    .orElse(UNKNOWN);
        } catch (BrokerException unavailable) {
            return UNKNOWN;
        }
    }

    private static String describe(EndpointSettings endpoint) {
        if (!endpoint.egressEnabled()) {
            return "delivery from the endpoint is stopped (set egressEnabled=true to resume it)";
        }
        if (endpoint.accessType() == AccessType.EXCLUSIVE) {
            return "another consumer is active on the exclusive endpoint (set accessType=non-exclusive to share it)";
        }
        return endpoint.partitionCount() > 0 ? "other consumers have all partitions of the queue" : UNKNOWN;
    }
}
