package io.reprise.broker.web.push;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.BodyLabels;
import io.reprise.broker.model.message.KeyProperties;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.PublisherStamp;
import io.reprise.broker.model.message.TraceContext;
import io.reprise.broker.model.message.WellFormedMessages;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.cloudevents.BinaryEvent;
import io.reprise.broker.web.cloudevents.CloudEvent;
import io.reprise.broker.web.json.BodyJson;
import io.reprise.broker.web.request.OriginalEncoding;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts a message to the headers and body of a webhook request. The header names are those of the broker's own
 * publish API, and a CloudEvent is sent in binary mode. Fields that are not valid in a header are left out and listed
 * in {@code Reprise-Omitted}. Not thread-safe.
 */
final class MessageRequest {
    private static final Pattern NAME = Pattern.compile("[!#$%&'*+.^_`|~0-9A-Za-z-]+");
    private static final Pattern VALUE = Pattern.compile("[^\\p{Cntrl}\\x{80}-\\x{9F}\\x{D800}-\\x{DFFF}]*");
    private static final Pattern LOOKS_TYPED = Pattern.compile("(?s).*;\\s*type=[A-Za-z0-9]+\\s*");

    private final Message message;
    private final List<Map.Entry<String, String>> headers = new ArrayList<>();
    private final List<String> omitted = new ArrayList<>();

    private MessageRequest(Message message) {
        this.message = message;
    }

    /** Returns the headers for a delivery, including {@code Content-Type}. */
    static List<Map.Entry<String, String>> headers(Delivery delivery, Set<String> forwardedHeaders) {
        MessageRequest request = new MessageRequest(WellFormedMessages.of(delivery.message()));
        request.putContentType();
        request.putDelivery(delivery);
        request.putMessage();
        TraceContext.of(delivery.message())
                .ifPresent(context -> context.fields().forEach(request::put));
        forwardedHeaders.forEach(
                name -> request.put(name, KeyProperties.text(delivery.message(), ForwardedHeaders.property(name))));
        Optional<CloudEvent> event = CloudEvent.of(delivery.message());
        event.ifPresent(found -> found.attributes()
                .forEach((name, value) ->
                        request.put(BinaryEvent.HEADER_PREFIX + name, BinaryEvent.encodeHeaderValue(value))));
        request.putProperties(event.isPresent());
        if (!request.omitted.isEmpty()) {
            request.put("Reprise-Omitted", String.join(", ", request.omitted));
        }
        return request.headers;
    }

    /** Returns the body as it was published, or as JSON for a Jakarta Messaging map or stream message. */
    static byte[] body(Message message) {
        return OriginalEncoding.of(message)
                .map(original -> original.restore(message.body()))
                .or(() -> BodyJson.typedText(message))
                .orElseGet(() -> WellFormedMessages.of(message).body());
    }

    private void putContentType() {
        String contentType =
                OriginalEncoding.of(message).map(OriginalEncoding::contentType).orElse(message.contentType());
        BodyKind kind = message.bodyKind();
        if (contentType != null) {
            put("Content-Type", contentType);
        } else if (BodyJson.isTyped(message)) {
            put("Content-Type", "application/json");
        } else if (kind != BodyKind.NONE) {
            put("Content-Type", kind == BodyKind.TEXT ? "text/plain; charset=UTF-8" : "application/octet-stream");
        }
        put("Content-Encoding", contentCoding());
        put("Reprise-Body-Kind", kind.name().toLowerCase(Locale.ROOT));
    }

    /** Returns null for a body that is not compressed, because a server refuses a coding that it does not know. */
    private @Nullable String contentCoding() {
        String encoding = KeyProperties.text(message, BodyLabels.CONTENT_ENCODING);
        boolean binary = message.bodyKind() == BodyKind.BYTES || message.bodyKind() == BodyKind.OBJECT;
        return binary && BodyLabels.isCoding(encoding) ? encoding : null;
    }

