package io.reprise.broker.web.receive;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.spi.ClusterSpi;
import io.reprise.broker.model.spi.access.LoginWatch;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.json.JsonText;
import io.reprise.broker.web.proxy.PublicAddress;
import io.reprise.broker.web.request.QueryParameters;
import io.reprise.broker.web.security.Callers;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.undertow.ResponseMemory;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.container.AsyncResponse;
import jakarta.ws.rs.container.Suspended;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Receives messages from a queue or topic endpoint over HTTP. A client creates a consumer, long-polls it for messages,
 * and settles each message by its token. Only the user who created a consumer may use it. Receiving uses POST, which
 * clients and proxies do not repeat automatically.
 */
@Path("rest/v1/{vpn}/{kind:QUEUE|TOPIC_ENDPOINT}/{endpoint}/consumers")
public final class ConsumerResource extends EngineResource {
    /** Responses with messages are unbuffered, because a buffer would hide whether they were written. */
    private static final int NO_BUFFER_BYTES = 1;

    @POST
    @RolesAllowed({Roles.ADMIN, Roles.CLIENT})
    public Response create(@BeanParam ConsumerCall call, InputStream body) {
        ConsumerOptions options = ConsumerOptions.read(call.uri(), body, call.kind());
        HttpConsumers consumers = call.consumers();
        ClusterSpi cluster = broker().cluster();
        cluster.calls()
                .ifPresent(calls -> calls.serve(ConsumerRelay.TOPIC, new ConsumerRelay(consumers, routing)::handle));
        ConsumerKey key = ConsumerIds.onLocalNode(
                consumers.newKey(call.vpn(), call.kind(), call.endpoint(), call.user()), cluster);
        String client = key.user() + "@" + call.request().getRemoteAddr();
        ClientIdentity user = Callers.admit(broker(), call.request(), call.vpn());
        Caller caller = Caller.client(call.vpn(), user);
        LoginWatch login = Callers.watch(call.request(), call.vpn());
        HttpConsumer consumer = consumers.open(
                key,
                user,
                options,
                routing.connect(caller),
                MemoryBudget.of(broker()),
                () -> redelivery.bindFlow(caller, options.bindRequest(key.kind(), call.endpoint(), client)));
        consumers.watch(consumer, login);
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("consumerId", key.id());
        fields.put("active", consumer.isActive());
        fields.put("idleTimeout", options.idleTimeout().toString());
        URI location = URI.create(PublicAddress.of(call.uri().getRequestUri()) + "/" + key.id());
        return JsonText.uncachedResponse(201, JsonText.writeObject(fields))
                .location(location)
                .build();
    }

    @DELETE
    @Path("{id}")
    @RolesAllowed({Roles.ADMIN, Roles.CLIENT})
    public Response delete(@BeanParam ConsumerCall call) {
        QueryParameters.requireNone(call.uri());
        consumer(call).delete();
        return Response.noContent().build();
    }

    @POST
    @Path("{id}/messages")
    @RolesAllowed({Roles.ADMIN, Roles.CLIENT})
    public void receive(
            @BeanParam ConsumerCall call,
            @Context HttpServletResponse connection,
            InputStream body,
            @Suspended AsyncResponse response) {
        ReceiveRequest request = ReceiveRequest.read(call.uri(), body);
        connection.setBufferSize(NO_BUFFER_BYTES);
        consumer(call).receive(request, response);
    }

    @GET
    @Path("{id}/messages")
    @RolesAllowed({Roles.ADMIN, Roles.CLIENT})
    public Response unsettled(@BeanParam ConsumerCall call) {
        QueryParameters.requireNone(call.uri());
        return json(new ResponseMemory(MemoryBudget.of(broker()))
                .chargeBody(consumer(call).unsettled()));
    }

    @POST
    @Path("{id}/settlements")
    @RolesAllowed({Roles.ADMIN, Roles.CLIENT})
    public Response settle(@BeanParam ConsumerCall call, InputStream body) {
        SettleRequest request = SettleRequest.read(call.uri(), body);
        return json(consumer(call).settle(request));
    }

    private ConsumerHandle consumer(ConsumerCall call) {
        ConsumerKey key = call.key();
        Optional<String> node = ConsumerIds.node(key.id());
        if (node.isPresent()) {
            ClusterSpi cluster = broker().cluster();
            if (cluster.calls().isPresent() && !node.get().equals(cluster.localNode())) {
                MemoryBudget budget = MemoryBudget.of(broker());
                return new RelayedConsumer(
                        cluster.calls().get(), node.get(), key, call.consumers().executor(), budget);
            }
        }
        return new LocalConsumer(call.consumers(), routing, key);
    }

    static Response json(byte[] body) {
        return JsonText.uncachedResponse(200, body).build();
    }
}
