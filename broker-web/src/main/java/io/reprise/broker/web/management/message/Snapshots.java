package io.reprise.broker.web.management.message;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.LiveMessage;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.management.VpnCall;
import io.reprise.broker.web.request.JsonFields;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.semp.ListQuery;
import io.reprise.broker.web.semp.ObjectQuery;
import io.reprise.broker.web.semp.Row;
import io.reprise.broker.web.semp.SempResponses;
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

/** Lists, reads and deletes snapshots: the last values of a VPN's topics. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
public final class Snapshots extends EngineResource {
    private static final String COLLECTION = "monitor/msgVpns/{vpn}/" + SnapshotListing.SEGMENT;
    private static final String ACTION = "action/msgVpns/{vpn}/" + SnapshotListing.SEGMENT + "/{subject}/delete";

    @GET
    @Path(COLLECTION)
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response list(@BeanParam VpnCall call) {
        return ListQuery.respond(call.semp(), listing(call));
    }

    @GET
    @Path(COLLECTION + "/{subject}")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response read(@BeanParam VpnCall call, @PathParam("subject") String subject) {
        SnapshotListing listing = listing(call);
        ObjectQuery query = ObjectQuery.read(call.semp(), listing.columns());
        Row row = listing.administration()
                .snapshot(TopicName.of(subject).text())
                .map(listing::row)
                .orElseThrow(() -> notFound(call.vpn(), subject));
        return query.respond(listing.loadDetails(row)).build();
    }

    @GET
    @Path(COLLECTION + "/{subject}/payload")
    @Produces(MediaType.WILDCARD)
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response payload(@BeanParam VpnCall call, @PathParam("subject") String subject) {
        return Payloads.respond(
                call,
                "snapshot of subject '" + subject + "'",
                () -> listing(call).vpn().live().snapshot(TopicName.of(subject)).map(LiveMessage::message));
    }

    /** Deletes a snapshot. Copies that were already delivered are not affected. */
    @PUT
    @Path(ACTION)
    @Consumes(MediaType.APPLICATION_JSON)
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR})
    public Response delete(@BeanParam VpnCall call, @PathParam("subject") String subject, InputStream json) {
        JsonFields.requireEmptyBody(call.semp().uri(), json);
        if (!broker().vpn(call.vpn()).live().deleteSnapshot(TopicName.of(subject))) {
            throw notFound(call.vpn(), subject);
        }
        return SempResponses.done(call.semp());
    }

    private SnapshotListing listing(VpnCall call) {
        BrokerSpi broker = broker();
        return new SnapshotListing(
                call, broker.vpn(call.vpn()), broker.administration(call.vpn()), call.maySeePayloads());
    }

    private static BrokerException notFound(String vpn, String subject) {
        return new BrokerException(
                ErrorCode.NOT_FOUND, "snapshot of subject '" + subject + "' of VPN '" + vpn + "' does not exist");
    }
}
