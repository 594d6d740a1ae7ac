package io.reprise.broker.ra.jms;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.QueueSender;
import org.apache.qpid.jms.JmsDestination;
import org.apache.qpid.jms.JmsTopicPublisher;
import org.apache.qpid.jms.meta.JmsProducerId;
import org.jspecify.annotations.Nullable;

/** A producer that applications can cast to the interface of either domain, as they can on Artemis. */
final class SenderAndPublisher extends JmsTopicPublisher implements QueueSender {
    SenderAndPublisher(JmsProducerId id, RepriseSession session, @Nullable JmsDestination destination)
            throws JMSException {
        super(id, session, destination);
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
