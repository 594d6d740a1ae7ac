package io.reprise.broker.it.junit;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Fails until a system property says that its service is up. */
@MessageDriven(
        activationConfig =
                @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = "java:/queue/bean"))
public class Mailer implements MessageListener {
    static final String SERVICE_UP = "mail.up";

    @Override
    public void onMessage(Message message) {
        if (!Boolean.getBoolean(SERVICE_UP)) {
            throw new IllegalStateException("The mail server is down");
        }
    }
}