    private void putDelivery(Delivery delivery) {
        put("Reprise-Msg-Id", String.valueOf(delivery.msgId()));
        put("Reprise-Replication-Group-Msg-Id", delivery.replicationGroupMsgId().format());
        put("Reprise-Delivery-Count", String.valueOf(delivery.deliveryCount()));
        put("Reprise-Destination", destination(message.topic()));
        if (delivery.replay() != 0) {
            put("Reprise-Replay", String.valueOf(delivery.replay()));
            put("Reprise-First-Publish-Time", String.valueOf(delivery.spooledTimeMillis()));
        }
        delivery.deadLetter().ifPresent(deadLetter -> {
            put("Reprise-Death-Reason", deadLetter.reason().text());
            put("Reprise-Death-Endpoint", deadLetter.endpointName());
        });
    }

    private void putMessage() {
        put("Solace-Delivery-Mode", message.deliveryMode().promoted().headerName());
        put("Solace-Priority", String.valueOf(message.priority()));
        put("Solace-DMQ-Eligible", String.valueOf(message.dmqEligible()));
        put("Solace-Message-ID", message.messageId());
        put("Solace-Correlation-ID", message.correlationId());
        putUnlessZero("Solace-Timestamp", message.senderTimestampMillis());
        putUnlessZero("Solace-Time-To-Live-In-ms", message.ttlMillis());
        TopicName replyTo = message.replyTo();
        put("Solace-Reply-To-Destination", replyTo == null ? null : destination(replyTo));
        put("Reprise-Type", message.type());
        PublisherStamp publisher = message.publisher();
        if (publisher != null) {
            put("Reprise-Publisher-Id", publisher.publisherId());
            put("Reprise-Publisher-Sequence", String.valueOf(publisher.sequence()));
        }
    }

    private void putProperties(boolean isEvent) {
        message.properties().forEach((name, value) -> {
            if (name.equals(KeyProperties.DUPLICATE_ID)) {
                put("Reprise-Duplicate-Id", value.toString());
            } else if (name.equals(KeyProperties.SCHEDULE_KEY)) {
                put("Reprise-Schedule-Key", value.toString());
            } else if (!name.startsWith(ForwardedHeaders.PROPERTY_PREFIX)
                    && !name.equals(BodyLabels.CONTENT_ENCODING)
                    && !(isEvent && name.startsWith(CloudEvent.PROPERTY_PREFIX))) {
                put("Solace-User-Property-" + name, formatWithType(value));
            }
        });
    }

    /** Formats a property value, with a type suffix unless it is plain text; null if it has no header form. */
    private static @Nullable String formatWithType(Object value) {
        String type = type(value);
        if (type == null) {
            return null;
        }
        boolean plain =
                type.equals("string") && !LOOKS_TYPED.matcher(value.toString()).matches();
        return plain ? value.toString() : value + "; type=" + type;
    }

    private static @Nullable String type(Object value) {
        if (value instanceof String) {
            return "string";
        } else if (value instanceof Boolean) {
            return "bool";
        } else if (value instanceof Byte) {
            return "int8";
        } else if (value instanceof Short) {
            return "int16";
        } else if (value instanceof Integer) {
            return "int32";
        } else if (value instanceof Long) {
            return "int64";
        } else if (value instanceof Float) {
            return "float";
        } else if (value instanceof Double) {
            return "double";
        }
        return value instanceof Character ? "wchar" : null;
    }

    private static String destination(TopicName topic) {
        return topic.isQueueTopic() ? "/QUEUE/" + topic.queueName() : "/TOPIC/" + topic.text();
    }

    private void putUnlessZero(String name, long value) {
        if (value != 0) {
            put(name, String.valueOf(value));
        }
    }

    /** Adds a header if it is valid, so that a publisher's line break cannot inject headers [RFC 9110 §5.5]. */
    private void put(String name, @Nullable String value) {
        boolean property = name.startsWith("Solace-User-Property-");
        if (value == null && !property) {
            return;
        }
        if (value != null
                && NAME.matcher(name).matches()
                && VALUE.matcher(value).matches()) {
            headers.add(Map.entry(name, value));
        } else {
            omitted.add(NAME.matcher(name).matches() ? name : "a property name is not a valid header name");
        }
    }
}
