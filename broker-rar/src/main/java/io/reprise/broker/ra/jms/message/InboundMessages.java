package io.reprise.broker.ra.jms.message;

import io.reprise.broker.model.delivery.StoredMessage;
import io.reprise.broker.model.message.Message;
import org.apache.qpid.jms.message.JmsMessage;

/**
 * Deliveries as Jakarta Messaging messages: what listeners, message-driven beans and receivers see. Bodies and properties are decoded
 * when they are asked for, and copied when they are changed: what a consumer does never reaches the stored message [spec 1.2].
 */
public final class InboundMessages {
    /** Marks a stored text message whose text is null rather than empty. */
    public static final String NULL_TEXT_CONTENT_TYPE = TextBody.NULL_CONTENT_TYPE;

    private InboundMessages() {}

    /** The message of a delivery, read-only as received messages are [JMS 3.1 §3.10]. Its acknowledge() does nothing. */
    public static jakarta.jms.Message of(StoredMessage delivery, MessageContext context) {
        return sealed(unsealed(delivery, context));
    }

    /** Like {@link #of}, with {@code JMSRedelivered} set even if no attempt was counted. */
    public static jakarta.jms.Message redelivered(StoredMessage delivery, MessageContext context) {
        JmsMessage message = unsealed(delivery, context);
        message.getFacade().setRedelivered(true);
        return sealed(message);
    }

    private static JmsMessage sealed(JmsMessage message) {
        message.setReadOnlyBody(true);
        message.setReadOnlyProperties(true);
        return message;
    }

    /** Like {@link #of}, but not read-only yet. */
    public static JmsMessage unsealed(StoredMessage delivery, MessageContext context) {
        Message stored = delivery.message();
        MessageHeaders headers = MessageHeaders.of(delivery, context);
        MessageProperties properties = new MessageProperties(stored.properties(), new ReceivedFacts(delivery));
        byte[] body = stored.body();
        return switch (stored.bodyKind()) {
            case NONE -> new ClientMessages.Empty(new MessageFacade(headers, properties));
            case TEXT -> new ClientMessages.OfText(new TextBody(headers, properties, hasText(stored) ? body : null));
            case BYTES -> new ClientMessages.OfBytes(new BytesBody(headers, properties, body));
            case MAP -> new ClientMessages.OfMap(new MapBody(headers, properties, body));
            case STREAM -> new ClientMessages.OfStream(new StreamBody(headers, properties, body));
            case OBJECT -> new ClientMessages.OfObject(new ObjectBody(headers, properties, body));
        };
    }

    /** False only for a text message whose text is null. */
    public static boolean hasText(Message stored) {
        return stored.body().length > 0 || !TextBody.NULL_CONTENT_TYPE.equals(stored.contentType());
    }
}
