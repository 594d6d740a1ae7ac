package io.reprise.broker.it.shop.app;

import jakarta.ejb.EJBException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import jakarta.persistence.PersistenceContext;
import java.util.Objects;

/** What the shop's beans have in common: text messages and the table of orders. */
public abstract class ShopBean {
    static final String FACTORY = "java:/jms/RepriseConnectionFactory";

    @PersistenceContext
    EntityManager database;

    /** Locks the row, and so also waits for an insert whose XA commit has reached the broker first. */
    ShopOrder lock(String id) {
        return Objects.requireNonNull(
                database.find(ShopOrder.class, Integer.valueOf(id), LockModeType.PESSIMISTIC_WRITE), "No order " + id);
    }

    static String text(Message message) {
        try {
            return message.getBody(String.class);
        } catch (JMSException failure) {
            throw new EJBException(failure);
        }
    }
}
