package io.reprise.broker.ra.jms;

import jakarta.jms.Destination;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.QueueSender;
import jakarta.jms.Topic;
import org.apache.qpid.jms.JmsDestination;
import org.apache.qpid.jms.JmsTopicPublisher;
import org.apache.qpid.jms.meta.JmsProducerId;
import org.jspecify.annotations.Nullable;

/** A producer that applications can cast to the interface of either domain, as they can on Artemis. */
final class SenderAndPublisher extends JmsTopicPublisher implements QueueSender {
    private final @Nullable Destination given;

    /** @param given the destination that the application passed in, which it gets back */
    SenderAndPublisher(
            JmsProducerId id, RepriseSession session, @Nullable Destination given, @Nullable JmsDestination resolved)
            throws JMSException {
        super(id, session, resolved);
        this.given = given;
    }

    @Override
    public @Nullable Destination getDestination() throws IllegalStateException {
        checkClosed();
        return given;
    }

    @Override
    public @Nullable Topic getTopic() throws IllegalStateException {
        return (Topic) getDestination();
    }

    @Override
    public @Nullable Queue getQueue() throws JMSException {
        return (Queue) getDestination();
    }

    @Override
    public void send(Queue queue, Message message) throws JMSException {
        super.send(queue, message);
    }

    @Override
    public void send(Queue queue, Message message, int deliveryMode, int priority, long timeToLive)
            throws JMSException {
        super.send(queue, message, deliveryMode, priority, timeToLive);
    }
}
