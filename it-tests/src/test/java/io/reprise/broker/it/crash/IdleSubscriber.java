package io.reprise.broker.it.crash;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Has a temporary endpoint, which is deleted when the bean stops. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Topic"),
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "news")
        })
public class IdleSubscriber implements MessageListener {
    @Override
    public void onMessage(Message message) {}
}
