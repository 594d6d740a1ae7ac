package io.reprise.broker.it.cli;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.util.concurrent.atomic.AtomicInteger;

/** Fails twice on the correlation id {@code order-1}, which dead-letters that message. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "refunds"),
            @ActivationConfigProperty(propertyName = "subscriptions", propertyValue = "refunds/>"),
            @ActivationConfigProperty(propertyName = "autoCreate", propertyValue = "true"),
            @ActivationConfigProperty(propertyName = "maxRedelivery", propertyValue = "2")
        })
public class RefundBean implements MessageListener {
    private static final AtomicInteger ATTEMPTS = new AtomicInteger();

    @Override
    public void onMessage(Message message) {
        try {
            if ("order-1".equals(message.getJMSCorrelationID()) && ATTEMPTS.incrementAndGet() <= 2) {
                throw new IllegalStateException("Could not book", new ArithmeticException("The ledger is offline"));
            }
        } catch (JMSException e) {
            throw new IllegalStateException(e);
        }
    }
}
