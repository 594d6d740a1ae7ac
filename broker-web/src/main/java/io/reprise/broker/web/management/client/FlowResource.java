package io.reprise.broker.web.management.client;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.FlowView;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.management.RowListing;
import io.reprise.broker.web.management.VpnCall;
import io.reprise.broker.web.management.endpoint.EndpointCall;
import io.reprise.broker.web.management.endpoint.EndpointCollection;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.semp.AttributeTable;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.ObjectQuery;
import io.reprise.broker.web.semp.Row;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The flows (bound consumers) of an endpoint, which SEMP calls {@code txFlows}. Times are Unix seconds. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
public final class FlowResource extends EngineResource {
    private static final String SEGMENT = "txFlows";
    private static final String COLLECTION =
            "monitor/msgVpns/{vpn}/{collection:queues|topicEndpoints}/{name}/" + SEGMENT;
    private static final Function<EndpointCollection, AttributeTable<FlowView>> ATTRIBUTES =
            EndpointCollection.precomputed(FlowResource::attributes);

    @GET
    @Path(COLLECTION)
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response list(@BeanParam EndpointCall call) {
        return RowListing.respond(call.semp(), columns(call.collection()), () -> flows(call), flow -> row(call, flow));
    }

    @GET
    @Path(COLLECTION + "/{flow}")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response read(@BeanParam EndpointCall call, @PathParam("flow") String flowId) {
        ObjectQuery query = ObjectQuery.read(call.semp(), columns(call.collection()));
        FlowView found = flows(call).stream()
                .filter(flow -> Long.toString(flow.id()).equals(flowId))
                .findFirst()
                .orElseThrow(() -> new BrokerException(
                        ErrorCode.NOT_FOUND, "flow '" + flowId + "' of " + call.description() + " does not exist"));
        return query.respond(row(call, found)).build();
    }

    private List<FlowView> flows(EndpointCall call) {
        return broker().administration(call.vpn()).flows(call.kind(), call.name());
    }

    private static AttributeTable<FlowView> attributes(EndpointCollection collection) {
        return new AttributeTable<FlowView>(VpnCall.VPN_NAME, collection.nameAttribute())
                .number("flowId", FlowView::id)
                .text(ClientResource.CLIENT_NAME, FlowView::clientName)
                .text(ClientResource.CLIENT_USERNAME, FlowView::clientUsername)
                .text("activityState", flow -> flow.active() ? "active-consumer" : "inactive")
                .time("bindTime", FlowView::bound)
                .text("selector", FlowView::selector)
                .number("sessionCount", FlowView::sessions)
                .number("windowSize", FlowView::prefetch)
                .number("usedWindowSize", FlowView::bufferedMsgCount)
                .number("unackedMsgCount", FlowView::unackedMsgCount)
                .number("maxUnackedMsgCount", FlowView::maxUnacked)
                .number("presentedMsgCount", FlowView::presentedMsgs)
                .number("redeliveredMsgCount", FlowView::redeliveredMsgs)
                .number("ackedMsgCount", FlowView::acknowledgedMsgs);
    }

    public static Columns columns(EndpointCollection collection) {
        return ATTRIBUTES.apply(collection).columns();
    }

    private static Row row(EndpointCall call, FlowView flow) {
        Map<String, Object> attributes = ATTRIBUTES.apply(call.collection()).read(flow, call.vpn(), call.name());
        String id = Long.toString(flow.id());

        String uri = call.semp()
                .link("monitor", "msgVpns", call.vpn(), call.collection().segment(), call.name(), SEGMENT, id);
        return new Row(zeroPadded(flow.id()), attributes, Map.of("uri", uri));
    }

    /** Pads a number with zeros, so that text order equals numeric order. */
    private static String zeroPadded(long number) {
        String digits = Long.toString(number);
        return "0".repeat(19 - digits.length()) + digits;
    }
}
