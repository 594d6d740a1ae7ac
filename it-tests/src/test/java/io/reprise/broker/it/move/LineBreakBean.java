package io.reprise.broker.it.move;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.MessageListener;

/** Has white space around its selector. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = "java:/jms/news"),
            @ActivationConfigProperty(propertyName = "subscriptionDurability", propertyValue = "Durable"),
            @ActivationConfigProperty(propertyName = "clientId", propertyValue = "LineBreakBean"),
            @ActivationConfigProperty(propertyName = "subscriptionName", propertyValue = "news"),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "2"),
            @ActivationConfigProperty(propertyName = "messageSelector", propertyValue = " number >= 0\n")
        })
public class LineBreakBean extends SubscriberBean implements MessageListener {}
