package io.reprise.broker.web.management.client;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.management.RowListing;
import io.reprise.broker.web.management.VpnCall;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.semp.AttributeTable;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.Row;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Map;
import java.util.function.Supplier;

/** Rejected messages by reason: of a VPN since the broker started, and of a client since it was first seen. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
public final class RejectionResource extends EngineResource {
    static final String REJECTED = "rejectedMsgs";

    private static final AttributeTable<Map.Entry<ErrorCode, Long>> ATTRIBUTES = new AttributeTable<
                    Map.Entry<ErrorCode, Long>>(VpnCall.VPN_NAME)
            .text("reason", count -> count.getKey().slug())
            .number(REJECTED, Map.Entry::getValue);

    public static final Columns COLUMNS = ATTRIBUTES.columns();

    @GET
    @Path("monitor/msgVpns/{vpn}/rejections")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response ofVpn(@BeanParam VpnCall call) {
        return list(call, () -> broker().administration(call.vpn()).rejections(), call.link("monitor", "rejections"));
    }

    @GET
    @Path("monitor/msgVpns/{vpn}/clients/{client}/rejections")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response ofClient(@BeanParam VpnCall call, @PathParam("client") String client) {
        return list(
                call,
                () -> broker().administration(call.vpn()).client(client).rejections(),
                call.link("monitor", "clients", client, "rejections"));
    }

    private static Response list(VpnCall call, Supplier<Map<ErrorCode, Long>> rejections, String link) {
        return RowListing.respond(
                call.semp(), COLUMNS, () -> rejections.get().entrySet(), entry -> row(call, entry, link));
    }

    private static Row row(VpnCall call, Map.Entry<ErrorCode, Long> count, String link) {
        return new Row(count.getKey().slug(), ATTRIBUTES.read(count, call.vpn()), Map.of("uri", link));
    }
}
