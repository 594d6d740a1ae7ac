package io.reprise.broker.it.setup;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** A bean of the second team that cannot be activated. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "hires"),
            @ActivationConfigProperty(propertyName = "vpn", propertyValue = "hr"),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "ten")
        })
public class MistypedHrBean implements MessageListener {
    @Override
    public void onMessage(Message message) {
        throw new IllegalStateException("An invalid bean must get no message");
    }
}
