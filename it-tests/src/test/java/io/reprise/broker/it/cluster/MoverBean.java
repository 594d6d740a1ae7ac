package io.reprise.broker.it.cluster;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Holds the login of the user {@code mover} in {@link WithdrawnLoginIT}. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "mover"),
            @ActivationConfigProperty(propertyName = "user", propertyValue = "mover"),
            @ActivationConfigProperty(propertyName = "password", propertyValue = LoginHolders.PASSWORD)
        })
public class MoverBean implements MessageListener {
    @Override
    public void onMessage(Message message) {}
}
