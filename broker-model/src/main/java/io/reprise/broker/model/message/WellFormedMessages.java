package io.reprise.broker.model.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the unpaired surrogates in a message's text with U+FFFD, for readers that accept only UTF-8. The size stays the same. A message
 * that has none is returned as it is.
 */
public final class WellFormedMessages {
    private WellFormedMessages() {}

    /** Returns the message for a protocol whose text is UTF-8. Reads a body that is stored in chunks, if it can have text. */
    public static Message of(Message message) {
        return withHeaders(withBody(message));
    }

    /** Returns a copy of properties or map entries. */
    public static <V extends @Nullable Object> Map<String, V> entries(Map<String, V> entries) {
        Map<String, V> replaced = new LinkedHashMap<>();
        entries.forEach((name, value) -> replaced.put(MessageText.toWellFormed(name), value(value)));
        return replaced;
    }

    private static Message withBody(Message message) {
        BodyKind kind = message.bodyKind();
        boolean hasText = kind == BodyKind.TEXT || kind == BodyKind.MAP || kind == BodyKind.STREAM;
        if (!hasText || MessageText.nextSurrogate(message.body(), 0, message.bodyLength()) < 0) {
            return message;
        }
        return message.withBody(
                kind == BodyKind.TEXT
                        ? MessageText.toWellFormed(MessageText.decode(message.body()))
                                .getBytes(UTF_8)
                        : typedBody(kind, message.body()));
    }

    private static byte[] typedBody(BodyKind kind, byte[] body) {
        WireReader in = new WireReader(body);
        WireWriter out = new WireWriter(body.length);
        try {
            if (kind == BodyKind.MAP) {
                TypedValues.writeMap(out, entries(TypedValues.readMap(in)));
            } else {
                List<@Nullable Object> items = TypedValues.readList(in);
                items.replaceAll(item -> item instanceof String text ? MessageText.toWellFormed(text) : item);
                TypedValues.writeList(out, items);
            }
            in.requireEnd();
            return out.toByteArray();
        } catch (MalformedWireException rawBytes) {
            return body;
        }
    }

    private static Message withHeaders(Message message) {
        return hasWellFormedHeaders(message)
                ? message
                : new Message(
                        message.topic(),
                        message.deliveryMode(),
                        message.priority(),
                        message.ttlMillis(),
                        message.deliveryTimeMillis(),
                        message.dmqEligible(),
                        message.retained(),
                        header(message.messageId()),
                        message.senderTimestampMillis(),
                        header(message.correlationId()),
                        message.replyTo(),
                        header(message.type()),
                        header(message.contentType()),
                        header(message.closure()),
                        message.publisher(),
                        entries(message.properties()),
                        message.bodyKind(),
                        message.largeBody() == null ? message.body() : new byte[0],
                        message.qos(),
                        header(message.origin()),
                        message.envelope(),
                        message.largeBody());
    }

    private static boolean hasWellFormedHeaders(Message message) {
        for (Map.Entry<String, Object> property : message.properties().entrySet()) {
            if (!isWellFormed(property.getKey()) || !isWellFormed(property.getValue())) {
                return false;
            }
        }
        return isWellFormed(message.messageId())
                && isWellFormed(message.correlationId())
                && isWellFormed(message.type())
                && isWellFormed(message.contentType())
                && isWellFormed(message.closure())
                && isWellFormed(message.origin());
    }

    private static boolean isWellFormed(@Nullable Object value) {
        return !(value instanceof String text) || MessageText.isWellFormed(text);
    }

    private static @Nullable String header(@Nullable String text) {
        return text == null ? null : MessageText.toWellFormed(text);
    }

    @SuppressWarnings("unchecked") // A string is replaced by a string.
    private static <V extends @Nullable Object> V value(V value) {
        return value instanceof String text ? (V) MessageText.toWellFormed(text) : value;
    }
}
