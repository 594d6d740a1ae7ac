package io.reprise.broker.web.management.vpn;

import io.reprise.broker.model.management.Statistic;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.management.VpnCall;
import io.reprise.broker.web.management.endpoint.EndpointCall;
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

/** Resets the counters that {@link Statistic} marks as resettable. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public final class ClearStats extends EngineResource {

    @PUT
    @Path("action/msgVpns/{vpn}/clearStats")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR})
    public Response ofVpn(@BeanParam VpnCall call, InputStream json) {
        JsonFields.requireEmptyBody(call.semp().uri(), json);
        broker().administration(call.vpn()).traffic().clearVpn();
        return SempResponses.done(call.semp());
    }

    @PUT
    @Path("action/msgVpns/{vpn}/{collection:queues|topicEndpoints}/{name}/clearStats")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR})
    public Response ofEndpoint(@BeanParam EndpointCall call, InputStream json) {
        JsonFields.requireEmptyBody(call.semp().uri(), json);
        broker().administration(call.vpn()).traffic().clearEndpoint(call.kind(), call.name());
        return SempResponses.done(call.semp());
    }
}
