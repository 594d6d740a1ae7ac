package io.reprise.broker.model.json;

import static io.reprise.broker.model.json.BodyFields.present;
import static io.reprise.broker.model.json.TypedJson.JSON;
import static io.reprise.broker.model.json.TypedJson.flag;
import static io.reprise.broker.model.json.TypedJson.invalid;
import static io.reprise.broker.model.json.TypedJson.number;
import static io.reprise.broker.model.json.TypedJson.text;

import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Envelope;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.message.PublisherStamp;
import io.reprise.broker.model.topic.TopicName;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalInt;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A message as one JSON object, in batch requests and message files; see docs/message-files.md. Reading what was written
 * gives the same message, apart from its origin, which belongs to the publishing client. Stateless.
 */
public final class MessageDocument {
    static final String BODY_LENGTH = "bodyLength";
    private static final String DESTINATION = "destination";
    private static final String TOPIC = "/TOPIC/";
    private static final String QUEUE = "/QUEUE/";
    private static final String PUBLISHER_ID = "publisherId";
    private static final String PUBLISHER_SEQUENCE = "publisherSequence";

    private MessageDocument() {}

    /** Writes a message with its whole body. Fields with their default value are left out. */
    public static JsonObject write(Message message) {
        JsonObjectBuilder json = writeHeaders(JSON.createObjectBuilder(), message, message.bodyLength());
        BodyFields.write(json, message.bodyKind(), message.body());
        return json.build();
    }

    /** Adds every field but the body itself. */
    static JsonObjectBuilder writeHeaders(JsonObjectBuilder json, Message message, int bodyLength) {
        json.add(DESTINATION, destination(message.topic()));
        addUnless(json, "deliveryMode", message.deliveryMode().headerName(), DeliveryMode.PERSISTENT.headerName());
        addUnless(json, "priority", message.priority(), Message.DEFAULT_PRIORITY);
        addUnless(json, "dmqEligible", message.dmqEligible(), true);
        addUnless(json, "retained", message.retained(), false);
        addUnless(json, "timestampMillis", message.senderTimestampMillis(), 0L);
        addUnless(json, "timeToLiveMillis", message.ttlMillis(), 0L);
        addUnless(json, "deliveryTimeMillis", message.deliveryTimeMillis(), 0L);
        addUnless(json, "messageId", message.messageId(), null);
        addUnless(json, "correlationId", message.correlationId(), null);
        TopicName replyTo = message.replyTo();
        addUnless(json, "replyTo", replyTo == null ? null : destination(replyTo), null);
        addUnless(json, "type", message.type(), null);
        addUnless(json, "contentType", message.contentType(), null);
        addUnless(json, "closure", message.closure(), null);
        addUnless(json, "qos", message.qos(), Message.MAX_QOS);
        PublisherStamp publisher = message.publisher();
        if (publisher != null) {
            json.add(PUBLISHER_ID, publisher.publisherId()).add(PUBLISHER_SEQUENCE, publisher.sequence());
        }
        Envelope envelope = message.envelope();
        if (envelope != null) {
            json.add(EnvelopeField.NAME, EnvelopeField.write(envelope, message, bodyLength));
        }
        if (!message.properties().isEmpty()) {
            json.add("properties", TypedJson.writeMap(message.properties()));
        }
        return json.add(BodyFields.KIND, BodyFields.name(message.bodyKind()));
    }

    private static void addUnless(
            JsonObjectBuilder json, String field, @Nullable Object value, @Nullable Object standard) {
        if (value != null && !value.equals(standard)) {
            json.add(
                    field,
                    value instanceof Long number ? JSON.createValue(number.longValue()) : TypedJson.write(value));
        }
    }

    /** Formats a destination as {@code /TOPIC/name} or {@code /QUEUE/name}. */
    public static String destination(TopicName topic) {
        return topic.isQueueTopic() ? QUEUE + topic.queueName() : TOPIC + topic.text();
    }

    /** Reads a message exactly as it is written. Throws a {@code BrokerException} that names the first wrong field. */
    public static Message read(JsonObject json) {
        return complete(builder(json), json, OptionalInt.empty());
    }

    /** Reads a message to publish: a missing message id is generated, and a missing timestamp is {@code nowMillis}. */
    public static Message read(JsonObject json, long nowMillis) {
        return complete(stamped(json, nowMillis), json, OptionalInt.empty());
    }

    /** Returns the length that a document declares for a body that follows it, or empty if it declares none. */
    public static OptionalInt declaredLength(JsonObject json) {
        JsonValue length = present(json, BODY_LENGTH);
        if (length == null) {
            return OptionalInt.empty();
        }
        if (present(json, BodyFields.BODY) != null || present(json, BodyFields.KIND) == null) {
            throw invalid(BODY_LENGTH, "with body, or without bodyKind", "with bodyKind and without body");
        }
        return OptionalInt.of((int) number(BODY_LENGTH, length, 0, LargeBody.MAX_BYTES));
    }

    /** Reads a document with a {@link #declaredLength} as a message to publish, which still lacks its body. */
    public static Message readHeaders(JsonObject json, long nowMillis) {
        return complete(stamped(withoutLength(json), nowMillis), json, declaredLength(json));
    }

    static Message readHeaders(JsonObject json) {
        return complete(builder(withoutLength(json)), json, declaredLength(json));
    }

    static JsonObject redirect(JsonObject json, TopicName topic) {
        return JSON.createObjectBuilder(json)
                .add(DESTINATION, destination(topic))
                .build();
    }

    private static JsonObject withoutLength(JsonObject json) {
        return JSON.createObjectBuilder(json).remove(BODY_LENGTH).build();
    }

