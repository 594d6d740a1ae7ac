package io.reprise.broker.web.management.message;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.RouteView;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.management.RowListing;
import io.reprise.broker.web.management.VpnCall;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.semp.AttributeTable;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.ListQuery;
import io.reprise.broker.web.semp.Row;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Answers which endpoints would get a message on a topic, without sending one. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
public final class RouteResource extends EngineResource {

    private static final String TOPIC = "topic";

    private static final AttributeTable<RouteView> ATTRIBUTES = new AttributeTable<RouteView>(VpnCall.VPN_NAME)
            .text("endpointType", RouteResource::endpointType)
            .text("endpointName", RouteView::endpointName)
            .text("outcome", route -> route.outcome().text())
            .text("subscriptionTopic", RouteView::subscription)
            .text("divertedTo", RouteView::divertedTo)
            .text("description", RouteView::description);

    public static final Columns COLUMNS = ATTRIBUTES.columns();

    @GET
    @Path("monitor/msgVpns/{vpn}/routes")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response list(@BeanParam VpnCall call) {
        return ListQuery.respond(call.semp(), Set.of(TOPIC), (parameters, problems) -> {
            String topic = parameters.get(TOPIC);
            if (topic == null) {
                problems.add(ErrorCode.MISSING_PARAMETER, "parameter " + TOPIC + " is missing");
            }
            return new RowListing(
                    COLUMNS,
                    () ->
                            broker()
                                    .administration(call.vpn())
                                    .testRoute(TopicName.of(Objects.requireNonNull(topic)))
                                    .stream()
                                    .map(route -> row(call, route))
                                    .toList());
        });
    }

    private static Row row(VpnCall call, RouteView route) {
        return new Row(
                route.outcome().ordinal() + " " + route.endpointName() + " " + route.kind(),
                ATTRIBUTES.read(route, call.vpn()),
                Map.of("endpointUri", call.link("monitor", endpointType(route) + "s", route.endpointName())));
    }

    private static String endpointType(RouteView route) {
        return route.kind() == EndpointKind.QUEUE ? "queue" : "topicEndpoint";
    }
}
