package io.reprise.broker.it.bench;

import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Sends persistent messages to either broker over one long-lived connection, session and producer. It sends either
 * single messages, where each send returns once the message is durable, or batches in a local transaction. Not
 * thread-safe.
 */
final class Sender implements Load.Step {
    static final int BODY_BYTES = 1024;

    /** A destination is a topic if it has this name, or several levels. */
    static final String TOPIC = "bench-fan-out";

    private final byte[] body;
    private final int messages;
    private final Connection connection;
    private final Session session;
    private final MessageProducer producer;
    private @Nullable Bodies bodies;

    /**
     * @param messages the number of messages per transaction; 1 sends without a transaction
     */
    Sender(ConnectionFactory factory, String destination, int messages, int bodyBytes) throws JMSException {
        this.body = new byte[bodyBytes];
        this.messages = messages;
        connection = factory.createConnection();
        session = messages == 1
                ? connection.createSession(false, Session.AUTO_ACKNOWLEDGE)
                : connection.createSession(true, Session.SESSION_TRANSACTED);
        if (session.getTransacted() != messages > 1) {
            throw new IllegalStateException("the session is" + (messages > 1 ? " not" : "") + " transacted");
        }
        producer = session.createProducer(
                destination.equals(TOPIC) || destination.contains("/")
                        ? session.createTopic(destination)
                        : session.createQueue(destination));
        producer.setDeliveryMode(jakarta.jms.DeliveryMode.PERSISTENT);
    }

    /** Replaces the default, which is persistent. */
    Sender withDeliveryMode(int deliveryMode) throws JMSException {
        producer.setDeliveryMode(deliveryMode);
        return this;
    }

    /** Replaces the default body, which holds zeros. */
    Sender withBodies(Bodies prepared) {
        bodies = prepared;
        return this;
    }

    /** Writes a timestamp at the start of all following bodies. */
    void stamp(long nanos) {
        ByteBuffer.wrap(body).putLong(nanos);
    }

    @Override
    public int run() throws JMSException {
        for (int i = 0; i < messages; i++) {
            producer.send(nextMessage());
        }
        if (messages > 1) {
            session.commit();
        }
        return messages;
    }

    private Message nextMessage() throws JMSException {
        if (bodies != null) {
            return bodies.nextMessage(session);
        }
        BytesMessage message = session.createBytesMessage();
        message.writeBytes(body);
        return message;
    }

    @Override
    public void close() throws JMSException {
        connection.close();
    }
}
