package io.reprise.broker.it.cli;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Processes in order and without a delivery limit, so that a poison message blocks its queue. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "invoices"),
            @ActivationConfigProperty(propertyName = "autoCreate", propertyValue = "true"),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "1"),
            @ActivationConfigProperty(propertyName = "maxRedelivery", propertyValue = "0")
        })
public class InvoiceBean implements MessageListener {
    @Override
    public void onMessage(Message message) {
        if (isPoison(message)) {
            // The work takes a moment, which also keeps the container's log of the failures short.
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
            throw new IllegalStateException("Could not book", new SQLException("Account 4711 is closed"));
        }
    }

    private static boolean isPoison(Message message) {
        try {
            return message.getBody(String.class).equals("poison");
        } catch (JMSException e) {
            throw new IllegalStateException(e);
        }
    }
}
