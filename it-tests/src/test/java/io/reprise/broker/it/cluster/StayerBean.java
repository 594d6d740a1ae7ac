package io.reprise.broker.it.cluster;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Holds the login of the user {@code stayer} in {@link WithdrawnLoginIT}. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "stayer"),
            @ActivationConfigProperty(propertyName = "user", propertyValue = "stayer"),
            @ActivationConfigProperty(propertyName = "password", propertyValue = LoginHolders.PASSWORD)
        })
public class StayerBean implements MessageListener {
    @Override
    public void onMessage(Message message) {}
}
