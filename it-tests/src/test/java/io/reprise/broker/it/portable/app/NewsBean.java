package io.reprise.broker.it.portable.app;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Subscribes to a topic in the application's own namespace. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = "java:app/topic/news"),
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Topic")
        })
public class NewsBean implements MessageListener {
    @Override
    public void onMessage(Message message) {
        try {
            Received.add(message.getBody(String.class) + " from topic");
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }
}
