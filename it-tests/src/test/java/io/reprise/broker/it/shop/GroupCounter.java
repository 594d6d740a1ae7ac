package io.reprise.broker.it.shop;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.MessageListener;

@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = Counter.GROUPED),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "4")
        })
public class GroupCounter extends Counter implements MessageListener {}
