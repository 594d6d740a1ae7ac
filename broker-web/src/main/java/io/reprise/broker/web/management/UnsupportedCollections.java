package io.reprise.broker.web.management;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.web.security.Roles;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;

/** Reports the SEMP collections that this version lacks as unsupported, to tell them from a mistyped path. */
@Path("SEMP/v2")
@Produces(MediaType.APPLICATION_JSON)
public final class UnsupportedCollections {
    private static final String COLLECTION_PATH =
            "{api:config|monitor|action}/msgVpns/{vpn}/{object:clients|bridges|dmrBridges|distributedCaches"
                    + "|jndi[A-Za-z]+|mqttRetainCaches|queueTemplates|topicEndpointTemplates|authorizationGroups"
                    + "|authentication[A-Za-z]+|certMatchingRules|kafka[A-Za-z]+|proxies|replicatedTopics|sequencedTopics"
                    + "|telemetryProfiles}{rest:(/.*)?}";

    @GET
    @Path(COLLECTION_PATH)
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR, Roles.MONITOR})
    public Response get(@PathParam("object") String object) {
        throw notSupported(object);
    }

    @POST
    @Path(COLLECTION_PATH)
    @RolesAllowed(Roles.ADMIN)
    public Response post(@PathParam("object") String object) {
        throw notSupported(object);
    }

    @PUT
    @Path(COLLECTION_PATH)
    @RolesAllowed({Roles.ADMIN, Roles.OPERATOR})
    public Response put(@PathParam("object") String object) {
        throw notSupported(object);
    }

    @PATCH
    @Path(COLLECTION_PATH)
    @RolesAllowed(Roles.ADMIN)
    public Response patch(@PathParam("object") String object) {
        throw notSupported(object);
    }

    @DELETE
    @Path(COLLECTION_PATH)
    @RolesAllowed(Roles.ADMIN)
    public Response delete(@PathParam("object") String object) {
        throw notSupported(object);
    }

    private static BrokerException notSupported(String object) {
        return new BrokerException(
                ErrorCode.NOT_SUPPORTED,
                object + " is not supported in this version; allowed: queues, topicEndpoints, replayLogs, "
                        + "aclProfiles, clientUsernames, diverts, restDeliveryPoints and their nested collections, "
                        + "activations, alarms");
    }
}
