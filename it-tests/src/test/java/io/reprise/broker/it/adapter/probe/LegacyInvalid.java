package io.reprise.broker.it.adapter.probe;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** A bean whose activation properties are invalid, so that it cannot be activated. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "work"),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "many")
        })
public class LegacyInvalid implements MessageListener {
    @Override
    public void onMessage(Message message) {
        ProbeLog.add("Invalid called");
    }
}
