package io.reprise.broker.it.shop;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.MessageListener;

@MessageDriven(
        activationConfig = @ActivationConfigProperty(propertyName = "destination", propertyValue = Counter.PARALLEL))
public class ParallelCounter extends Counter implements MessageListener {}
