package io.reprise.broker.it.adapter.probe;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** A portable, non-durable topic listener that uses no Reprise-specific properties. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Topic"),
            @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = "java:/jms/topic/Quotes")
        })
public class QuotesBean implements MessageListener {
    @Override
    public void onMessage(Message message) {
        MessageInstructions.recordDelivery("quotes", message).execute();
    }
}
