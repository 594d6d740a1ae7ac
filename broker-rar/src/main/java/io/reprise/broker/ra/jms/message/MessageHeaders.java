package io.reprise.broker.ra.jms.message;

import io.reprise.broker.model.delivery.StoredMessage;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.ra.live.LiveDelivery;
import org.apache.qpid.jms.JmsDestination;
import org.jspecify.annotations.Nullable;

/** The Jakarta Messaging header fields of one message [JMS 3.1 §3.4]. Not thread-safe. */
final class MessageHeaders {
    final MessageContext context;

    @Nullable
    String messageId;

    @Nullable
    String correlationId;

    @Nullable
    String type;

    boolean persistent = true;
    int priority = Message.DEFAULT_PRIORITY;
    /** Epoch milliseconds, or 0 if not set. */
    long timestampMillis;
    /** Epoch milliseconds, or 0 if the message never expires. */
    long expirationMillis;
    /** Epoch milliseconds. */
    long deliveryTimeMillis;

    boolean delayed;
    /** The producer's time to live for this send, or 0 for no limit. */
    long ttlMillis;

    int deliveryCount = 1;
    boolean redelivered;
    GivenDestinations.@Nullable Given givenDestination;
    GivenDestinations.@Nullable Given givenReplyTo;
    private @Nullable TopicName destinationTopic;
    private @Nullable JmsDestination destination;
    private @Nullable TopicName replyToTopic;
    private @Nullable JmsDestination replyTo;

    MessageHeaders(MessageContext context) {
        this.context = context;
    }

    static MessageHeaders of(StoredMessage delivery, MessageContext context) {
        Message message = delivery.message();
        MessageHeaders headers = new MessageHeaders(context);
        headers.messageId = message.messageId();
        headers.correlationId = message.correlationId();
        headers.type = message.type();
        headers.persistent = message.deliveryMode() == DeliveryMode.PERSISTENT && !(delivery instanceof LiveDelivery);
        headers.priority = message.priority();
        headers.timestampMillis = message.senderTimestampMillis();
        headers.expirationMillis = expirationMillis(delivery);
        headers.deliveryTimeMillis = deliveryTimeMillis(delivery);
        headers.deliveryCount = delivery.deliveryCount();
        headers.redelivered = delivery.redelivered();
        headers.destinationTopic = message.topic();
        headers.replyToTopic = message.replyTo();
        return headers;
    }

    /** Returns the delivery time by the sender's clock: the send time plus the delivery delay [JMS 3.1 §3.4.13]. */
    private static long deliveryTimeMillis(StoredMessage delivery) {
        Message message = delivery.message();
        if (message.deliveryTimeMillis() > 0) {
            return message.deliveryTimeMillis();
        }
        return message.senderTimestampMillis() > 0 ? message.senderTimestampMillis() : delivery.spooledTimeMillis();
    }

    /**
     * Returns the expiration by the sender's clock: its timestamp plus the time to live. Returns the endpoint's
     * expiration instead if that is earlier, or if the sender set no time to live.
     */
    private static long expirationMillis(StoredMessage delivery) {
        Message message = delivery.message();
        long endpointExpiration = delivery.expirationMillis();
        if (message.ttlMillis() == 0) {
            return endpointExpiration;
        }
        long arrival = delivery.spooledTimeMillis();
        if (endpointExpiration > 0 && endpointExpiration < saturatedSum(arrival, message.ttlMillis())) {
            return endpointExpiration;
        }
        long sent = message.senderTimestampMillis();
        return saturatedSum(sent > 0 ? sent : arrival, message.ttlMillis());
    }

    private static long saturatedSum(long a, long b) {
        long sum = a + b;
        return sum < 0 ? Long.MAX_VALUE : sum;
    }

    MessageHeaders copy() {
        MessageHeaders copy = new MessageHeaders(context);
        copy.messageId = messageId;
        copy.correlationId = correlationId;
        copy.type = type;
        copy.persistent = persistent;
        copy.priority = priority;
        copy.timestampMillis = timestampMillis;
        copy.expirationMillis = expirationMillis;
        copy.deliveryTimeMillis = deliveryTimeMillis;
        copy.delayed = delayed;
        copy.ttlMillis = ttlMillis;
        copy.deliveryCount = deliveryCount;
        copy.redelivered = redelivered;
        copy.destinationTopic = destinationTopic;
        copy.destination = destination;
        copy.replyToTopic = replyToTopic;
        copy.replyTo = replyTo;
        return copy;
    }

    @Nullable
    JmsDestination destination() {
        if (destination == null && destinationTopic != null) {
            destination = context.destinationOf(destinationTopic);
        }
        return destination;
    }

    void destination(@Nullable JmsDestination value) {
        destination = value == null ? null : context.canonical(value);
        destinationTopic = null;
    }

    @Nullable
    JmsDestination replyTo() {
        if (replyTo == null && replyToTopic != null) {
            replyTo = context.destinationOf(replyToTopic);
        }
        return replyTo;
    }

    void replyTo(@Nullable JmsDestination value) {
        replyTo = value == null ? null : context.canonical(value);
        replyToTopic = null;
    }
}
