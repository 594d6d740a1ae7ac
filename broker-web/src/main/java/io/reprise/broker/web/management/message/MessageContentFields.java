package io.reprise.broker.web.management.message;

import io.reprise.broker.model.message.Message;
import io.reprise.broker.web.semp.Columns;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The attributes that require reading a message: headers, properties and, if allowed, a payload preview. */
public final class MessageContentFields {
    private MessageContentFields() {}

    public static Columns addTo(Columns columns, boolean showsPayloads) {
        Columns withContent = columns.and("messageId", String.class)
                .and("correlationId", String.class)
                .and("type", String.class)
                .and("contentType", String.class)
                .and("replyTo", String.class)
                .and("properties", Map.class)
                .and("bodyKind", String.class)
                .and("payloadSize", Long.class);
        return showsPayloads ? withContent.and("payloadPreview", String.class) : withContent;
    }

    public static void addTo(Map<String, Object> attributes, Message message, boolean showsPayloads) {
        attributes.put("messageId", text(message.messageId()));
        attributes.put("correlationId", text(message.correlationId()));
        attributes.put("type", text(message.type()));
        attributes.put("contentType", text(message.contentType()));
        attributes.put(
                "replyTo", message.replyTo() == null ? "" : message.replyTo().text());
        attributes.put("properties", MessagePreview.properties(message));
        attributes.put("bodyKind", MessagePreview.bodyKind(message));
        attributes.put("payloadSize", (long) message.body().length);
        if (showsPayloads) {
            attributes.put("payloadPreview", MessagePreview.payload(message));
        }
    }

    private static String text(@Nullable String value) {
        return value == null ? "" : value;
    }
}
