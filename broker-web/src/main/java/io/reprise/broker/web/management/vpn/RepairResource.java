package io.reprise.broker.web.management.vpn;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.LogDamage;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.management.VpnCall;
import io.reprise.broker.web.request.JsonFields;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.semp.SempResponses;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Repairs the log of a VPN that cannot start, or the index of one that is served. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public final class RepairResource extends EngineResource {
    private static final String DRY_RUN = "dryRun";
    private static final String ACCEPT_LOSS = "acceptLoss";

    @PUT
    @Path("action/msgVpns/{vpn}/repairLog")
    @RolesAllowed(Roles.ADMIN)
    public Response repair(@BeanParam VpnCall call, InputStream json) {
        JsonFields fields = JsonFields.ofBody(call.semp().uri(), json, Set.of(DRY_RUN, ACCEPT_LOSS));
        boolean dryRun = fields.flag(DRY_RUN).orElse(false);
        boolean accepted = fields.flag(ACCEPT_LOSS).orElse(false);
        fields.problems().throwIfAny();
        if (!dryRun && !accepted) {
            throw new BrokerException(
                    ErrorCode.MISSING_PARAMETER,
                    "Set dryRun to true to see what is lost, or acceptLoss to true to repair");
        }
        LogDamage damage = broker().administration(call.vpn()).repairLog(dryRun);
        Map<String, Object> result = new LinkedHashMap<>();
        result.put(DRY_RUN, dryRun);
        result.put("lostMsgCount", damage.lostMsgs());
        result.put(
                "entries", damage.entries().stream().map(RepairResource::entry).toList());
        result.put("removedMsgCounts", damage.removedMsgs());
        result.put("failedReplays", damage.failedReplays());
        result.put("indexDamage", damage.indexDamage());
        return SempResponses.done(call.semp(), result);
    }

    private static Map<String, Object> entry(LogDamage.Entry entry) {
        return new TreeMap<>(Map.of(
                "commitNo",
                entry.commitNo(),
                "firstMsgId",
                entry.firstMsgId(),
                "lastMsgId",
                entry.lastMsgId(),
                "time",
                entry.timeMillis() / 1_000));
    }
}
