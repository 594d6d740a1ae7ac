package io.reprise.broker.web.management.endpoint;

import io.reprise.broker.model.spi.management.TrafficSample;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.management.VpnCall;
import io.reprise.broker.web.request.Problems;
import io.reprise.broker.web.request.QueryParameters;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.semp.SempResponses;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** The last hour of a VPN's or endpoint's traffic, as one array per series. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
public final class RecentTrafficResource extends EngineResource {
    @GET
    @Path("monitor/msgVpns/{vpn}/recentTraffic")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response ofVpn(@BeanParam VpnCall call) {
        return respond(call, broker().administration(call.vpn()).recentTraffic());
    }

    @GET
    @Path("monitor/msgVpns/{vpn}/{collection:queues|topicEndpoints}/{name}/recentTraffic")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response ofEndpoint(@BeanParam EndpointCall call) {
        call.requireEndpoint(routing.endpoints(call.managementCaller()));
        return respond(call, broker().administration(call.vpn()).recentEndpointTraffic(call.kind(), call.name()));
    }

    private static Response respond(VpnCall call, List<TrafficSample> samples) {
        Problems problems = new Problems();
        QueryParameters.read(call.semp().parameters(), Set.of(), problems);
        problems.throwIfAny();
        return SempResponses.done(
                call.semp(),
                Map.of(
                        "times", series(samples, TrafficSample::epochSecond),
                        "publishedMsgs", series(samples, TrafficSample::published),
                        "acknowledgedMsgs", series(samples, TrafficSample::acknowledged),
                        "redeliveredMsgs", series(samples, TrafficSample::redelivered),
                        "spooledMsgCounts", series(samples, TrafficSample::stored),
                        "inFlightMsgCounts", series(samples, TrafficSample::inFlight)));
    }

    private static List<Long> series(List<TrafficSample> samples, Function<TrafficSample, Long> value) {
        return samples.stream().map(value).toList();
    }
}
