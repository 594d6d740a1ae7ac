package io.reprise.broker.web.management.vpn;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.TransactionView;
import io.reprise.broker.model.management.Transactions;
import io.reprise.broker.model.publish.BranchId;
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
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.time.InstantSource;
import java.util.List;

/** Lists a VPN's prepared XA branches, and lets an administrator resolve them. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
public final class TransactionResource extends EngineResource {
    private static final AttributeTable<Observed> ATTRIBUTES = new AttributeTable<Observed>(VpnCall.VPN_NAME)
            .text("xid", seen -> seen.branch().xid().toString())
            .text("state", seen -> seen.branch().state().text())
            .text("node", seen -> seen.branch().node())
            .number("preparedTime", seen -> seen.branch().preparedTimeMillis() / 1_000)
            .number("ageSeconds", seen -> ageSeconds(seen.branch().preparedTimeMillis(), seen.nowMillis()))
            .number("publishedMsgCount", seen -> seen.branch().publishedMsgs())
            .number("consumedMsgCount", seen -> seen.branch().consumedMsgs());

    public static final Columns COLUMNS = ATTRIBUTES.columns();

    private final InstantSource clock;

    private record Observed(TransactionView branch, long nowMillis) {}

    public TransactionResource(InstantSource clock) {

        this.clock = clock;
    }

    @GET
    @Path("monitor/msgVpns/{vpn}/transactions")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response list(@BeanParam VpnCall call) {
        return RowListing.respond(call.semp(), COLUMNS, () -> transactions(call).list(), branch -> row(call, branch));
    }

    @GET
    @Path("monitor/msgVpns/{vpn}/transactions/{xid}")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response read(@BeanParam VpnCall call, @PathParam("xid") String xid) {
        ObjectQuery query = ObjectQuery.read(call.semp(), COLUMNS);
        return query.respond(row(call, transactions(call).get(BranchId.parse(xid))))
                .build();
    }

    @PUT
    @Path("action/msgVpns/{vpn}/transactions/{xid}/{action}")
    @Consumes(MediaType.APPLICATION_JSON)
    @RolesAllowed(Roles.ADMIN)
    public Response act(
            @BeanParam VpnCall call,
            @PathParam("xid") String xid,
            @PathParam("action") String action,
            InputStream json) {
        JsonFields.requireEmptyBody(call.semp().uri(), json);
        BranchId branch = BranchId.parse(xid);
        switch (action) {
            case "commit" -> transactions(call).commit(branch);
            case "rollback" -> transactions(call).rollback(branch);
            case "forget" -> transactions(call).forget(branch);
            default ->
                throw BrokerException.refused(
                        ErrorCode.INVALID_PARAMETER, "action", "'" + action + "'", "commit, rollback, forget");
        }
        return SempResponses.done(call.semp());
    }

    private Transactions transactions(VpnCall call) {
        return broker().administration(call.vpn()).transactions();
    }

    private Row row(VpnCall call, TransactionView branch) {
        String xid = branch.xid().toString();
        return new Row(
                xid,
                ATTRIBUTES.read(new Observed(branch, clock.millis()), call.vpn()),
                call.links(List.of(), "monitor", "transactions", xid));
    }

    private static long ageSeconds(long preparedMillis, long nowMillis) {
        return preparedMillis == 0 ? 0 : Math.max(0, nowMillis - preparedMillis) / 1_000;
    }
}
