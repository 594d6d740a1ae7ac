package io.reprise.broker.it.adapter.probe;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Requests a replay from a time in the future, which the broker must reject. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue"),
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "it.future"),
            @ActivationConfigProperty(propertyName = "autoCreate", propertyValue = "true"),
            @ActivationConfigProperty(propertyName = "replayFrom", propertyValue = "9999-01-01T00:00:00Z"),
            @ActivationConfigProperty(propertyName = "replayId", propertyValue = "future bean")
        })
public class FutureReplayBean implements MessageListener {
    @Override
    public void onMessage(Message message) {
        MessageInstructions.recordDelivery("future", message).execute();
    }
}
