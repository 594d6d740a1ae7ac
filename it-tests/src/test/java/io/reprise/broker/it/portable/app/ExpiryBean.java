package io.reprise.broker.it.portable.app;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Consumes WildFly's stock expiry queue. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = "java:/jms/queue/ExpiryQueue")
        })
public class ExpiryBean extends ConfiguredBean implements MessageListener {
    @Override
    void handle(Message message, String text, int attempt) throws JMSException {
        Received.add(text + " expired from " + message.getStringProperty("_AMQ_ORIG_QUEUE"));
    }
}
