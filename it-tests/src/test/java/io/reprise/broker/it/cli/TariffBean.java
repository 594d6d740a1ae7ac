package io.reprise.broker.it.cli;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Has two bugs, and names the customer in the text of one. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "tariffs"),
            @ActivationConfigProperty(propertyName = "autoCreate", propertyValue = "true"),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "4"),
            // Unlike a failure, a rejection does not slow the session down.
            @ActivationConfigProperty(propertyName = "rejectExceptions", propertyValue = "java.lang.RuntimeException")
        })
public class TariffBean implements MessageListener {
    @Override
    public void onMessage(Message message) {
        String name = customer(message);
        if (name.equals("zero")) {
            throw new ArithmeticException("/ by zero");
        }
        throw new IllegalStateException("No tariff for customer " + name);
    }

    private static String customer(Message message) {
        try {
            return message.getBody(String.class);
        } catch (JMSException e) {
            throw new IllegalArgumentException(e);
        }
    }
}
