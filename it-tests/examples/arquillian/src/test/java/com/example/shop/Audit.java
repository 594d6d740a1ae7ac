package com.example.shop;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Has a deliberate mistake, for {@link MistypedBeanIT}: the property's name is {@code subscriptions}. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "audit"),
            @ActivationConfigProperty(propertyName = "subscription", propertyValue = "refunds/>")
        })
public class Audit implements MessageListener {
    @Override
    public void onMessage(Message message) {}
}
