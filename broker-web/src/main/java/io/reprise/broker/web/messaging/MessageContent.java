package io.reprise.broker.web.messaging;

import io.reprise.broker.model.json.StrictJson;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.web.cloudevents.BinaryEvent;
import io.reprise.broker.web.cloudevents.CloudEvent;
import io.reprise.broker.web.cloudevents.EventMode;
import io.reprise.broker.web.cloudevents.StructuredEvent;
import io.reprise.broker.web.request.JsonFields;
import io.reprise.broker.web.request.PayloadType;
import io.reprise.broker.web.request.Problems;
import io.reprise.broker.web.undertow.ChargedBody;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MultivaluedMap;
import java.io.InputStream;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The content of a publish request: a plain payload, or a CloudEvent in binary or structured mode. Not thread-safe. */
sealed interface MessageContent {
    boolean isEvent();

    /** Throws MESSAGE_TOO_BIG, PARSE_ERROR, or INVALID_PARAMETER if the text is not valid in its charset. */
    void applyTo(MessageBuilder message);

    /**
     * Determines the kind of content from the headers, and adds errors to {@code problems}. A structured event is read
     * at once, and may throw MESSAGE_TOO_BIG or PARSE_ERROR.
     */
    static MessageContent read(MultivaluedMap<String, String> headers, ChargedBody body, Problems problems) {
        String contentLength = headers.getFirst(HttpHeaders.CONTENT_LENGTH);
        if (!EventMode.isStructured(headers)) {
            Optional<CloudEvent> event = BinaryEvent.read(headers, problems);
            return new Payload(event, PayloadType.read(headers, problems), body, contentLength);
        }
        PayloadType.rejectContentEncoding(headers, problems);
        byte[] json = PayloadType.readBytes(body, contentLength);
        body.charge(2 * json.length); // The text is held again in the parsed values, and as the event's data.
        StructuredEvent event = StructuredEvent.read(StrictJson.parse(json, JsonFields.BODY, body::charge), problems);
        BinaryEvent.attributes(headers, problems)
                .forEach((name, value) -> requireSame(name, value, event.event(), problems));
        return new Structured(event);
    }

    /** Headers must not contradict a structured event [CloudEvents HTTP binding 1.0.2 §3.2.2]. */
    private static void requireSame(String name, String value, CloudEvent event, Problems problems) {
        String eventValue = event.attributes().get(name);
        if (!value.equals(eventValue)) {
            problems.addInvalid(
                    "header " + BinaryEvent.HEADER_PREFIX + name,
                    "'" + value + "'",
                    "the event's own value: " + (eventValue == null ? "nothing" : "'" + eventValue + "'"));
        }
    }

    /** A request body that is the message's payload. It has an {@code event} if it is a binary-mode CloudEvent. */
    record Payload(
            Optional<CloudEvent> event,
            PayloadType type,
            InputStream body,
            @Nullable String contentLength) implements MessageContent {
        @Override
        public boolean isEvent() {
            return event.isPresent();
        }

        @Override
        public void applyTo(MessageBuilder message) {
            event.ifPresent(attributes -> attributes.applyTo(message));
            type.readInto(message, body, contentLength);
        }
    }

    record Structured(StructuredEvent event) implements MessageContent {
        @Override
        public boolean isEvent() {
            return true;
        }

        @Override
        public void applyTo(MessageBuilder message) {
            event.applyTo(message);
        }
    }
}
