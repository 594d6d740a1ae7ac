package io.reprise.broker.it.adapter.probe;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Selects Artemis through the connection factory in its activation properties. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = "java:app/jms/News"),
            @ActivationConfigProperty(propertyName = "connectionFactoryLookup", propertyValue = "java:/JmsXA")
        })
public class LegacyReader implements MessageListener {
    @Override
    public void onMessage(Message message) {
        ProbeLog.add("Reader called");
    }
}
