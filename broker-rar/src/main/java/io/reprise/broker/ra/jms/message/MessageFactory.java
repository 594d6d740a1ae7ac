package io.reprise.broker.ra.jms.message;

import jakarta.jms.JMSException;
import java.io.Serializable;
import org.apache.qpid.jms.message.JmsBytesMessage;
import org.apache.qpid.jms.message.JmsMapMessage;
import org.apache.qpid.jms.message.JmsMessage;
import org.apache.qpid.jms.message.JmsMessageFactory;
import org.apache.qpid.jms.message.JmsObjectMessage;
import org.apache.qpid.jms.message.JmsStreamMessage;
import org.apache.qpid.jms.message.JmsTextMessage;
import org.jspecify.annotations.Nullable;

/** Creates the messages that an application fills and sends. Thread-safe. */
public record MessageFactory(MessageContext context) implements JmsMessageFactory {

    @Override
    public JmsMessage createMessage() {
        return new ClientMessages.Empty(new MessageFacade(new MessageHeaders(context), new MessageProperties()));
    }

    @Override
    public JmsTextMessage createTextMessage(@Nullable String payload) {
        TextBody body = new TextBody(context);
        body.setText(payload);
        return new ClientMessages.OfText(body);
    }

    @Override
    public JmsTextMessage createTextMessage() {
        return createTextMessage(null);
    }

    @Override
    public JmsBytesMessage createBytesMessage() {
        return new ClientMessages.OfBytes(new BytesBody(context));
    }

    @Override
    public JmsMapMessage createMapMessage() {
        return new ClientMessages.OfMap(new MapBody(context));
    }

    @Override
    public JmsStreamMessage createStreamMessage() {
        return new ClientMessages.OfStream(new StreamBody(context));
    }

    @Override
    public JmsObjectMessage createObjectMessage(@Nullable Serializable payload) throws JMSException {
        JmsObjectMessage message = createObjectMessage();
        if (payload != null) {
            message.setObject(payload);
        }
        return message;
    }

    @Override
    public JmsObjectMessage createObjectMessage() {
        return new ClientMessages.OfObject(new ObjectBody(context));
    }
}
