package io.reprise.broker.ra.jms.message;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.message.SpecialProperties;
import io.reprise.broker.model.message.VendorProperty;
import io.reprise.broker.model.topic.TopicName;
import java.util.Map;
import org.apache.qpid.jms.JmsDestination;
import org.apache.qpid.jms.message.JmsMessage;
import org.jspecify.annotations.Nullable;

/** Converts an application's Jakarta Messaging messages to the broker's messages. */
public final class OutboundMessages {
    private OutboundMessages() {}

    /**
     * Returns the message to store, which shares no state that the application can still modify. Throws if the
     * destination is missing or invalid, or if only one of publisher id and sequence is set.
     */
    static Message toStore(MessageFacade facade) {
        if (facade.input != null && facade.isWritten()) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    "message body",
                    "both " + StreamProperties.INPUT + " and written values",
                    "one of them");
        }
        MessageHeaders headers = facade.headers();
        MessageProperties properties = facade.properties();
        MessageBuilder builder = Message.to(topicOf(headers.context, headers.destination()))
                .deliveryMode(headers.persistent ? DeliveryMode.PERSISTENT : DeliveryMode.NON_PERSISTENT)
                .priority(headers.priority)
                .ttlMillis(headers.ttlMillis)
                .deliveryTimeMillis(deliveryTimeMillis(headers, properties))
                .messageId(headers.messageId)
                .senderTimestampMillis(headers.timestampMillis)
                .correlationId(headers.correlationId)
                .replyTo(headers.replyTo() == null ? null : topicOf(headers.context, headers.replyTo()))
                .type(headers.type)
                .contentType(facade.defaultContentType())
                .body(facade.kind(), facade.isStreamed() ? MessageFacade.NO_BYTES : facade.storedBody());
        apply(builder, properties, facade instanceof ObjectBody body ? body.temporaries() : NestedTemporaries.NONE);
        return facade.largeBody == null ? builder.build() : builder.build().withBody(facade.largeBody);
    }

    /** Sets a remote client's properties and the fields that they stand for. Rejects invalid vendor properties. */
    public static void applyProperties(MessageBuilder builder, Map<String, Object> values) {
        values.forEach(VendorProperty::check);
        MessageProperties properties = new MessageProperties(values, null);
        apply(builder.deliveryTimeMillis(scheduledTimeMillis(properties)), properties, NestedTemporaries.NONE);
    }

    private static void apply(MessageBuilder builder, MessageProperties properties, NestedTemporaries temporaries) {
        VendorProperty.setFields(builder, properties::getExplicit, properties::get);
        builder.dmqEligible(SpecialProperties.isDmqEligible(properties.get(SpecialProperties.PRESERVE_UNDELIVERED)));
        NonStandardProperties.store(properties.toStore(), temporaries, builder);
    }

    /** Returns the delivery time: 0 if the message is not delayed, {@code Long.MAX_VALUE} after an overflow. */
    private static long deliveryTimeMillis(MessageHeaders headers, MessageProperties properties) {
        if (!headers.delayed) {
            return scheduledTimeMillis(properties);
        }
        return headers.deliveryTimeMillis < 0 ? Long.MAX_VALUE : headers.deliveryTimeMillis;
    }

    private static TopicName topicOf(MessageContext context, @Nullable JmsDestination destination) {
        if (destination == null) {
            throw BrokerException.refused(ErrorCode.INVALID_TOPIC, "destination", "none", "a queue or a topic");
        }
        return context.topicOf(destination);
    }

    /** Returns whether the message sets the delivery mode property, which overrides the connection's default. */
    public static boolean hasExplicitMode(JmsMessage message) {
        MessageProperties properties = ((MessageFacade) message.getFacade()).properties();
        return properties.getExplicit(VendorProperty.DELIVERY_MODE.propertyName()) != null;
    }

    private static long scheduledTimeMillis(MessageProperties properties) {
        return SpecialProperties.scheduledTimeMillis(properties.getExplicit(SpecialProperties.SCHEDULED_DELIVERY));
    }
}
