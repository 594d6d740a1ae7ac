package io.reprise.broker.ra.jms.message;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.LargeBody;
import jakarta.jms.JMSException;
import java.util.Set;
import org.apache.qpid.jms.JmsDestination;
import org.jspecify.annotations.Nullable;

/**
 * The state behind a Jakarta Messaging message: headers, properties and, in subclasses, the body. This class itself
 * represents a message without a body. It shares no mutable state with a stored message. Not thread-safe.
 */
class MessageFacade implements MessageFacadeDefaults {
    static final byte[] NO_BYTES = {};

    private static final String GROUP_ID = "JMSXGroupID";
    private static final String GROUP_SEQUENCE = "JMSXGroupSeq";
    private static final String USER_ID = "JMSXUserID";

    private final MessageHeaders headers;
    private final MessageProperties properties;

    /** The body of a received message, while it has not been read into memory or replaced. */
    @Nullable
    LargeBody largeBody;

    /** The body that the application has supplied as a stream. */
    @Nullable
    InputBody input;

    MessageFacade(MessageHeaders headers, MessageProperties properties) {
        this.headers = headers;
        this.properties = properties;
    }

    MessageHeaders headers() {
        return headers;
    }

    MessageProperties properties() {
        return properties;
    }

    BodyKind kind() {
        return BodyKind.NONE;
    }

    /** Returns the body to store. The array is never modified afterwards, so the caller need not copy it. */
    byte[] storedBody() {
        return NO_BYTES;
    }

    /** Whether the body is a {@link #largeBody} or an {@link #input}. */
    final boolean isStreamed() {
        return largeBody != null || input != null;
    }

    /** Whether the application has written to the body in the ordinary way. Asked only of a message with an {@link #input}. */
    boolean isWritten() {
        return false;
    }

    final void clearStreamed() {
        largeBody = null;
        input = null;
    }

    /** Gives a copy the same streamed body. */
    final <T extends MessageFacade> T sharingStreamed(T copy) {
        copy.largeBody = largeBody;
        copy.input = input;
        return copy;
    }

    /** Returns the large body as one array and forgets it, or returns {@code otherwise} if there is none. */
    final byte @Nullable [] takeLargeBody(byte @Nullable [] otherwise) {
        if (largeBody == null) {
            return otherwise;
        }
        byte[] whole = LargeBodies.load(largeBody);
        largeBody = null;
        return whole;
    }

    /** Returns the content type to store if the message does not set one. */
    @Nullable
    String defaultContentType() {
        return null;
    }

    @Override
    public MessageFacade copy() {
        return new MessageFacade(headers.copy(), properties.copy());
    }

    @Override
    public void clearBody() {}

    @Override
    public boolean hasBody() {
        return false;
    }

    /**
     * Returns the message to store, or the {@link BrokerException} that explains why it is invalid. Throwing here would
     * leave the application's message permanently read-only.
     */
    @Override
    public Object encodeMessage() {
        try {
            return OutboundMessages.toStore(this);
        } catch (BrokerException invalid) {
            return invalid;
        }
    }

    @Override
    public void onSend(long producerTtlMillis) {
        headers.ttlMillis = Math.max(0, producerTtlMillis);
    }

    @Override
    public void onDispatch() {}

    @Override
    public Set<String> getPropertyNames() {
        return properties.names();
    }

    @Override
    public boolean propertyExists(String name) {
        return properties.exists(name);
    }

    @Override
    public @Nullable Object getProperty(String name) {
        return properties.get(name);
    }

    @Override
    public void setProperty(String name, @Nullable Object value) throws JMSException {
        try {
            properties.set(name, value);
        } catch (BrokerException e) {
            throw headers.context.exceptionOf(e);
        }
    }

    @Override
    public void clearProperties() {
        properties.clear();
    }

    @Override
    public @Nullable String getMessageId() {
        return headers.messageId;
    }

    @Override
    public void setMessageId(@Nullable String messageId) {
        headers.messageId = messageId;
    }

    @Override
    public @Nullable Object getProviderMessageIdObject() {
        return headers.messageId;
    }

    @Override
    public void setProviderMessageIdObject(@Nullable Object messageId) {
        headers.messageId = messageId == null ? null : messageId.toString();
    }

    @Override
    public long getTimestamp() {
        return headers.timestampMillis;
    }

    @Override
    public void setTimestamp(long timestampMillis) {
        headers.timestampMillis = timestampMillis;
    }

    @Override
    public @Nullable String getCorrelationId() {
        return headers.correlationId;
    }

    @Override
    public void setCorrelationId(@Nullable String correlationId) {
        headers.correlationId = correlationId;
    }

    @Override
    public byte @Nullable [] getCorrelationIdBytes() {
        return CorrelationId.toBytes(headers.correlationId);
    }

    @Override
    public void setCorrelationIdBytes(byte @Nullable [] correlationId) {
        headers.correlationId = CorrelationId.ofBytes(correlationId);
    }

    @Override
    public boolean isPersistent() {
        return headers.persistent;
    }

    @Override
    public void setPersistent(boolean value) {
        headers.persistent = value;
    }

    @Override
    public int getDeliveryCount() {
        return headers.deliveryCount;
    }

    @Override
    public void setDeliveryCount(int deliveryCount) {
        headers.deliveryCount = deliveryCount;
    }

    @Override
    public boolean isRedelivered() {
        return headers.redelivered;
    }

    @Override
    public void setRedelivered(boolean redelivered) {
        headers.redelivered = redelivered;
    }

    @Override
    public @Nullable String getType() {
        return headers.type;
    }

    @Override
    public void setType(@Nullable String type) {
        headers.type = type;
    }

    @Override
    public int getPriority() {
        return headers.priority;
    }

    @Override
    public void setPriority(int priority) {
        headers.priority = priority;
    }

    @Override
    public long getExpiration() {
        return headers.expirationMillis;
    }

    @Override
    public void setExpiration(long expirationMillis) {
        headers.expirationMillis = expirationMillis;
    }

    @Override
    public long getDeliveryTime() {
        return headers.deliveryTimeMillis;
    }

    @Override
    public void setDeliveryTime(long deliveryTimeMillis, boolean transmit) {
        headers.deliveryTimeMillis = deliveryTimeMillis;
        headers.delayed = transmit;
    }

    @Override
    public boolean isDeliveryTimeTransmitted() {
        return headers.delayed;
    }

    @Override
    public @Nullable JmsDestination getDestination() {
        return headers.destination();
    }

    @Override
    public void setDestination(@Nullable JmsDestination destination) {
        headers.destination(destination);
    }

    @Override
    public @Nullable JmsDestination getReplyTo() {
        return headers.replyTo();
    }

    @Override
    public void setReplyTo(@Nullable JmsDestination replyTo) {
        headers.replyTo(replyTo);
    }

    @Override
    public @Nullable String getUserId() {
        return properties.get(USER_ID) instanceof String user ? user : null;
    }

    @Override
    public void setUserId(@Nullable String userId) {
        properties.setUnchecked(USER_ID, userId);
    }

    @Override
    public @Nullable String getGroupId() {
        return properties.get(GROUP_ID) instanceof String group ? group : null;
    }

    @Override
    public void setGroupId(@Nullable String groupId) {
        properties.setUnchecked(GROUP_ID, groupId);
    }

    @Override
    public int getGroupSequence() {
        return properties.get(GROUP_SEQUENCE) instanceof Number sequence ? sequence.intValue() : 0;
    }

    @Override
    public void setGroupSequence(int groupSequence) {
        properties.setUnchecked(GROUP_SEQUENCE, groupSequence == 0 ? null : groupSequence);
    }
}
