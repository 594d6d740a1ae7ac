package io.reprise.broker.it.portable.app;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Consumes a queue by its relative JNDI name. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = "queue/greetings"),
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue")
        })
public class GreetingBean implements MessageListener {
    @Override
    public void onMessage(Message message) {
        try {
            Received.add(message.getBody(String.class) + " from queue");
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }
}
