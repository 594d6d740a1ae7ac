package io.reprise.broker.it.wire;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import org.jboss.ejb3.annotation.ResourceAdapter;

/** Moves the messages of a durable subscription to {@code out}, through the pooled factory {@code remote}. */
@ResourceAdapter("remote")
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "news"),
            @ActivationConfigProperty(propertyName = "useJNDI", propertyValue = "false"),
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Topic"),
            @ActivationConfigProperty(propertyName = "subscriptionDurability", propertyValue = "Durable"),
            @ActivationConfigProperty(propertyName = "clientId", propertyValue = "shop"),
            @ActivationConfigProperty(propertyName = "subscriptionName", propertyValue = "news"),
            @ActivationConfigProperty(propertyName = "messageSelector", propertyValue = "JMSPriority > 0"),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "3")
        })
public class RemoteSubscriberBean implements MessageListener {
    @Resource(lookup = "java:/jms/remote")
    private ConnectionFactory factory;

    @Override
    public void onMessage(Message message) {
        try (JMSContext context = factory.createContext()) {
            context.createProducer().send(context.createQueue("out"), message);
        }
    }
}
