package io.reprise.broker.it.crash;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Topic;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.util.Random;

/** Publishes single messages or transacted batches, and records their outcomes. */
@ApplicationScoped
public class LoadPublisher {

    /** The system property with the pause after each message. It keeps a long run from outpacing the beans. */
    static final String PAUSE_MILLIS = "crash.pauseMillis";

    /** A publisher whose name ends so also inserts a row in each XA transaction, before or after it sends. */
    static final String INSERTS_FIRST = "-inserts-first";

    static final String INSERTS_LAST = "-inserts-last";

    private static final long BACKOFF_MILLIS = 20;
    private static final int FILL_BYTES_PER_COMMIT = 100_000;

    @Resource(lookup = "java:/jms/RepriseConnectionFactory")
    private ConnectionFactory connections;

    @Resource
    private UserTransaction transaction;

    @Resource(lookup = "java:/TransactionManager")
    private TransactionManager transactions;

    @Inject
    private LoadSwitch loadSwitch;

    @Inject
    private EffectTable effects;

    static boolean inserts(String publisher) {
        return publisher.endsWith(INSERTS_FIRST) || publisher.endsWith(INSERTS_LAST);
    }

    void publishUntilOff(String publisher, int batch, Random random, boolean lastResources) throws IOException {
        try (AckRecord record = AckRecord.open(publisher)) {
            for (int first = 1; !loadSwitch.isOff(); first += batch) {
                int last = first + batch - 1;
                long pauseMillis = BACKOFF_MILLIS;
                record.sending(first, last);
                try {
                    if (trySend(publisher, first, last, random, lastResources)) {
                        record.acknowledged(first, last);
                        pauseMillis = batch * Long.getLong(PAUSE_MILLIS, 0);
                    }
                } catch (RollbackException rejection) {
                    record.rolledBack(first, last);
                }
                loadSwitch.awaitOff(pauseMillis);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Publishes messages numbered from 1, in large transactions. */
    void fill(String topic, int count, int bodyBytes) {
        String body = "x".repeat(bodyBytes);
        int batch = FILL_BYTES_PER_COMMIT / bodyBytes;
        try {
            for (int first = 1; first <= count; first += batch) {
                transaction.begin();
                try (JMSContext context = connections.createContext()) {
                    JMSProducer producer = context.createProducer();
                    Topic destination = context.createTopic(topic);
                    for (int number = first; number < first + batch && number <= count; number++) {
                        producer.send(destination, new LoadMessage(topic, number, body, false).toMessage(context));
                    }
                }
                transaction.commit();
            }
        } catch (Exception failure) {
            throw new IllegalStateException("Cannot fill " + topic, failure);
        } finally {
            rollBackIfActive();
        }
    }

    /** Inserts a row and sends a message in a transaction that blocks until the server is killed. */
    void stall(String publisher, SenderPosition position) {
        try {
            transaction.begin();
            insertOrSend(publisher, position.insertsFirst);
            if (position.isBetween) {
                CrashPoint.stallingInPrepare(publisher).enlistNow(transactions);
            }
            insertOrSend(publisher, !position.insertsFirst);
            if (!position.isBetween) {
                CrashPoint.stallingInPrepare(publisher).enlistNow(transactions);
            }
            transaction.commit();
        } catch (Exception failure) {
            throw new IllegalStateException("Cannot stall " + publisher, failure);
        } finally {
            rollBackIfActive();
        }
    }

    private void insertOrSend(String publisher, boolean insert) throws JMSException {
        if (insert) {
            effects.addSent(publisher, 1);
        } else {
            send(publisher, 1, 1, new Random(1), false);
        }
    }

    private boolean trySend(String publisher, int first, int last, Random random, boolean lastResources)
            throws RollbackException {
        boolean transacted = last > first || inserts(publisher);
        try {
            if (transacted) {
                transaction.begin();
            }
            if (publisher.endsWith(INSERTS_FIRST)) {
                effects.addSent(publisher, first);
            }
            send(publisher, first, last, random, lastResources);
            if (publisher.endsWith(INSERTS_LAST)) {
                effects.addSent(publisher, first);
            }
            if (transacted) {
                transaction.commit();
            }
            return true;
        } catch (JMSRuntimeException | JMSException | NotSupportedException | SystemException rejection) {
            return false;
        } catch (jakarta.transaction.HeuristicMixedException
                | jakarta.transaction.HeuristicRollbackException rejection) {
            return false;
        } finally {
            rollBackIfActive();
        }
    }

    private void send(String publisher, int first, int last, Random random, boolean lastResources) throws JMSException {
        try (JMSContext context = connections.createContext()) {
            for (int number = first; number <= last; number++) {
                LoadMessage next = LoadMessage.next(publisher, number, random, lastResources);
                context.createProducer().send(context.createTopic(topic(publisher)), next.toMessage(context));
            }
        }
    }

    private void rollBackIfActive() {
        try {
            if (transaction.getStatus() != Status.STATUS_NO_TRANSACTION) {
                transaction.rollback();
            }
        } catch (SystemException failure) {
            throw new IllegalStateException(failure);
        }
    }

    private static String topic(String publisher) {
        return "crash/work/" + publisher;
    }
}
