package io.reprise.broker.web.management.client;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.management.ActivationView;
import io.reprise.broker.model.spi.management.Activations;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.management.RowListing;
import io.reprise.broker.web.management.VpnCall;
import io.reprise.broker.web.request.JsonFields;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.semp.AttributeTable;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.ListQuery;
import io.reprise.broker.web.semp.ObjectQuery;
import io.reprise.broker.web.semp.Row;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.util.List;
import java.util.Map;

/** Lists, pauses and resumes the activations of message-driven beans on this server. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public final class ActivationResource extends EngineResource {
    private static final AttributeTable<ActivationView> ATTRIBUTES = new AttributeTable<ActivationView>(
                    VpnCall.VPN_NAME)
            .text("activationName", ActivationView::name)
            .text("endpointType", view -> view.kind().text())
            .text("endpointName", ActivationView::endpointName)
            .text("state", view -> view.state().name())
            .text("reason", ActivationView::reason)
            .time("since", ActivationView::since)
            .number("maxSessions", ActivationView::maxSessions)
            .number("openSessions", ActivationView::openSessions)
            .number("deliveredMsgs", ActivationView::deliveredMsgs)
            .number("failedMsgs", ActivationView::failedMsgs);

    private static final String COLLECTION = "monitor/msgVpns/{vpn}/activations";
    private static final String ACTION = "action/msgVpns/{vpn}/activations/{name}/{action}";
    public static final Columns COLUMNS = ATTRIBUTES.columns();

    @GET
    @Path(COLLECTION)
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response list(@BeanParam VpnCall call) {
        List<Row> rows = activations(call.vpn()).list().stream()
                .filter(activation -> activation.vpnName().equals(call.vpn()))
                .map(activation -> row(call, activation))
                .toList();
        return ListQuery.respond(call.semp(), new RowListing(COLUMNS, rows));
    }

    @GET
    @Path(COLLECTION + "/{name}")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response read(@BeanParam VpnCall call, @PathParam("name") String name) {
        ObjectQuery query = ObjectQuery.read(call.semp(), COLUMNS);
        return query.respond(row(call, requireActivation(activations(call.vpn()), call.vpn(), name)))
                .build();
    }

    /** Pauses or resumes an activation, and returns its new state. */
    @PUT
    @Path(ACTION)
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR})
    public Response act(
            @BeanParam VpnCall call,
            @PathParam("name") String name,
            @PathParam("action") String action,
            InputStream json) {
        JsonFields.requireEmptyBody(call.semp().uri(), json);
        Activations activations = activations(call.vpn());
        requireActivation(activations, call.vpn(), name);
        ActivationView updated = switch (action) {
            case "pause" -> activations.pause(name);
            case "resume" -> activations.resume(name);
            default ->
                throw BrokerException.refused(
                        ErrorCode.INVALID_PARAMETER, "action '" + action + "'", "unknown", "pause, resume");
        };
        return ObjectQuery.read(call.semp(), COLUMNS)
                .respond(row(call, updated))
                .build();
    }

    private Activations activations(String vpn) {
        BrokerSpi broker = broker();
        broker.vpn(vpn);
        return broker.shared(Activations.class, Activations::new);
    }

    /** Another team's bean looks like a missing one. */
    private static ActivationView requireActivation(Activations activations, String vpn, String name) {
        return activations
                .find(name)
                .filter(view -> view.vpnName().equals(vpn))
                .orElseThrow(() -> new BrokerException(
                        ErrorCode.NOT_FOUND, "activation '" + name + "' does not exist in VPN '" + vpn + "'"));
    }

    private static Row row(VpnCall call, ActivationView view) {
        Map<String, Object> attributes = ATTRIBUTES.read(view, view.vpnName());
        String link = call.link("monitor", "activations", view.name());
        return new Row(view.name(), attributes, Map.of("uri", link));
    }
}
