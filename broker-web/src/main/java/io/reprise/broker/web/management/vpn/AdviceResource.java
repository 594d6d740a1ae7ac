package io.reprise.broker.web.management.vpn;

import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.management.Checklist;
import io.reprise.broker.model.spi.management.Checklist.Advice;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.management.RowListing;
import io.reprise.broker.web.management.VpnCall;
import io.reprise.broker.web.security.RequestRoles;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.semp.AttributeTable;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.Row;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;

/** Where this server and a VPN depart from the production checklist (docs/production.md). */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
public final class AdviceResource extends EngineResource {
    private static final AttributeTable<Advice> ATTRIBUTES = new AttributeTable<Advice>(VpnCall.VPN_NAME)
            .text("adviceName", advice -> advice.code().slug())
            .text("subject", Advice::subject)
            .text("detail", Advice::detail)
            .text("whatToDo", advice -> advice.code().whatToDo())
            .text("manualPage", advice -> "docs/" + advice.code().page());

    public static final Columns COLUMNS = ATTRIBUTES.columns();

    @GET
    @Path("monitor/msgVpns/{vpn}/advice")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response list(@BeanParam VpnCall call) {
        BrokerSpi broker = broker();
        broker.vpn(call.vpn());
        Checklist checklist = Checklist.of(broker);
        return RowListing.respond(
                call.semp(),
                COLUMNS,
                () -> List.copyOf(
                        RequestRoles.monitorsServer() ? checklist.run(call.vpn()) : checklist.runForVpn(call.vpn())),
                advice -> row(call, advice));
    }

    private static Row row(VpnCall call, Advice advice) {
        return new Row(
                String.join(" ", advice.code().slug(), advice.subject(), advice.detail()),
                ATTRIBUTES.read(advice, call.vpn()),
                call.links(List.of(), "monitor", "advice"));
    }
}
