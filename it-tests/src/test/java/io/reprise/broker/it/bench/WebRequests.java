package io.reprise.broker.it.bench;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.TemporaryQueue;
import jakarta.transaction.Status;
import jakarta.transaction.UserTransaction;
import java.time.Duration;
import javax.sql.DataSource;

/** Steps that do what a web request does: each opens a {@link JMSContext}, and closes it again. */
final class WebRequests {
    private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(30);

    private final ConnectionFactory factory;
    private final Destination destination;
    private final byte[] body;
    private final int deliveryMode;

    WebRequests(ConnectionFactory factory, String queue, int bodyBytes, int deliveryMode) {
        this.factory = factory;
        this.body = new byte[bodyBytes];
        this.deliveryMode = deliveryMode;
        try (JMSContext context = factory.createContext()) {
            this.destination = context.createQueue(queue);
        }
    }

    Load.Step sending() {
        return () -> {
            send();
            return 1;
        };
    }

    private void send() {
        try (JMSContext context = factory.createContext()) {
            context.createProducer().setDeliveryMode(deliveryMode).send(destination, body);
        }
    }

    /** The row and the message commit in two phases. */
    Load.Step insertingAndSending(UserTransaction transaction, DataSource orders) {
        return () -> {
            transaction.begin();
            try {
                InsertingBean.insertInto(orders);
                send();
                transaction.commit();
                return 1;
            } finally {
                if (transaction.getStatus() != Status.STATUS_NO_TRANSACTION) {
                    transaction.rollback();
                }
            }
        };
    }

    /** Each request has a temporary queue of its own for the reply. */
    Load.Step requesting() {
        return () -> {
            try (JMSContext context = factory.createContext()) {
                TemporaryQueue replies = context.createTemporaryQueue();
                try (JMSConsumer consumer = context.createConsumer(replies)) {
                    context.createProducer().setJMSReplyTo(replies).send(destination, body);
                    if (consumer.receive(REPLY_TIMEOUT.toMillis()) == null) {
                        throw new IllegalStateException("No reply within " + REPLY_TIMEOUT);
                    }
                }
                replies.delete();
            }
            return 1;
        };
    }
}
