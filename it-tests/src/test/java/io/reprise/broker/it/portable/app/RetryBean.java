package io.reprise.broker.it.portable.app;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Always fails. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = "java:/cfg/retry")
        })
public class RetryBean extends ConfiguredBean implements MessageListener {
    @Override
    void handle(Message message, String text, int attempt) {
        fail(text, attempt);
    }
}
