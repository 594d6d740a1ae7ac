package io.reprise.broker.web.management.endpoint;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.management.VpnEndpoints;
import io.reprise.broker.model.spi.RedeliverySpi;
import io.reprise.broker.model.spi.RoutingSpi;
import io.reprise.broker.web.management.VpnCall;
import jakarta.ws.rs.PathParam;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The path and headers of a request for endpoints. JAX-RS creates one per request. */
public final class EndpointCall extends VpnCall {
    @PathParam("collection")
    private String collectionSegment = "";

    @PathParam("name")
    private String name = "";

    public EndpointCollection collection() {
        return EndpointCollection.ofSegment(collectionSegment);
    }

    public EndpointKind kind() {
        return collection().kind();
    }

    public String name() {
        return name;
    }

    public String description() {
        return kind().text() + " '" + name + "' of VPN '" + vpn() + "'";
    }

    /** Returns the endpoint, or throws NOT_FOUND. */
    public EndpointView requireEndpoint(VpnEndpoints endpoints) {
        return endpoints.endpoint(kind(), name).orElseThrow(this::notFound);
    }

    BrokerException notFound() {
        return new BrokerException(ErrorCode.NOT_FOUND, description() + " does not exist");
    }

    public Map<String, String> links(String api, String objectName) {
        List<String> childCollections = new ArrayList<>(List.of("subscriptions"));
        if (api.equals("monitor")) {
            childCollections.addAll(List.of("msgs", "txFlows", "settings", "recentTraffic", "replayStatus"));
            if (kind() == EndpointKind.QUEUE) {
                childCollections.add("deadLetterLines");
            }
        }
        return links(childCollections, api, collection().segment(), objectName);
    }

    /** Returns the messages of the endpoint, or throws NOT_FOUND. */
    public EndpointMessages messages(RoutingSpi routing, RedeliverySpi redelivery) {
        requireEndpoint(routing.endpoints(managementCaller()));
        return redelivery.messages(managementCaller(), kind(), name);
    }
}
