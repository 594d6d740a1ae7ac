package io.reprise.broker.web.live;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.cloudevents.BinaryEvent;
import io.reprise.broker.web.cloudevents.CloudEvent;
import io.reprise.broker.web.header.MessageHeaders;
import io.reprise.broker.web.json.JsonText;
import io.reprise.broker.web.push.ForwardedHeaders;
import io.reprise.broker.web.request.PayloadType;
import io.reprise.broker.web.request.TraceHeaders;
import io.reprise.broker.web.security.Callers;
import io.reprise.broker.web.undertow.ChargedBody;
import jakarta.annotation.security.PermitAll;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.io.InputStream;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;

/** Publishes a message on a subject, which is this API's word for a topic. See docs/live-http.md. */
@Path("rest/produce")
public final class ProduceResource extends EngineResource {
    private static final Set<String> PARAMETERS = Set.of("closure", "retained", "qos");

    private final InstantSource clock;

    public ProduceResource(InstantSource clock) {

        this.clock = clock;
    }

    /** Open to all authenticated users ({@code web.xml}), so that one without the role gets {@code DENY}. */
    @POST
    @PermitAll
    public Response produce(
            @Context UriInfo uri, @Context HttpHeaders headers, @Context HttpServletRequest request, InputStream body) {
        SubjectQuery query = SubjectQuery.forSingleSubject(uri.getQueryParameters(), PARAMETERS);
        String closure = Optional.ofNullable(query.text("closure")).orElseGet(() -> String.valueOf(clock.millis()));
        if (!Callers.isClient(query.vpn())) {
            return response(ProduceResult.denied(query.subjectText(), closure));
        }
        return response(publishRequest(query, closure, request, headers, body));
    }

    private ProduceResult publishRequest(
            SubjectQuery query, String closure, HttpServletRequest request, HttpHeaders headers, InputStream body) {
        Optional<TopicName> subject = query.subject();
        MessageHeaders fields = messageHeaders(query, headers);
        Optional<CloudEvent> event = BinaryEvent.read(headers.getRequestHeaders(), query.problems());
        event.ifPresent(found -> fields.rejectEventProperties());
        PayloadType type = PayloadType.readTextByDefault(headers.getRequestHeaders(), query.problems());
        query.problems().throwIfAny();
        MessageBuilder message =
                Message.to(subject.orElseThrow()).retained(true).closure(closure);
        fields.applyTo(message, clock.millis());
        event.ifPresent(attributes -> attributes.applyTo(message));
        try (ChargedBody charged = new ChargedBody(body, MemoryBudget.of(broker()))) {
            type.readInto(message, charged, headers.getHeaderString(HttpHeaders.CONTENT_LENGTH));
            VpnSpi vpn = Callers.vpn(broker(), routing, query.vpn(), request);
            Message traced = TraceHeaders.addTo(requireContent(message.build()), headers.getRequestHeaders());
            publish(
                    vpn,
                    ForwardedHeaders.addTo(traced, headers.getRequestHeaders(), broker(), vpn.name(), clock.instant()));
            return ProduceResult.ok(query.subjectText(), closure);
        } catch (BrokerException refusal) {
            return ProduceResult.refused(query.subjectText(), closure, refusal);
        }
    }

    private static MessageHeaders messageHeaders(SubjectQuery query, HttpHeaders headers) {
        MessageHeaders fields = MessageHeaders.read(headers.getRequestHeaders(), query.problems());
        if (query.text("retained") != null) {
            fields.addRetained("retained", query.isFirstChoice("retained", "true", "false"));
        }
        if (query.text("qos") != null) {
            boolean guaranteed = query.isFirstChoice("qos", "guaranteed", "standard");
            fields.addDeliveryMode("qos", guaranteed ? DeliveryMode.PERSISTENT : DeliveryMode.DIRECT);
        }
        return fields;
    }

    /** Rejects an empty body, which a client might otherwise expect to delete the retained message. */
    private static Message requireContent(Message message) {
        if (message.body().length == 0) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    "the content",
                    "empty",
                    "at least 1 byte; use DELETE /rest/snapshot to delete a snapshot");
        }
        return message;
    }

    private static void publish(VpnSpi vpn, Message message) {
        if (message.deliveryMode().isGuaranteed()) {
            vpn.commit(WorkUnit.publishing(message)).orThrow();
        } else {
            vpn.live().publish(message);
        }
    }

    private static Response response(ProduceResult result) {
        Response.ResponseBuilder response = Response.status(result.status().httpStatus())
                .type(MediaType.APPLICATION_JSON_TYPE)
                .entity(JsonText.writeObject(result.toJson()));
        if (result.retryable()) {
            response.header(HttpHeaders.RETRY_AFTER, "1");
        }
        return response.build();
    }
}
