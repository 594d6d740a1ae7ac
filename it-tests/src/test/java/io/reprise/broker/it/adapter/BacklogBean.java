package io.reprise.broker.it.adapter;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;

/** Throws for the text {@code bad}, and fails in its commit for {@code bad flush}, as JPA does. */
@MessageDriven(activationConfig = @ActivationConfigProperty(propertyName = "destination", propertyValue = "bean"))
public class BacklogBean implements MessageListener {
    @Resource
    TransactionSynchronizationRegistry transaction;

    @Override
    public void onMessage(Message message) {
        try {
            switch (message.getBody(String.class)) {
                case "bad" -> throw new IllegalArgumentException("Unknown product");
                case "bad flush" -> transaction.registerInterposedSynchronization(new FailingFlush());
                default -> {}
            }
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }

    private static final class FailingFlush implements Synchronization {
        @Override
        public void beforeCompletion() {
            throw new IllegalStateException("Duplicate entry");
        }

        @Override
        public void afterCompletion(int status) {}
    }
}
