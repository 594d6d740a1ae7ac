package io.reprise.broker.model.message;

import io.reprise.broker.model.topic.TopicName;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A message as published. The broker stores and delivers it unmodified. It is immutable by convention: the arrays and
 * the map are not copied, so neither the creator nor a reader may change them.
 *
 * @param topic the topic that it was published to; for a message sent to a queue, the queue's network topic
 * @param deliveryMode the mode chosen by the publisher
 * @param priority 0–9
 * @param ttlMillis the time to live, measured from publishing; 0 means no limit
 * @param deliveryTimeMillis {@code JMSDeliveryTime}, the earliest delivery time in Unix milliseconds; 0 for no delay
 *     [JMS 3.1 §3.4.13]
 * @param dmqEligible whether it may be moved to a dead message queue
 * @param retained whether it becomes its topic's snapshot, which new live subscribers receive first
 * @param messageId {@code JMSMessageID}, assigned by the sender
 * @param senderTimestampMillis {@code JMSTimestamp}; 0 if absent
 * @param correlationId {@code JMSCorrelationID}; a binary id is held in the provider's text form
 * @param replyTo a topic name or a queue's network topic
 * @param type {@code JMSType}
 * @param contentType the MIME type of the body
 * @param closure the publisher's text for correlating the response, as in MigratoryData
 * @param publisher the publisher id and sequence for duplicate detection; null if absent
 * @param properties user properties in insertion order: Boolean, Byte, Short, Integer, Long, Float, Double or String
 * @param bodyKind how to decode {@code body}
 * @param body the body's bytes; empty if there is no body
 * @param qos the highest MQTT quality of service at which it is delivered: that of an MQTT publisher, otherwise
 *     {@link #MAX_QOS}
 * @param origin identifies the publishing client, so that its no-local subscriptions can skip the message
 * @param envelope protocol-specific data that has no field here
 * @param largeBody the body, if it is stored in chunks; the array is then empty
 */
public record Message(
        TopicName topic,
        DeliveryMode deliveryMode,
        int priority,
        long ttlMillis,
        long deliveryTimeMillis,
        boolean dmqEligible,
        boolean retained,
        @Nullable String messageId,
        long senderTimestampMillis,
        @Nullable String correlationId,
        @Nullable TopicName replyTo,
        @Nullable String type,
        @Nullable String contentType,
        @Nullable String closure,
        @Nullable PublisherStamp publisher,
        Map<String, Object> properties,
        BodyKind bodyKind,
        byte[] body,
        int qos,
        @Nullable String origin,
        @Nullable Envelope envelope,
        @Nullable LargeBody largeBody) {
    private static final byte[] NO_BYTES = {};

    public static final int DEFAULT_PRIORITY = 4;

    /** The highest priority. The builder clamps larger values to it. */
    public static final int MAX_PRIORITY = 9;

    /** The MQTT quality of service for exactly-once delivery. */
    public static final int MAX_QOS = 2;

    public Message {
        Objects.requireNonNull(topic);
        Objects.requireNonNull(deliveryMode);
        Objects.requireNonNull(properties);
        Objects.requireNonNull(bodyKind);
        Objects.requireNonNull(body);
        if (priority < 0 || priority > MAX_PRIORITY) {
            throw new IllegalArgumentException("priority " + priority + ", allowed 0-9");
        }
        if (qos < 0 || qos > MAX_QOS) {
            throw new IllegalArgumentException("qos " + qos + ", allowed 0-2");
        }
        if (ttlMillis < 0) {
            throw new IllegalArgumentException("ttlMillis " + ttlMillis + ", allowed 0 or more");
        }
        if (deliveryTimeMillis < 0) {
            throw new IllegalArgumentException("deliveryTimeMillis " + deliveryTimeMillis + ", allowed 0 or more");
        }
    }

    /** A message whose body is in memory. */
    public Message(
            TopicName topic,
            DeliveryMode deliveryMode,
            int priority,
            long ttlMillis,
            long deliveryTimeMillis,
            boolean dmqEligible,
            boolean retained,
            @Nullable String messageId,
            long senderTimestampMillis,
            @Nullable String correlationId,
            @Nullable TopicName replyTo,
            @Nullable String type,
            @Nullable String contentType,
            @Nullable String closure,
            @Nullable PublisherStamp publisher,
            Map<String, Object> properties,
            BodyKind bodyKind,
            byte[] body,
            int qos,
            @Nullable String origin,
            @Nullable Envelope envelope) {
        this(
                topic,
                deliveryMode,
                priority,
                ttlMillis,
                deliveryTimeMillis,
                dmqEligible,
                retained,
                messageId,
                senderTimestampMillis,
                correlationId,
                replyTo,
                type,
                contentType,
                closure,
                publisher,
                properties,
                bodyKind,
                body,
                qos,
                origin,
                envelope,
                null);
    }

    /** Returns a builder for a persistent message to {@code topic}, with the default priority and no body. */
    public static MessageBuilder to(TopicName topic) {
        return new MessageBuilder(topic);
    }

    /**
     * Returns the whole body. The first call reads a {@link #largeBody} from the database.
     *
     * @throws io.reprise.broker.model.error.BrokerException {@code MESSAGE_TOO_BIG} if a large body exceeds {@link
     *     LargeBody#MAX_WHOLE_BYTES}; use {@link #openBody} instead
     */
    @Override
    public byte[] body() {
        return largeBody == null ? body : largeBody.load(LargeBody.MAX_WHOLE_BYTES);
    }

    /** Returns the body's length in bytes, without reading it. */
    public int bodyLength() {
        return largeBody == null ? body.length : largeBody.length();
    }

    /** Opens a stream over a body of any size; see {@link LargeBody#open}. */
    public InputStream openBody() {
        return largeBody == null ? new ByteArrayInputStream(body) : largeBody.open();
    }

    public Message withBody(byte[] bytes) {
        return copyWith(deliveryMode, publisher, bytes, null);
    }

    public Message withBody(LargeBody chunks) {
        return copyWith(deliveryMode, publisher, NO_BYTES, chunks);
    }

    /** Returns this decoded message with its large body, if it has one, readable from the store. */
    public Message receivedFrom(LargeBody.Store store) {
        return largeBody == null ? this : withBody(largeBody.receivedFrom(store));
    }

    /** Frees the uploaded body, if any, of a message that will not be sent. Does not block. */
    public void discardUpload() {
        if (largeBody != null) {
            largeBody.discard();
        }
    }

    /** Returns whether this is an empty retained MQTT message, which deletes the retained one [MQTT-3.3.1-6]. */
    public boolean deletesSnapshot() {
        return retained && bodyLength() == 0 && envelope != null && envelope.protocol() == Envelope.Protocol.MQTT;
    }

    /** Returns whether it becomes its topic's retained message. Queues and temporary topics have none. */
    public boolean becomesSnapshot() {
        return retained && !topic.isQueueTopic() && !topic.isTemporaryDestination();
    }

    /** Returns a builder with all its fields, except a {@link #largeBody}. */
    MessageBuilder toBuilder() {
        return to(topic)
                .deliveryMode(deliveryMode)
                .priority(priority)
                .ttlMillis(ttlMillis)
                .deliveryTimeMillis(deliveryTimeMillis)
                .dmqEligible(dmqEligible)
                .retained(retained)
                .messageId(messageId)
                .senderTimestampMillis(senderTimestampMillis)
                .correlationId(correlationId)
                .replyTo(replyTo)
                .type(type)
                .contentType(contentType)
                .closure(closure)
                .publisher(publisher)
                .properties(properties)
                .body(bodyKind, body)
                .qos(qos)
                .origin(origin)
                .envelope(envelope);
    }

    public Message withDeliveryTimeMillis(long millis) {
        return copyWith(deliveryMode, millis, dmqEligible, retained, properties, publisher, body, largeBody);
    }

    /** Returns a copy with other user properties. The map is not copied. */
    public Message withProperties(Map<String, Object> values) {
        return copyWith(deliveryMode, deliveryTimeMillis, dmqEligible, retained, values, publisher, body, largeBody);
    }

    /** Returns a copy that does not become its topic's snapshot. */
    public Message withoutRetention() {
        return copyWith(deliveryMode, deliveryTimeMillis, dmqEligible, false, properties, publisher, body, largeBody);
    }

    Message withoutDmqEligibility() {
        return copyWith(deliveryMode, deliveryTimeMillis, false, retained, properties, publisher, body, largeBody);
    }

    public Message withDeliveryMode(DeliveryMode mode) {
        return copyWith(mode, publisher, body, largeBody);
    }

    /** Returns a copy whose publisher id (for duplicate detection) belongs to the given user, not to the user that commits it. */
    public Message of(String username) {
        return publisher == null
                ? this
                : copyWith(
                        deliveryMode,
                        new PublisherStamp(publisher.publisherId(), publisher.sequence(), username),
                        body,
                        largeBody);
    }

    private Message copyWith(
            DeliveryMode mode, @Nullable PublisherStamp stamp, byte[] bytes, @Nullable LargeBody chunks) {
        return copyWith(mode, deliveryTimeMillis, dmqEligible, retained, properties, stamp, bytes, chunks);
    }

    private Message copyWith(
            DeliveryMode mode,
            long dueMillis,
            boolean eligible,
            boolean retain,
            Map<String, Object> values,
            @Nullable PublisherStamp stamp,
            byte[] bytes,
            @Nullable LargeBody chunks) {
        return new Message(
                topic,
                mode,
                priority,
                ttlMillis,
                dueMillis,
                eligible,
                retain,
                messageId,
                senderTimestampMillis,
                correlationId,
                replyTo,
                type,
                contentType,
                closure,
                stamp,
                values,
                bodyKind,
                bytes,
                qos,
                origin,
                envelope,
                chunks);
    }

    /**
     * Returns the size that counts towards quotas: the body, properties, topic, {@link #origin} and {@link #envelope}.
     * Property names, string values and the origin count as one byte per character.
     */
    public int sizeBytes() {
        int size = bodyLength() + topic.utf8Length();
        size += origin == null ? 0 : origin.length();
        size += envelope == null ? 0 : envelope.bytes().length;
        for (Map.Entry<String, Object> property : properties.entrySet()) {
            size += property.getKey().length() + TypedValues.widthBytes(property.getValue());
        }
        return size;
    }
}
