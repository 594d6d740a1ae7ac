package io.reprise.broker.it.adapter.probe;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** A bean with one session. Its prefetch and delivery limit come from the queue's settings. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue"),
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "it.undelivered"),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "1")
        })
public class UndeliveredBean implements MessageListener {
    @Override
    public void onMessage(Message message) {
        MessageInstructions.recordDelivery("undelivered", message).execute();
    }
}
