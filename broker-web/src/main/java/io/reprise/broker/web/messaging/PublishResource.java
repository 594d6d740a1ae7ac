package io.reprise.broker.web.messaging;

import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.header.MessageHeaders;
import io.reprise.broker.web.json.JsonText;
import io.reprise.broker.web.push.ForwardedHeaders;
import io.reprise.broker.web.request.Problems;
import io.reprise.broker.web.request.QueryParameters;
import io.reprise.broker.web.request.TraceHeaders;
import io.reprise.broker.web.security.Callers;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.undertow.ChargedBody;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.io.InputStream;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Publishes one message to a topic or a queue. Status 200 means that the message is stored durably or, for a direct
 * message, that the broker has received it. After 504 the outcome is unknown, and the client should resend the message
 * with the same publisher sequence. Any other status means that the message was not published.
 */
@Path("rest/v1/{vpn}")
public final class PublishResource extends EngineResource {
    private final InstantSource clock;

    public PublishResource(InstantSource clock) {

        this.clock = clock;
    }

    @POST
    @Path("TOPIC/{topic:.+}")
    @RolesAllowed({Roles.ADMIN, Roles.CLIENT})
    public Response toTopic(
            @PathParam("vpn") String vpn,
            @Context UriInfo uri,
            @Context HttpHeaders headers,
            @Context HttpServletRequest request,
            InputStream body) {
        String topic = DestinationPath.topic(uri);
        return publish(Callers.vpn(broker(), routing, vpn, request), () -> TopicName.of(topic), uri, headers, body);
    }

    @POST
    @Path("QUEUE/{queue}")
    @RolesAllowed({Roles.ADMIN, Roles.CLIENT})
    public Response toQueue(
            @PathParam("vpn") String vpn,
            @PathParam("queue") String queue,
            @Context UriInfo uri,
            @Context HttpHeaders headers,
            @Context HttpServletRequest request,
            InputStream body) {
        return publish(
                Callers.vpn(broker(), routing, vpn, request), () -> TopicName.queueTopic(queue), uri, headers, body);
    }

    private Response publish(
            VpnSpi vpn, Supplier<TopicName> destination, UriInfo uri, HttpHeaders headers, InputStream body) {
        Problems problems = new Problems();
        QueryParameters.read(uri.getQueryParameters(), Set.of(), problems);
        try (ChargedBody charged = new ChargedBody(body, MemoryBudget.of(broker()))) {
            Message message = message(destination, headers.getRequestHeaders(), charged, problems, clock);
            return publish(
                    vpn,
                    ForwardedHeaders.addTo(
                            message, headers.getRequestHeaders(), broker(), vpn.name(), clock.instant()));
        }
    }

    static Response publish(VpnSpi vpn, Message message) {
        byte[] result = message.deliveryMode().isGuaranteed()
                ? result(vpn.commit(WorkUnit.publishing(message)))
                : publishDirect(vpn, message);
        return Response.ok(result, MediaType.APPLICATION_JSON_TYPE).build();
    }

    /** Returns the body of the response for a guaranteed message, or throws why it was not confirmed. */
    static byte[] result(CommitOutcome outcome) {
        CommitOutcome.Stored stored = outcome.orThrow();
        if (stored.discarded() > 0) {
            return JsonText.writeObject(Map.of("msgId", stored.firstMsgId(), "discarded", true));
        }
        return JsonText.writeObject(
                stored.messages() == 0 ? Map.of("duplicate", true) : Map.of("msgId", stored.firstMsgId()));
    }

    /** Publishes a direct message, and returns the body of the response. */
    static byte[] publishDirect(VpnSpi vpn, Message direct) {
        vpn.live().publish(direct);
        return JsonText.writeObject(Map.of("direct", true));
    }

    /** Reads a request's message, or throws its errors together with those already in {@code problems}. */
    static Message message(
            Supplier<TopicName> destination,
            MultivaluedMap<String, String> headers,
            ChargedBody body,
            Problems problems,
            InstantSource clock) {
        Optional<TopicName> topic = problems.parse(destination);
        MessageHeaders messageHeaders = MessageHeaders.read(headers, problems);
        MessageContent content = MessageContent.read(headers, body, problems);
        if (content.isEvent()) {
            messageHeaders.rejectEventProperties();
        }
        if (topic.filter(TopicName::isQueueTopic).isPresent()) {
            messageHeaders.rejectRetained();
        }
        problems.throwIfAny();
        MessageBuilder builder = Message.to(topic.orElseThrow());
        messageHeaders.applyTo(builder, clock.millis());
        content.applyTo(builder);
        return TraceHeaders.addTo(builder.build(), headers);
    }
}
