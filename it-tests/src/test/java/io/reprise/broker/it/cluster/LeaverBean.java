package io.reprise.broker.it.cluster;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Holds the login of the user {@code leaver} in {@link WithdrawnLoginIT}. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "leaver"),
            @ActivationConfigProperty(propertyName = "user", propertyValue = "leaver"),
            @ActivationConfigProperty(propertyName = "password", propertyValue = LoginHolders.PASSWORD)
        })
public class LeaverBean implements MessageListener {
    @Override
    public void onMessage(Message message) {}
}
