package io.reprise.broker.web.management.vpn;

import io.reprise.broker.model.spi.UpgradeSpi;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.request.JsonFields;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.semp.SempCall;
import io.reprise.broker.web.semp.SempResponses;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Request;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.io.InputStream;
import java.util.LinkedHashMap;
import java.util.Map;

/** Finalizes an upgrade (docs/upgrading.md). */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public final class UpgradeResource extends EngineResource {

    @PUT
    @Path("action/finalizeUpgrade")
    @RolesAllowed(Roles.ADMIN)
    public Response finalizeUpgrade(@Context UriInfo uri, @Context Request request, InputStream json) {
        SempCall call = new SempCall(request.getMethod(), uri);
        JsonFields.requireEmptyBody(call.uri(), json);
        UpgradeSpi upgrade = UpgradeSpi.of(broker());
        Map<String, Object> levels = new LinkedHashMap<>();
        levels.put("previousFormatLevel", upgrade.finalizeUpgrade().number());
        levels.put("formatLevel", upgrade.level().number());
        return SempResponses.done(call, levels);
    }
}
