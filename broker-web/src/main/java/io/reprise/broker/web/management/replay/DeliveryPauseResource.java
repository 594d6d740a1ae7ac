package io.reprise.broker.web.management.replay;

import io.reprise.broker.model.replay.DeliveryPause;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.RestorePoints;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.management.RowListing;
import io.reprise.broker.web.management.VpnCall;
import io.reprise.broker.web.request.JsonFields;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.semp.AttributeTable;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.ObjectQuery;
import io.reprise.broker.web.semp.Row;
import io.reprise.broker.web.semp.SempResponses;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Begins, shows and ends the pauses of delivery that tie a restore point to a backup. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
public final class DeliveryPauseResource extends EngineResource {
    static final String ID = "deliveryPauseId";

    private static final String COLLECTION = "action/msgVpns/{vpn}/deliveryPauses";
    private static final String TIMEOUT = "timeout";
    private static final long DEFAULT_TIMEOUT_SECONDS = 60;

    private static final AttributeTable<DeliveryPause> ATTRIBUTES = EndpointNameFields.addTo(
            new AttributeTable<DeliveryPause>(VpnCall.VPN_NAME)
                    .text(ID, DeliveryPause::id)
                    .text("state", pause -> pause.drained() ? "paused" : "draining")
                    .number("openMsgCount", DeliveryPause::openMsgs)
                    .text("waitingFor", DeliveryPause::waitingFor)
                    .number("remainingTime", pause -> pause.remaining().toSeconds()),
            DeliveryPause::endpoints);

    public static final Columns COLUMNS = ATTRIBUTES.columns();

    @POST
    @Path(COLLECTION)
    @Consumes(MediaType.APPLICATION_JSON)
    @RolesAllowed(Roles.ADMIN)
    public Response pause(@BeanParam VpnCall call, InputStream json) {
        JsonFields fields = JsonFields.ofBody(
                call.semp().uri(),
                json,
                Set.of(TIMEOUT, EndpointNameFields.QUEUES, EndpointNameFields.TOPIC_ENDPOINTS));
        EndpointNames endpoints = EndpointNameFields.read(fields);
        long seconds = fields.quantity(TIMEOUT, "s", 1, DeliveryPause.MAX_LIMIT.toSeconds())
                .orElse(DEFAULT_TIMEOUT_SECONDS);
        fields.problems().throwIfAny();
        return respond(call, points -> points.pause(endpoints, Duration.ofSeconds(seconds)));
    }

    @GET
    @Path(COLLECTION)
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response list(@BeanParam VpnCall call) {
        return RowListing.respond(call.semp(), COLUMNS, () -> points(call).pauses(), pause -> row(call, pause));
    }

    @GET
    @Path(COLLECTION + "/{id}")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response read(@BeanParam VpnCall call, @PathParam("id") String id) {
        return respond(call, points -> points.pauseStatus(id));
    }

    @DELETE
    @Path(COLLECTION + "/{id}")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR})
    public Response resume(@BeanParam VpnCall call, @PathParam("id") String id) {
        JsonFields.requireEmptyBody(call.semp().uri(), InputStream.nullInputStream());
        points(call).resume(id);
        return SempResponses.done(call.semp());
    }

    private Response respond(VpnCall call, Function<RestorePoints, DeliveryPause> operation) {
        return ObjectQuery.read(call.semp(), COLUMNS)
                .respond(row(call, operation.apply(points(call))))
                .build();
    }

    private RestorePoints points(VpnCall call) {
        return replay.restorePoints(call.managementCaller());
    }

    private static Row row(VpnCall call, DeliveryPause pause) {
        return new Row(
                pause.id(),
                ATTRIBUTES.read(pause, call.vpn()),
                call.links(List.of(), "action", "deliveryPauses", pause.id()));
    }
}
