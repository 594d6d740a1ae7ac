package io.reprise.broker.it.shop;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.MessageListener;

@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = Counter.SERIAL),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "1")
        })
public class SerialCounter extends Counter implements MessageListener {}
