package io.reprise.broker.ra.mqtt;

import static io.netty.handler.codec.mqtt.MqttProperties.CONTENT_TYPE;
import static io.netty.handler.codec.mqtt.MqttProperties.CORRELATION_DATA;
import static io.netty.handler.codec.mqtt.MqttProperties.PAYLOAD_FORMAT_INDICATOR;
import static io.netty.handler.codec.mqtt.MqttProperties.PUBLICATION_EXPIRY_INTERVAL;
import static io.netty.handler.codec.mqtt.MqttProperties.RESPONSE_TOPIC;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.mqtt.MqttProperties.StringPair;
import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.Corrections;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Envelope;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.ra.jms.message.CorrelationId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts between MQTT and broker messages. The {@link Envelope} holds only what the common fields cannot. */
final class MessageMapping {
    private static final int MAX_FIELD_BYTES = 65_535;
    private static final long MAX_EXPIRY_SECONDS = 0xFFFF_FFFFL;

    /** The time to live for an expiry interval of 0 (under a second). A time to live of 0 would mean no expiry. */
    private static final long MIN_TTL_MILLIS = 999;

    private MessageMapping() {}

    static String origin(String clientId) {
        return "mqtt:" + clientId;
    }

    static MessageBuilder toMessage(
            String topic, int qos, boolean retain, PacketProperties properties, byte[] payload) {
        long format = properties.number(PAYLOAD_FORMAT_INDICATOR, -1);
        MqttException.require(
                format != 1 || isUtf8(payload),
                Reason.INVALID_PAYLOAD_FORMAT,
                "The payload is declared as UTF-8, but is not");
        long expirySeconds = properties.number(PUBLICATION_EXPIRY_INTERVAL, -1);
        String responseTopic = properties.text(RESPONSE_TOPIC);
        MessageBuilder message = Message.to(ResponseTopics.decode(topic));
        List<StringPair> pairs = UserProperties.apply(properties.userProperties(), message);
        return message.deliveryMode(qos == 0 ? DeliveryMode.DIRECT : DeliveryMode.PERSISTENT)
                .qos(qos)
                .retained(retain)
                .ttlMillis(expirySeconds < 0 ? 0 : Math.max(MIN_TTL_MILLIS, expirySeconds * 1000))
                .contentType(properties.text(CONTENT_TYPE))
                .replyTo(responseTopic == null ? null : ResponseTopics.decode(responseTopic))
                .correlationId(correlationId(properties.bytes(CORRELATION_DATA)))
                .envelope(envelope(format == 0, pairs))
                .body(format == 1 ? BodyKind.TEXT : BodyKind.BYTES, payload);
    }

    private static Envelope envelope(boolean declaredBinary, List<StringPair> pairs) {
        WireWriter out = new WireWriter(1).writeByte(declaredBinary ? 1 : 0);
        pairs.forEach(pair -> out.writeString(pair.key).writeString(pair.value));
        return new Envelope(Envelope.Protocol.MQTT, out.toByteArray());
    }

    private static @Nullable String correlationId(byte @Nullable [] data) {
        if (data == null) {
            return null;
        }
        String text = new String(data, UTF_8);
        boolean readable =
                text.chars().noneMatch(Character::isISOControl) && Arrays.equals(CorrelationId.toBytes(text), data);
        return readable ? text : CorrelationId.ofBytes(data);
    }

    private static boolean isUtf8(byte[] bytes) {
        return ByteBufUtil.isText(Unpooled.wrappedBuffer(bytes), UTF_8);
    }

    static void addExpiry(Message message, long waitedMillis, PropertyWriter out) {
        if (message.ttlMillis() > 0) {
            long seconds = Math.max(0, message.ttlMillis() / 1000 - waitedMillis / 1000);
            out.number(PUBLICATION_EXPIRY_INTERVAL, (int) Math.min(MAX_EXPIRY_SECONDS, seconds), 4);
        }
    }

    /** Returns the properties that every subscriber gets, without the values that MQTT cannot carry. */
    static byte[] toProperties(Message message) {
        PropertyWriter out = new PropertyWriter();
        boolean isText = message.bodyKind() == BodyKind.TEXT && isUtf8(message.body());
        if (isText) {
            out.number(PAYLOAD_FORMAT_INDICATOR, 1, 1);
        }
        if (message.contentType() != null && fits(message.contentType())) {
            out.text(CONTENT_TYPE, message.contentType());
        }
        if (message.replyTo() != null) {
            out.text(RESPONSE_TOPIC, ResponseTopics.encode(message.replyTo()));
        }
        byte[] correlation = CorrelationId.toBytes(message.correlationId());
        if (correlation != null && correlation.length <= MAX_FIELD_BYTES) {
            out.bytes(CORRELATION_DATA, correlation);
        }
        if (!addEnvelope(message, isText, out)) {
            message.properties().forEach((name, value) -> {
                if (fits(name) && fits(value.toString())) {
                    out.userProperty(name, value.toString());
                }
            });
        }
        return out.toByteArray();
    }

    /** Returns whether the envelope held the user properties. */
    private static boolean addEnvelope(Message message, boolean isText, PropertyWriter out) {
        Envelope envelope = message.envelope();
        if (envelope == null || envelope.protocol() != Envelope.Protocol.MQTT) {
            return false;
        }
        WireReader in = new WireReader(envelope.bytes());
        if (in.readByte() == 1 && !isText) {
            out.number(PAYLOAD_FORMAT_INDICATOR, 0, 1);
        }
        List<StringPair> pairs = new ArrayList<>();
        while (in.hasMore()) {
            pairs.add(new StringPair(in.readString(), in.readString()));
        }
        if (!pairs.isEmpty() && message.properties().get(Corrections.EDITED_FROM) instanceof String id) {
            markAsCorrected(pairs, new StringPair(Corrections.EDITED_FROM, id));
        }
        pairs.forEach(pair -> out.userProperty(pair.key, pair.value));
        return !pairs.isEmpty();
    }

    /** The pairs have the mark already if a subscriber has forwarded a correction. */
    private static void markAsCorrected(List<StringPair> pairs, StringPair mark) {
        if (!pairs.contains(mark)) {
            pairs.removeIf(pair -> pair.key.equals(mark.key));
            pairs.add(mark);
        }
    }

    private static boolean fits(String text) {
        return text.indexOf(0) < 0 && ByteBufUtil.utf8Bytes(text) <= MAX_FIELD_BYTES;
    }
}
