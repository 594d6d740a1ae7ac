package io.reprise.broker.web.management.vpn;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.ClusterSpi;
import io.reprise.broker.model.spi.management.ServerCommits;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.management.VpnCall;
import io.reprise.broker.web.request.JsonFields;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.security.ServerWide;
import io.reprise.broker.web.semp.SempCall;
import io.reprise.broker.web.semp.SempResponses;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.BeanParam;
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
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Moves VPNs between the nodes of a cluster, and forgets nodes that are gone. A move returns when the new owners serve their VPNs. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public final class HandoverResource extends EngineResource {
    private static final String NODE_NAME = "nodeName";

    @PUT
    @Path("action/msgVpns/{vpn}/handOver")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR})
    @ServerWide
    public Response handOver(@BeanParam VpnCall call, InputStream json) {
        String node = readNode(call.semp(), json, "the name of a member of the cluster");
        ClusterSpi.Handovers handovers = broker().cluster()
                .handovers()
                .orElseThrow(() -> new BrokerException(
                        ErrorCode.NOT_ALLOWED, "Cannot hand a VPN over: this server is not a node of a cluster"));
        return SempResponses.done(call.semp(), attributes(handovers.handOver(call.vpn(), node)));
    }

    /** Does nothing on a single server. */
    @PUT
    @Path("action/rebalance")
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR})
    public Response rebalance(@Context UriInfo uri, @Context Request request, InputStream json) {
        SempCall call = new SempCall(request.getMethod(), uri);
        JsonFields.requireEmptyBody(call.uri(), json);
        List<ClusterSpi.Move> moves = broker().cluster()
                .handovers()
                .map(ClusterSpi.Handovers::rebalance)
                .orElse(List.of());
        return SempResponses.done(
                call,
                Map.of("moves", moves.stream().map(HandoverResource::attributes).toList()));
    }

    @PUT
    @Path("action/forgetNode")
    @RolesAllowed(Roles.ADMIN)
    public Response forgetNode(@Context UriInfo uri, @Context Request request, InputStream json) {
        SempCall call = new SempCall(request.getMethod(), uri);
        ServerCommits.Registry.of(broker()).forget(readNode(call, json, "the name of a node that is gone"));
        return SempResponses.done(call);
    }

    private static String readNode(SempCall call, InputStream json, String allowed) {
        JsonFields fields = JsonFields.ofBody(call.uri(), json, Set.of(NODE_NAME));
        fields.require(NODE_NAME, allowed);
        String node = fields.text(NODE_NAME, allowed).orElse("");
        fields.problems().throwIfAny();
        return node;
    }

    private static Map<String, Object> attributes(ClusterSpi.Move move) {
        Map<String, Object> attributes = new LinkedHashMap<>();
        attributes.put(VpnCall.VPN_NAME, move.vpnName());
        attributes.put("previousOwnerNode", move.fromNode());
        attributes.put("ownerNode", move.toNode());
        return attributes;
    }
}
