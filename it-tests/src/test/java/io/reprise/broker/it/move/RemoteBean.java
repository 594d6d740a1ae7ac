package io.reprise.broker.it.move;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.MessageListener;

/** Connects over the network, by its deployment descriptor. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = "java:/jms/news"),
            @ActivationConfigProperty(propertyName = "subscriptionDurability", propertyValue = "Durable"),
            @ActivationConfigProperty(propertyName = "clientId", propertyValue = "RemoteBean"),
            @ActivationConfigProperty(propertyName = "subscriptionName", propertyValue = "news"),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "2"),
            @ActivationConfigProperty(
                    propertyName = "messageSelector",
                    propertyValue = "JMSPriority > 3 OR number >= 0\n")
        })
public class RemoteBean extends SubscriberBean implements MessageListener {}
