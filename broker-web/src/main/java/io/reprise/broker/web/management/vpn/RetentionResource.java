package io.reprise.broker.web.management.vpn;

import io.reprise.broker.model.spi.management.Retention;
import io.reprise.broker.web.broker.EngineResource;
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
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Locale;

/** A VPN's oldest message, and the reach of its replay log. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
public final class RetentionResource extends EngineResource {

    private static final AttributeTable<Retention> ATTRIBUTES = new AttributeTable<Retention>(VpnCall.VPN_NAME)
            .number("oldestMsgId", retention -> retention.oldest().msgId())
            .number("oldestSpooledTime", retention -> retention.oldest().spooledMillis() / 1_000)
            .number("oldestMsgAge", retention -> retention.oldest().ageSeconds())
            .text("keptBy", retention -> retention.oldest().keeper().word())
            .text("keptByName", retention -> retention.oldest().keeperName())
            .number("replayLogReach", retention -> retention.log().presentSeconds())
            .number("replayLogProjectedReach", retention -> retention.log().projectedSeconds())
            .text(
                    "replayLogLimitedBy",
                    retention -> retention.log().limit().name().toLowerCase(Locale.ROOT));

    public static final Columns COLUMNS = ATTRIBUTES.columns();

    @GET
    @Path("monitor/msgVpns/{vpn}/retention")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response read(@BeanParam VpnCall call) {
        ObjectQuery query = ObjectQuery.read(call.semp(), COLUMNS);
        Retention retention = broker().administration(call.vpn()).retention();
        return query.respond(new Row(
                        call.vpn(),
                        ATTRIBUTES.read(retention, call.vpn()),
                        call.links(List.of(), "monitor", "retention")))
                .build();
    }
}
