package io.reprise.broker.it.recovery.depot;

import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/** Passes the text of each message to a bean of the depot. */
public abstract class DepotBean implements MessageListener {
    @PersistenceContext
    EntityManager database;

    abstract void process(String text) throws Exception;

    @Override
    public void onMessage(Message message) {
        try {
            process(message.getBody(String.class));
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
