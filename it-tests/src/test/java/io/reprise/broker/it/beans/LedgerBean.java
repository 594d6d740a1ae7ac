package io.reprise.broker.it.beans;

import jakarta.annotation.Resource;
import jakarta.ejb.MessageDrivenContext;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.PersistenceException;
import jakarta.persistence.Table;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;

/** Writes one row through JPA. The message's text chooses how the transaction fails. */
@SuppressWarnings("NullAway.Init")
public class LedgerBean implements MessageListener {
    @PersistenceContext
    private EntityManager entities;

    @Resource(lookup = "java:/jms/RepriseConnectionFactory")
    private ConnectionFactory factory;

    @Resource
    private MessageDrivenContext container;

    @Resource
    private TransactionSynchronizationRegistry transaction;

    @Entity
    @Table(name = "entries")
    public static class Entry {
        @Id
        public String id = UUID.randomUUID().toString();

        public String name = id;

        public String parent;
    }

    @Override
    public void onMessage(Message message) {
        Entry entry = new Entry();
        entities.persist(entry);
        try {
            switch (message.getBody(String.class)) {
                case "duplicate" -> entry.name = "taken";
                case "orphan" -> entry.parent = "missing";
                case "long" -> entry.name = "x".repeat(100);
                case "rollback" -> container.setRollbackOnly();
                case "swallowed" -> flushQuietly(entry);
                case "slow" -> outlastTheTransaction();
                case "full" -> sendToFullQueue();
                case "truncate" ->
                    entities.createNativeQuery("TRUNCATE entries").executeUpdate();
                case "ann", "bob" ->
                    throw new IllegalArgumentException("Unknown customer " + message.getBody(String.class));
                case "declined", "expired" -> BankLibrary.refuse(message.getBody(String.class));
                default -> {}
            }
        } catch (JMSException e) {
            throw new IllegalArgumentException(e);
        }
    }

    private void flushQuietly(Entry entry) {
        entry.name = "taken";
        try {
            entities.flush();
        } catch (PersistenceException ignored) {
            // Hibernate has marked the transaction for rollback.
        }
    }

    private void outlastTheTransaction() {
        while (transaction.getTransactionStatus() != Status.STATUS_ROLLEDBACK) {
            LockSupport.parkNanos(10_000_000);
        }
    }

    private void sendToFullQueue() {
        try (JMSContext context = factory.createContext()) {
            context.createProducer().send(context.createQueue("full"), "x".repeat(200_000));
        }
    }
}
