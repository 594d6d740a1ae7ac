package io.reprise.broker.it.crash;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Writes a row for each message that {@link Relay} forwarded. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue"),
            @ActivationConfigProperty(propertyName = "destination", propertyValue = Relayed.QUEUE),
            @ActivationConfigProperty(propertyName = "autoCreate", propertyValue = "true"),
            @ActivationConfigProperty(propertyName = "accessType", propertyValue = "non-exclusive"),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "3")
        })
public class Relayed implements MessageListener {
    static final String QUEUE = "crash-relayed";
    static final String STEP = "relayed";

    @Inject
    private EffectTable effects;

    @Override
    public void onMessage(Message message) {
        effects.add(message, STEP);
    }
}
