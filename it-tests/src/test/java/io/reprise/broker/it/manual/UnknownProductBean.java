package io.reprise.broker.it.manual;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Fails as the tutorial's bean does for an unknown product, but needs no database. {@code TutorialIT} runs the real bean. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "orders"),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "1"),
            @ActivationConfigProperty(propertyName = "maxRedelivery", propertyValue = "3"),
            @ActivationConfigProperty(propertyName = "redeliveryDelayEnabled", propertyValue = "true")
        })
public class UnknownProductBean implements MessageListener {
    @Override
    public void onMessage(Message order) {
        try {
            throw new IllegalArgumentException(
                    "Unknown product: " + order.getBody(String.class).split(",", -1)[1]);
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }
}