    private static MessageBuilder stamped(JsonObject json, long nowMillis) {
        MessageBuilder message = builder(json);
        if (present(json, "messageId") == null) {
            message.messageId("ID:" + UUID.randomUUID());
        }
        return present(json, "timestampMillis") == null ? message.senderTimestampMillis(nowMillis) : message;
    }

    private static Message complete(MessageBuilder builder, JsonObject json, OptionalInt bodyLength) {
        Message message = builder.build();
        if (message.publisher() != null && !message.deliveryMode().isGuaranteed()) {
            throw invalid(PUBLISHER_SEQUENCE, "on a direct message", "on a persistent or non-persistent message");
        }
        JsonValue envelope = present(json, EnvelopeField.NAME);
        return envelope == null
                ? message
                : builder.envelope(EnvelopeField.read(envelope, message, bodyLength.orElse(message.bodyLength())))
                        .build();
    }

    private static MessageBuilder builder(JsonObject json) {
        JsonValue destination = present(json, DESTINATION);
        if (destination == null) {
            throw invalid(DESTINATION, "missing", TOPIC + " and a topic, or " + QUEUE + " and a queue");
        }
        MessageBuilder message = Message.to(destination(DESTINATION, destination));
        json.forEach((field, value) -> {
            if (value.getValueType() != JsonValue.ValueType.NULL) {
                readField(message, field, value);
            }
        });
        BodyFields.read(json, message);
        return message.publisher(publisher(present(json, PUBLISHER_ID), present(json, PUBLISHER_SEQUENCE)));
    }

    private static void readField(MessageBuilder message, String field, JsonValue value) {
        switch (field) {
            case "deliveryMode" -> message.deliveryMode(deliveryMode(field, text(field, value)));
            case "priority" -> message.priority((int) number(field, value, 0, Message.MAX_PRIORITY));
            case "dmqEligible" -> message.dmqEligible(flag(field, value));
            case "retained" -> message.retained(flag(field, value));
            case "timestampMillis" ->
                message.senderTimestampMillis(number(field, value, Long.MIN_VALUE, Long.MAX_VALUE));
            case "timeToLiveMillis" -> message.ttlMillis(number(field, value, 0, Long.MAX_VALUE));
            case "deliveryTimeMillis" -> message.deliveryTimeMillis(number(field, value, 0, Long.MAX_VALUE));
            case "messageId" -> message.messageId(text(field, value));
            case "correlationId" -> message.correlationId(text(field, value));
            case "replyTo" -> message.replyTo(destination(field, value));
            case "type" -> message.type(text(field, value));
            case "contentType" -> message.contentType(text(field, value));
            case "closure" -> message.closure(text(field, value));
            case "qos" -> message.qos((int) number(field, value, 0, Message.MAX_QOS));
            case "properties" -> message.properties(readProperties(field, TypedJson.object(field, value)));
            case DESTINATION,
                    EnvelopeField.NAME,
                    PUBLISHER_ID,
                    PUBLISHER_SEQUENCE,
                    BodyFields.KIND,
                    BodyFields.BODY,
                    BodyFields.ENCODING -> {
                // Read together with their related fields.
            }
            case MessageLineWriter.LOGGED_ID, MessageLineWriter.LOGGED_TIME -> {
                // These describe the exported original. The broker assigns new values.
            }
            default -> throw invalid(field, "unknown", "the fields of docs/message-files.md");
        }
    }

    private static TopicName destination(String field, JsonValue value) {
        String text = text(field, value);
        if (text.regionMatches(true, 0, TOPIC, 0, TOPIC.length())) {
            return TopicName.of(text.substring(TOPIC.length()));
        }
        if (text.regionMatches(true, 0, QUEUE, 0, QUEUE.length())) {
            return TopicName.queueTopic(text.substring(QUEUE.length()));
        }
        throw invalid(field, "'" + text + "'", TOPIC + " and a topic, or " + QUEUE + " and a queue");
    }

    private static DeliveryMode deliveryMode(String field, String text) {
        for (DeliveryMode mode : DeliveryMode.values()) {
            if (mode.headerName().equalsIgnoreCase(text) || mode.name().equalsIgnoreCase(text)) {
                return mode;
            }
        }
        throw invalid(field, "'" + text + "'", "Persistent, Non-Persistent, Direct");
    }

    /** Returns the value of the field {@code properties}. */
    public static JsonObject writeProperties(Map<String, Object> properties) {
        return TypedJson.writeMap(properties);
    }

    /** Reads the value of the field {@code properties}, which errors call {@code field}. */
    public static Map<String, Object> readProperties(String field, JsonObject json) {
        Map<String, Object> properties = new LinkedHashMap<>();
        TypedJson.readMap(field, json).forEach((name, value) -> {
            if (value == null || name.isEmpty()) {
                throw invalid(field + "." + name, value == null ? "null" : "an empty name", "a name with a value");
            }
            properties.put(name, value);
        });
        return properties;
    }

    private static @Nullable PublisherStamp publisher(@Nullable JsonValue id, @Nullable JsonValue sequence) {
        if (id == null && sequence == null) {
            return null;
        }
        if (id == null || sequence == null) {
            throw invalid(
                    id == null ? PUBLISHER_ID : PUBLISHER_SEQUENCE, "missing", "both publisher fields, or neither");
        }
        String name = text(PUBLISHER_ID, id);
        if (name.isEmpty() || name.length() > 100) {
            throw invalid(PUBLISHER_ID, name.length() + " characters", "1–100");
        }
        return new PublisherStamp(name, number(PUBLISHER_SEQUENCE, sequence, 0, Long.MAX_VALUE));
    }
}
