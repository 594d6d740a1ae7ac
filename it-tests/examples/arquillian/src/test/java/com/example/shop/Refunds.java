package com.example.shop;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Has a deliberate mistake, for {@link MistypedBeanIT}. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "refunds"),
            @ActivationConfigProperty(propertyName = "maxRedelivery", propertyValue = "three")
        })
public class Refunds implements MessageListener {
    @Override
    public void onMessage(Message message) {}
}
