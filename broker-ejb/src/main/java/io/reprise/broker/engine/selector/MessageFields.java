package io.reprise.broker.engine.selector;

import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.PublisherStamp;
import io.reprise.broker.model.selector.Expression;
import io.reprise.broker.model.spi.ArrivedMessage;
import io.reprise.broker.model.spi.artemis.OriginProperties;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Exposes a message to a selector: the permitted header fields, the provider's properties and the application's
 * properties [JMS 3.1 §3.8.1.1]. A missing field is null, which a selector treats as unknown.
 */
record MessageFields(
        ArrivedMessage arrived, int deliveryCount, @Nullable DeadLetter deadLetter) implements Expression.Fields {
    static final String DELIVERY_MODE = "JMS_Reprise_DeliveryMode";

    @Override
    public @Nullable Object value(String name) {
        Message message = arrived.message();
        Object origin = deadLetter == null ? null : OriginProperties.value(name, message.topic(), deadLetter);
        if (origin != null) {
            return origin;
        }
        return name.startsWith("JMS")
                ? reservedField(name)
                : message.properties().get(name);
    }

    private @Nullable Object reservedField(String name) {
        Message message = arrived.message();
        return switch (name) {
            case "JMSDeliveryMode" ->
                message.deliveryMode() == DeliveryMode.PERSISTENT ? "PERSISTENT" : "NON_PERSISTENT";
            case "JMSPriority" -> message.priority();
            case "JMSMessageID" -> message.messageId();
            case "JMSTimestamp" -> arrived.timestampMillis() == 0 ? null : arrived.timestampMillis();
            case "JMSCorrelationID" -> message.correlationId();
            case "JMSType" -> message.type();
            case "JMSXDeliveryCount" -> deliveryCount;
            case DELIVERY_MODE -> message.deliveryMode().onEndpoint().name();
            case "JMS_Reprise_Retained" -> message.retained() ? true : null;
            case "JMS_Reprise_Origin" -> message.origin();
            case "JMS_Reprise_Closure" -> message.closure();
            case "JMS_Reprise_ContentType" -> message.contentType();
            case "JMS_Reprise_DeathReason" ->
                deadLetterField(letter -> letter.reason().text());
            case "JMS_Reprise_DeathQueue" -> deadLetterField(DeadLetter::endpointName);
            case "JMS_Reprise_DeathTime" -> deadLetterField(DeadLetter::timeMillis);
            case "JMS_Reprise_DeathCount" -> deadLetterField(DeadLetter::deliveryCount);
            case "JMS_Reprise_PublisherId" -> publisherField(PublisherStamp::publisherId);
            case "JMS_Reprise_PublisherSequence" -> publisherField(PublisherStamp::sequence);
            default -> message.properties().get(name);
        };
    }

    private @Nullable Object deadLetterField(Function<DeadLetter, Object> getter) {
        return deadLetter == null ? null : getter.apply(deadLetter);
    }

    private @Nullable Object publisherField(Function<PublisherStamp, Object> getter) {
        PublisherStamp stamp = arrived.message().publisher();
        return stamp == null ? null : getter.apply(stamp);
    }
}
