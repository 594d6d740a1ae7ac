package io.reprise.broker.ra.amqp.message;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.BodyLabels;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.ra.jms.message.CorrelationId;
import io.reprise.broker.ra.jms.message.OutboundMessages;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.messaging.Properties;
import org.jspecify.annotations.Nullable;

/** Turns the bytes of an AMQP transfer into a message to store. Java objects are never deserialized. */
public final class AmqpDecoder {
    private AmqpDecoder() {}

    /**
     * Decodes a message. With a null {@code target} it is routed by its {@code to}. Throws {@code PARSE_ERROR} for
     * malformed bytes, or the code for an invalid address or property.
     */
    public static Message decode(byte[] encoded, @Nullable TopicName target, String origin, long nowMillis) {
        Sections message = parse(() -> new Sections(encoded));
        MappedBody body = parse(() -> MappedBody.of(message));
        Properties fields = message.properties();
        MessageBuilder builder = Message.to(target == null ? destination(message) : target)
                .deliveryMode(message.header().isDurable() ? DeliveryMode.PERSISTENT : DeliveryMode.NON_PERSISTENT)
                .priority(Byte.toUnsignedInt(message.header().getPriority()))
                .ttlMillis(ttlMillis(message, nowMillis))
                .messageId(JmsMapping.idText(fields.getMessageId()))
                .senderTimestampMillis(Math.max(0, fields.getCreationTime()))
                .correlationId(
                        fields.getCorrelationId() instanceof Binary binary
                                ? CorrelationId.ofBytes(JmsMapping.bytes(binary))
                                : JmsMapping.idText(fields.getCorrelationId()))
                .replyTo(replyTo(message))
                .type(fields.getSubject())
                .contentType(body.contentType())
                .body(body.kind(), body.bytes())
                .origin(origin)
                .envelope(AmqpEnvelope.store(message, body));
        OutboundMessages.applyProperties(builder, properties(message));
        if (message.annotation(JmsMapping.DELIVERY_TIME) instanceof Number time) {
            builder.deliveryTimeMillis(Math.max(0, time.longValue()));
        } else if (message.annotation(JmsMapping.DELIVERY_DELAY) instanceof Number delay && delay.longValue() > 0) {
            builder.deliveryTimeMillis(nowMillis + Math.min(delay.longValue(), Long.MAX_VALUE - nowMillis));
        }
        return builder.build();
    }

    /** Decodes the single body value of a control message, or throws {@code PARSE_ERROR}. */
    public static @Nullable Object bodyValue(byte[] encoded) {
        return parse(() -> {
                    Sections message = new Sections(encoded);
                    return message.bodyValues().stream()
                            .findFirst()
                            .map(Sections::requireDecodable)
                            .map(message::decode);
                })
                .orElse(null);
    }

    /** The codec reports malformed input with several unrelated runtime exceptions. */
    private static <T> T parse(Supplier<T> step) {
        try {
            return step.get();
        } catch (StackOverflowError e) {
            // The codec's depth limit does not cover every kind of nesting.
            throw new BrokerException(ErrorCode.PARSE_ERROR, "Malformed AMQP message: values are nested too deeply", e);
        } catch (RuntimeException e) {
            throw new BrokerException(ErrorCode.PARSE_ERROR, "Malformed AMQP message: " + e.getMessage(), e);
        }
    }

    private static TopicName destination(Sections message) {
        String to = message.properties().getTo();
        if (to == null) {
            throw new BrokerException(
                    ErrorCode.MISSING_PARAMETER, "A message on a link without a target address needs the field 'to'");
        }
        return Address.parse(to, Address.isJmsTopic(message.annotation(JmsMapping.DESTINATION_TYPE)))
                .topic();
    }

    /** An address that is not valid here may belong to another system; only AMQP consumers see it. */
    private static @Nullable TopicName replyTo(Sections message) {
        String address = message.properties().getReplyTo();
        try {
            return address == null
                    ? null
                    : Address.parse(address, Address.isJmsTopic(message.annotation(JmsMapping.REPLY_TO_TYPE)))
                            .topic();
        } catch (BrokerException foreign) {
            return null;
        }
    }

    /** Prefers the header's time to live to the absolute expiry time, which depends on the client's clock. */
    private static long ttlMillis(Sections message, long nowMillis) {
        if (message.header().hasTimeToLive() && message.header().getTimeToLive() > 0) {
            return message.header().getTimeToLive();
        }
        long expiry = message.properties().getAbsoluteExpiryTime();
        return expiry > 0 ? Math.max(1, expiry - nowMillis) : 0;
    }

    private static Map<String, Object> properties(Sections message) {
        Map<String, Object> properties = new LinkedHashMap<>();
        message.applicationProperties().forEach((name, amqp) -> {
            Object value = JmsMapping.propertyValue(amqp);
            if (name != null && value != null) {
                properties.put(name, value);
            }
        });
        if (properties.keySet().stream().anyMatch(EventAttributes::isAttribute)) {
            EventAttributes.normalize(properties, parse(message::timestampProperties));
        }
        Properties fields = message.properties();
        if (fields.getContentEncoding() != null) {
            properties.put(BodyLabels.CONTENT_ENCODING, fields.getContentEncoding());
        }
        if (fields.getGroupId() != null) {
            properties.put(JmsMapping.GROUP_ID, fields.getGroupId());
        }
        if (fields.hasGroupSequence()) {
            properties.put(JmsMapping.GROUP_SEQUENCE, (int) fields.getGroupSequence());
        }
        return properties;
    }
}
