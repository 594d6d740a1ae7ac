package io.reprise.broker.web.messaging;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.json.JsonCursor;
import io.reprise.broker.model.json.MessageDocument;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.web.broker.EngineResource;
import io.reprise.broker.web.json.JsonText;
import io.reprise.broker.web.request.JsonFields;
import io.reprise.broker.web.request.PayloadType;
import io.reprise.broker.web.request.Problems;
import io.reprise.broker.web.request.QueryParameters;
import io.reprise.broker.web.request.TraceHeaders;
import io.reprise.broker.web.security.Callers;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.undertow.ChargedBody;
import jakarta.annotation.security.RolesAllowed;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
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
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Publishes several messages in one commit, so that all of them are stored or none is. Each is a {@link MessageDocument}. The
 * statuses are those of {@link PublishResource}. The path ends at the VPN, because every longer one names a topic.
 */
@Path("rest/v1/{vpn}")
public final class BatchResource extends EngineResource {
    static final int MAX_MESSAGES = 10_000;

    private static final String MESSAGES = "messages";
    private static final Pattern MESSAGE_HEADER = Pattern.compile("(?i)solace-|reprise-|ce-");

    /** The body is held as bytes, in the parser's characters, as one message's text and as messages. */
    private static final int COPIES = 5;

    private final InstantSource clock;

    public BatchResource(InstantSource clock) {
        this.clock = clock;
    }

    @POST
    @RolesAllowed({Roles.ADMIN, Roles.CLIENT})
    public Response publish(
            @PathParam("vpn") String name,
            @Context UriInfo uri,
            @Context HttpHeaders headers,
            @Context HttpServletRequest request,
            InputStream body) {
        QueryParameters.requireNone(uri);
        requireNoMessageHeaders(headers.getRequestHeaders());
        BrokerSpi broker = broker();
        VpnSpi vpn = Callers.vpn(broker, name, request);
        try (ChargedBody charged = new ChargedBody(body, MemoryBudget.of(broker), COPIES)) {
            WorkUnit unit = read(charged, headers);
            unit.publishes().forEach(message -> UploadResource.requireRightToRestore(message, name));
            return response(vpn.commit(unit).orThrow(), unit.publishes().size());
        }
    }

    /** They would be ignored, although the sender may rely on them for duplicate detection. */
    private static void requireNoMessageHeaders(MultivaluedMap<String, String> headers) {
        Problems problems = new Problems();
        PayloadType.rejectContentEncoding(headers, problems);
        headers.keySet().stream()
                .filter(name -> MESSAGE_HEADER.matcher(name).lookingAt())
                .forEach(name -> problems.addInvalid("header " + name, "on a batch", "fields of each message"));
        problems.throwIfAny();
    }

    /** Holds one message at a time as JSON, and stops at the first error. */
    private WorkUnit read(ChargedBody body, HttpHeaders headers) {
        byte[] bytes = PayloadType.readBytes(body, headers.getHeaderString(HttpHeaders.CONTENT_LENGTH));
        try (JsonCursor json = new JsonCursor(bytes, JsonFields.BODY, body::charge)) {
            if (!hasMessagesField(json) || !json.enterArray()) {
                throw wrongList("missing or not a list");
            }
            WorkUnit unit = readMessages(json, headers.getRequestHeaders());
            hasMessagesField(json); // Refuses whatever follows the list.
            return unit;
        }
    }

    private static boolean hasMessagesField(JsonCursor json) {
        String field = json.nextField();
        if (field != null && !field.equals(MESSAGES)) {
            throw BrokerException.refused(ErrorCode.INVALID_PARAMETER, field, "unknown", "only " + MESSAGES);
        }
        return field != null;
    }

    private WorkUnit readMessages(JsonCursor json, MultivaluedMap<String, String> headers) {
        WorkUnit unit = new WorkUnit();
        long nowMillis = clock.millis();
        int count = 0;
        for (JsonValue document = json.nextItem(); document != null; document = json.nextItem()) {
            if (count == MAX_MESSAGES) {
                throw wrongList("more than " + MAX_MESSAGES + " messages");
            }
            try {
                unit.publish(TraceHeaders.addTo(message(document, nowMillis), headers));
            } catch (BrokerException e) {
                throw new BrokerException(e.code(), MESSAGES + "[" + count + "]: " + e.getMessage(), e);
            }
            count++;
        }
        if (count == 0) {
            throw wrongList("0 messages");
        }
        return unit;
    }

    private static BrokerException wrongList(String actual) {
        return BrokerException.refused(
                ErrorCode.INVALID_PARAMETER, MESSAGES, actual, "a list of 1–" + MAX_MESSAGES + " messages");
    }

    private static Message message(JsonValue document, long nowMillis) {
        if (!(document instanceof JsonObject fields)) {
            throw BrokerException.refused(ErrorCode.INVALID_PARAMETER, "message", "not an object", "a JSON object");
        }
        Message message = MessageDocument.read(fields, nowMillis);
        if (!message.deliveryMode().isGuaranteed()) {
            throw new BrokerException(ErrorCode.DIRECT_IN_TRANSACTION, "A direct message cannot be sent in a batch");
        }
        return message;
    }

    private static Response response(CommitOutcome.Stored stored, int sent) {
        Map<String, Object> result = new LinkedHashMap<>();
        result.put("publishedMsgCount", stored.messages());
        result.put("duplicateMsgCount", sent - stored.messages());
        if (stored.messages() > 0) {
            result.put("firstMsgId", stored.firstMsgId());
        }
        if (stored.discarded() > 0) {
            result.put("discardedMsgCount", stored.discarded());
        }
        return Response.ok(JsonText.writeObject(result), MediaType.APPLICATION_JSON_TYPE)
                .build();
    }
}
