package io.reprise.broker.ra.jms.message;

import io.reprise.broker.model.delivery.StoredMessage;
import io.reprise.broker.model.message.Message;
import org.apache.qpid.jms.message.JmsMessage;

/**
 * Converts deliveries to the Jakarta Messaging messages that listeners, message-driven beans and receivers get. Bodies
 * and properties are decoded on demand and copied on write, so a consumer cannot modify the stored message.
 */
public final class InboundMessages {
    /** Marks a stored text message whose text is null rather than empty. */
    public static final String NULL_TEXT_CONTENT_TYPE = TextBody.NULL_CONTENT_TYPE;

    private InboundMessages() {}

    /** Returns the delivery as a read-only message [JMS 3.1 §3.10]. Its {@code acknowledge()} does nothing. */
    public static jakarta.jms.Message of(StoredMessage delivery, MessageContext context) {
        return makeReadOnly(writable(delivery, context));
    }

    /** Like {@link #of}, with {@code JMSRedelivered} set even if no attempt was counted. */
    public static jakarta.jms.Message redelivered(StoredMessage delivery, MessageContext context) {
        JmsMessage message = writable(delivery, context);
        message.getFacade().setRedelivered(true);
        return makeReadOnly(message);
    }

    private static JmsMessage makeReadOnly(JmsMessage message) {
        message.setReadOnlyBody(true);
        message.setReadOnlyProperties(true);
        return message;
    }

    /** Like {@link #of}, but not read-only yet. */
    public static JmsMessage writable(StoredMessage delivery, MessageContext context) {
        Message stored = delivery.message();
        MessageHeaders headers = MessageHeaders.of(delivery, context);
        MessageProperties properties =
                new MessageProperties(NonStandardProperties.withOrdinary(stored), new ReceivedProperties(delivery));
        byte[] body = stored.largeBody() == null ? stored.body() : MessageFacade.NO_BYTES;
        JmsMessage message = switch (stored.bodyKind()) {
            case NONE -> new ClientMessages.Empty(new MessageFacade(headers, properties));
            case TEXT -> new ClientMessages.OfText(new TextBody(headers, properties, hasText(stored) ? body : null));
            case BYTES ->
                StreamBody.RAW_CONTENT_TYPE.equals(stored.contentType())
                        ? new ClientMessages.OfStream(StreamBody.raw(headers, properties, body))
                        : new ClientMessages.OfBytes(new BytesBody(headers, properties, body));
            case MAP -> new ClientMessages.OfMap(new MapBody(headers, properties, body));
            case STREAM -> new ClientMessages.OfStream(new StreamBody(headers, properties, body));
            case OBJECT ->
                new ClientMessages.OfObject(new ObjectBody(headers, properties, body, NestedTemporaries.of(stored)));
        };
        ((MessageFacade) message.getFacade()).largeBody = stored.largeBody();
        message.setValidatePropertyNames(false); // See MessageProperties.
        return message;
    }

    /** Returns false only for a text message whose text is null. */
    public static boolean hasText(Message stored) {
        return stored.bodyLength() > 0 || !TextBody.NULL_CONTENT_TYPE.equals(stored.contentType());
    }
}
