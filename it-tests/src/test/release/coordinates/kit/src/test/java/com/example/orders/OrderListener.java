package com.example.orders;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** The application under test: consumes every message published below {@code orders/}. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue"),
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "orders"),
            @ActivationConfigProperty(propertyName = "subscriptions", propertyValue = "orders/>"),
            @ActivationConfigProperty(propertyName = "autoCreate", propertyValue = "true")
        })
public class OrderListener implements MessageListener {

    @Override
    public void onMessage(Message message) {
        System.getLogger("orders").log(System.Logger.Level.INFO, "Received {0}", message);
    }
}
