package io.reprise.broker.it.erasure;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Dead-letters every message in order, with its correlation id in the exception's text. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "failing"),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "1")
        })
public class FailingBean implements MessageListener {
    @Override
    public void onMessage(Message message) {
        try {
            throw new IllegalStateException(message.getJMSCorrelationID() + "-exception");
        } catch (JMSException e) {
            throw new IllegalStateException(e);
        }
    }
}
