package io.reprise.broker.it.cli;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.util.concurrent.atomic.AtomicInteger;

/** Fails its first two deliveries, which dead-letters the first message. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "payments"),
            @ActivationConfigProperty(propertyName = "subscriptions", propertyValue = "payments/>"),
            @ActivationConfigProperty(propertyName = "autoCreate", propertyValue = "true"),
            @ActivationConfigProperty(propertyName = "maxRedelivery", propertyValue = "2")
        })
public class PaymentBean implements MessageListener {
    private static final AtomicInteger DELIVERIES = new AtomicInteger();

    @Override
    public void onMessage(Message message) {
        if (DELIVERIES.incrementAndGet() <= 2) {
            throw new IllegalStateException("The ledger is offline");
        }
    }
}
