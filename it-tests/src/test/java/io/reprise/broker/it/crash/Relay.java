package io.reprise.broker.it.crash;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/**
 * Receives a copy of each message and forwards a third of them. The broker is its only resource, so it commits in one
 * phase.
 */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue"),
            @ActivationConfigProperty(propertyName = "destination", propertyValue = Relay.QUEUE),
            @ActivationConfigProperty(propertyName = "subscriptions", propertyValue = "crash/work/>"),
            @ActivationConfigProperty(propertyName = "autoCreate", propertyValue = "true"),
            @ActivationConfigProperty(propertyName = "accessType", propertyValue = "non-exclusive"),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "5")
        })
public class Relay implements MessageListener {
    static final String QUEUE = "crash-relay";

    @Resource(lookup = "java:/jms/RepriseConnectionFactory")
    private ConnectionFactory connections;

    @Override
    public void onMessage(Message message) {
        try {
            LoadMessage work = LoadMessage.of(message);
            if (work.isForwarded()) {
                try (JMSContext context = connections.createContext()) {
                    context.createProducer().send(context.createQueue(Relayed.QUEUE), work.toMessage(context));
                }
            }
        } catch (JMSException failure) {
            throw new IllegalStateException(failure);
        }
    }
}
