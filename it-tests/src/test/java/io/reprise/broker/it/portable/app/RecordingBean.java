package io.reprise.broker.it.portable.app;

import jakarta.ejb.EJBException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Records each text. A descriptor or a subclass makes it a message-driven bean. */
public class RecordingBean implements MessageListener {
    @Override
    public void onMessage(Message message) {
        try {
            Received.add(message.getBody(String.class));
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }
}
