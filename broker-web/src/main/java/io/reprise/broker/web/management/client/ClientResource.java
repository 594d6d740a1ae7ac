package io.reprise.broker.web.management.client;

import io.reprise.broker.model.management.ClientView;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.management.RowListing;
import io.reprise.broker.web.management.VpnCall;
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

/** The clients of a VPN on this server, and their statistics. Times are Unix seconds. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
public final class ClientResource extends EngineResource {
    static final String CLIENT_NAME = "clientName";
    static final String CLIENT_USERNAME = "clientUsername";

    private static final AttributeTable<ClientView> ATTRIBUTES = new AttributeTable<ClientView>(VpnCall.VPN_NAME)
            .text(CLIENT_NAME, ClientView::name)
            .text(CLIENT_USERNAME, ClientView::username)
            .time("firstSeenTime", ClientView::firstSeen)
            .time("lastActiveTime", ClientView::lastActive)
            .number("bindCount", ClientView::flows)
            .number("subscriptionCount", ClientView::subscriptions)
            .number("publishedMsgs", ClientView::publishedMsgs)
            .number("duplicateMsgs", ClientView::duplicateMsgs)
            .number(RejectionResource.REJECTED, ClientView::rejectedMsgs)
            .number("directMsgs", ClientView::directMsgs)
            .number("promotedMsgs", ClientView::promotedMsgs)
            .number("promotionDiscards", ClientView::promotionDiscards)
            .number("presentedMsgs", ClientView::presentedMsgs)
            .number("redeliveredMsgs", ClientView::redeliveredMsgs)
            .number("acknowledgedMsgs", ClientView::acknowledgedMsgs)
            .number("liveMsgs", ClientView::liveMsgs)
            .number("demotedMsgs", ClientView::demotedMsgs)
            .number("directDiscards", ClientView::directDiscards);

    private static final String COLLECTION = "monitor/msgVpns/{vpn}/clients";
    public static final Columns COLUMNS = ATTRIBUTES.columns();

    @GET
    @Path(COLLECTION)
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response list(@BeanParam VpnCall call) {
        return RowListing.respond(
                call.semp(), COLUMNS, () -> administration(call).clients(), client -> row(call, client));
    }

    @GET
    @Path(COLLECTION + "/{client}")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response read(@BeanParam VpnCall call, @PathParam("client") String client) {
        ObjectQuery query = ObjectQuery.read(call.semp(), COLUMNS);
        return query.respond(row(call, administration(call).client(client))).build();
    }

    private AdministrationSpi administration(VpnCall call) {
        return broker().administration(call.vpn());
    }

    private static Row row(VpnCall call, ClientView client) {
        Map<String, Object> attributes = ATTRIBUTES.read(client, call.vpn());
        return new Row(
                client.name(), attributes, call.links(List.of("rejections"), "monitor", "clients", client.name()));
    }
}
