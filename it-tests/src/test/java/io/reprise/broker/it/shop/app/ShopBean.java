package io.reprise.broker.it.shop.app;

import jakarta.ejb.EJBException;
import jakarta.inject.Inject;
import jakarta.jms.JMSConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import jakarta.persistence.PersistenceContext;
import java.util.Objects;

/** What the shop's beans have in common: text messages and the table of orders. */
public abstract class ShopBean {
    public static final String ACCOUNTS_PROPERTY = "shop.accounts";
    public static final String RECEIPTS = "receipts";

    static final String FACTORY = "java:/jms/RepriseConnectionFactory";

    @PersistenceContext
    EntityManager database;

    @Inject
    @JMSConnectionFactory(FACTORY)
    JMSContext jms;

    /**
     * Updates one of three accounts so that the order of events matters, and writes the new balance to the journal and to a receipt. Some
     * first attempts then fail. It does nothing unless {@link #ACCOUNTS_PROPERTY} is set.
     */
    void book(Message message) {
        if (!Boolean.getBoolean(ACCOUNTS_PROPERTY)) {
            return;
        }
        String event = text(message);
        int amount = Math.floorMod(event.hashCode(), 1_000);
        database.createNativeQuery("UPDATE account SET balance = (3 * balance + ?) % 1000003 WHERE id = ?")
                .setParameter(1, amount)
                .setParameter(2, amount % 3)
                .executeUpdate();
        String line = event + " = "
                + database.createNativeQuery("SELECT balance FROM account WHERE id = ?")
                        .setParameter(1, amount % 3)
                        .getSingleResult();
        database.createNativeQuery("INSERT INTO journal VALUES (?)")
                .setParameter(1, line)
                .executeUpdate();
        jms.createProducer().send(jms.createQueue(RECEIPTS), line);
        try {
            if (amount % 17 == 0 && !message.getJMSRedelivered()) {
                throw new IllegalStateException("The account is busy");
            }
        } catch (JMSException failure) {
            throw new EJBException(failure);
        }
    }

    /** Locks the row, and so also waits for an insert whose XA commit was interrupted. */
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
