package io.reprise.broker.it.portable.app;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Fails all but the good messages. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = "java:/failing/plain"),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "1")
        })
public class PickyBean extends ConfiguredBean implements MessageListener {
    @Override
    void handle(Message message, String text, int attempt) {
        failUnlessGood(text);
    }

    static void failUnlessGood(String text) {
        Received.add(text);
        if (!text.endsWith("good")) {
            throw new IllegalStateException(text);
        }
    }
}
