package io.reprise.broker.it.bench;

import jakarta.ejb.EJBException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.TextMessage;
import java.util.Objects;

/** Reads each body before it counts the message, because a broker may fetch or decode a body only on request. */
public class ReadingBean implements MessageListener {
    @Override
    public void onMessage(Message message) {
        try {
            Objects.requireNonNull(
                    message instanceof TextMessage text ? text.getText() : message.getBody(byte[].class));
        } catch (JMSException failure) {
            throw new EJBException(failure);
        }
        ReceiveCounter.INSTANCE.add();
    }
}
