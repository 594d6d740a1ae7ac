package io.reprise.broker.ra.jms.message;

import jakarta.jms.JMSException;
import jakarta.jms.MessageFormatException;
import jakarta.jms.StreamMessage;
import org.apache.qpid.jms.message.JmsMessage;

/**
 * Wraps a received message that has no body, so that {@code receiveBody} throws as its Javadoc requires. The library
 * would consume the message and return null, which looks like a timeout. All other receive methods call {@link #copy},
 * which returns the real message.
 */
public final class BodilessMessage extends JmsMessage {
    private final JmsMessage message;

    private BodilessMessage(JmsMessage message) {
        super(message.getFacade());
        this.message = message;
    }

    /** Returns the message itself if it has a body. */
    public static JmsMessage wrap(JmsMessage message) {
        return message instanceof StreamMessage || message.getFacade().hasBody()
                ? message
                : new BodilessMessage(message);
    }

    @Override
    public boolean isBodyAssignableTo(@SuppressWarnings("rawtypes") Class target) throws JMSException {
        throw new MessageFormatException("The message has no body; use receive instead of receiveBody");
    }

    @Override
    public JmsMessage copy() throws JMSException {
        JmsMessage copy = message.copy();
        copy.onDispatch();
        copy.setAcknowledgeCallback(getAcknowledgeCallback());
        copy.setValidatePropertyNames(isValidatePropertyNames());
        return copy;
    }
}
