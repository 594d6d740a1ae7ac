package io.reprise.broker.ra.core.message;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.StoredMessage;
import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.VendorProperty;
import io.reprise.broker.model.spi.artemis.OriginProperties;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.ra.jms.message.CoreEnvelope;
import io.reprise.broker.ra.jms.message.CorrelationId;
import io.reprise.broker.ra.jms.message.NestedTemporaries;
import io.reprise.broker.ra.jms.message.ReceivedProperties;
import io.reprise.broker.ra.live.LiveDelivery;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.core.message.impl.CoreMessage;
import org.jspecify.annotations.Nullable;

/**
 * Turns stored messages into core messages for one consumer. Thread-safe.
 *
 * @param prefixed whether the consumer's address has a prefix such as {@code jms.queue.}
 */
public record CoreEncoder(CoreNames names, boolean prefixed) {
    /** Without those that would change a forwarded copy: it would be sent as a direct message, or dropped as a duplicate. */
    private static final Set<VendorProperty> VENDOR_PROPERTIES = EnumSet.complementOf(
            EnumSet.of(VendorProperty.DELIVERY_MODE, VendorProperty.PUBLISHER_ID, VendorProperty.PUBLISHER_SEQUENCE));

    /** Returns {@code JMSXDeliveryCount}. A message that a lost client may have seen appears as redelivered. */
    public static int deliveryCount(StoredMessage stored) {
        return stored.deliveryCount() + (stored instanceof Delivery delivery && delivery.doubted() ? 1 : 0);
    }

    /** Returns the body as it is stored, in Artemis's encoding. */
    public static byte[] body(Message message) {
        return CoreBodies.encode(message, message.body());
    }

    /** Like {@link #body}, with {@linkplain NestedDestinations destinations} that this consumer can use. */
    public byte[] usableBody(Message message) {
        return message.bodyKind() == BodyKind.OBJECT
                ? CoreBodies.encode(message, new NestedDestinations(names, prefixed).translate(message))
                : body(message);
    }

    /** Returns the message with an empty body. */
    public CoreMessage headers(StoredMessage stored, long nowMillis) {
        Message message = stored.message();
        CoreEnvelope envelope = CoreEnvelope.of(message);
        CoreMessage core = new CoreMessage(0, 512);
        core.setType(CoreBodies.type(message.bodyKind()))
                .setDurable(message.deliveryMode() == DeliveryMode.PERSISTENT)
                .setPriority((byte) priority(stored))
                .setTimestamp(message.senderTimestampMillis())
                .setExpiration(expirationMillis(stored, envelope, nowMillis))
                .setAddress(names.address(message.topic(), prefixed));
        properties(stored, envelope).forEach(core::putObjectProperty);
        core.setRoutingType(message.topic().isQueueTopic() ? RoutingType.ANYCAST : RoutingType.MULTICAST);
        if (message.messageId() != null) {
            core.setUserID(names.messageIds().uuidOf(message.messageId()));
            if (!message.messageId().equals(MessageIdAliases.text(core.getUserID()))) {
                core.putStringProperty(CoreProperties.NATIVE_ID, message.messageId());
            }
        }
        return core;
    }

    /** The client drops a message whose time has passed, so the sender's time is used only while the endpoint agrees with it. */
    private static long expirationMillis(StoredMessage stored, CoreEnvelope envelope, long nowMillis) {
        long sent = envelope.expirationMillis();
        return sent > nowMillis && sent <= stored.expirationMillis() ? sent : stored.expirationMillis();
    }

    private Map<String, @Nullable Object> properties(StoredMessage stored, CoreEnvelope envelope) {
        Message message = stored.message();
        Map<String, @Nullable Object> properties = new HashMap<>();
        message.properties().forEach((name, value) -> properties.put(CoreProperties.coreName(name), value));
        ReceivedProperties received = new ReceivedProperties(stored);
        for (VendorProperty property : VENDOR_PROPERTIES) {
            Object value = received.value(property);
            if (value != null) {
                properties.put(property.propertyName(), value);
            }
        }
        properties.putAll(envelope.properties());
        NestedTemporaries.of(envelope).entries().keySet().forEach(properties::remove);
        for (String name : OriginProperties.NAMES) {
            Optional.ofNullable(received.origin(name)).ifPresent(value -> properties.put(name, value));
        }
        properties.compute(CoreProperties.REPLY_TO, (name, sent) -> replyAddress(message.replyTo(), sent));
        if (message.correlationId() != null) {
            properties.put(
                    CoreProperties.CORRELATION_ID,
                    CorrelationId.isBinary(message.correlationId())
                            ? CorrelationId.toBytes(message.correlationId())
                            : message.correlationId());
        }
        if (message.type() != null) {
            properties.put(CoreProperties.TYPE, message.type());
        }
        if (message.deliveryTimeMillis() > 0) {
            properties.put(CoreProperties.DELIVERY_TIME, message.deliveryTimeMillis());
        }
        return properties;
    }

    /** Keeps the sender's text if it means the same to this client. */
    private @Nullable Object replyAddress(@Nullable TopicName replyTo, @Nullable Object sent) {
        return replyTo == null || (sent instanceof String text && replyTo.equals(names.replyTo(text)))
                ? sent
                : names.replyAddress(replyTo, prefixed);
    }

    /** The client sorts its buffer by priority, so a mirror's urgent value would overtake the {@code RESET} before it. */
    private static int priority(StoredMessage stored) {
        return stored instanceof LiveDelivery live && live.isMirrored()
                ? Message.DEFAULT_PRIORITY
                : stored.message().priority();
    }
}
