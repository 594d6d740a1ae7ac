package io.reprise.broker.it.portable.app;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Its back end is down for more attempts than the default limit allows. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = "java:/cfg/patient")
        })
public class PatientBean extends ConfiguredBean implements MessageListener {
    @Override
    void handle(Message message, String text, int attempt) {
        if (attempt <= 12) {
            context.setRollbackOnly();
        } else {
            Received.add(text + " handled");
        }
    }
}
