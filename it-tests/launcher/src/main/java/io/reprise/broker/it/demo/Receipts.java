package io.reprise.broker.it.demo;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.TextMessage;
import jakarta.jms.Topic;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Records the messages that an application's beans received, in the order in which their transactions committed. */
@ApplicationScoped
public class Receipts {

    private final BlockingQueue<Receipt> committed = new LinkedBlockingQueue<>();

    @Resource
    private TransactionSynchronizationRegistry transactions;

    /**
     * Records the message when the delivery's transaction commits; after a rollback it is redelivered. Messages that
     * other publishers send to the same topics are ignored.
     */
    public void recordOnCommit(String queue, Message message) {
        if (hasRunId(message)) {
            addOnCommit(read(queue, message));
        }
    }

    void add(Receipt receipt) {
        committed.add(receipt);
    }

    void addOnCommit(Receipt receipt) {
        transactions.registerInterposedSynchronization(new Synchronization() {
            @Override
            public void beforeCompletion() {}

            @Override
            public void afterCompletion(int status) {
                if (status == Status.STATUS_COMMITTED) {
                    committed.add(receipt);
                }
            }
        });
    }

    /** Returns the next receipt, or null on timeout. */
    @Nullable
    Receipt next(long timeoutMillis) throws InterruptedException {
        return committed.poll(timeoutMillis, TimeUnit.MILLISECONDS);
    }

    void clear() {
        committed.clear();
    }

    private static boolean hasRunId(Message message) {
        try {
            return message.propertyExists(EarthquakePublisher.RUN);
        } catch (JMSException unreadable) {
            throw new IllegalStateException(unreadable);
        }
    }

    private static Receipt read(String queue, Message message) {
        try {
            Destination destination = message.getJMSDestination();
            return new Receipt(
                    queue,
                    message.getStringProperty(EarthquakePublisher.RUN),
                    message.getIntProperty(EarthquakePublisher.NUMBER),
                    destination instanceof Topic topic ? topic.getTopicName() : String.valueOf(destination),
                    Earthquake.parse(((TextMessage) message).getText()));
        } catch (JMSException unreadable) {
            throw new IllegalStateException(unreadable);
        }
    }
}
