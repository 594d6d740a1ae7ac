package io.reprise.broker.it.adapter.probe;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Has settings from older servers. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = "java:app/jms/Work"),
            @ActivationConfigProperty(propertyName = "subscriptionDurability", propertyValue = "Durable"),
            @ActivationConfigProperty(propertyName = "useDLQ", propertyValue = "true"),
            @ActivationConfigProperty(propertyName = "dLQMaxResent", propertyValue = "1"),
            @ActivationConfigProperty(propertyName = "dLQJNDIName", propertyValue = "java:app/jms/Failed")
        })
public class LegacyWorker implements MessageListener {
    @Override
    public void onMessage(Message message) {
        ProbeLog.add("Worker called");
        throw new IllegalStateException("Expected failure");
    }
}
