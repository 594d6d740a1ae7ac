package io.reprise.broker.ra.outbound;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Queue;
import jakarta.jms.QueueReceiver;
import jakarta.jms.Topic;
import jakarta.jms.TopicSubscriber;
import org.apache.qpid.jms.JmsMessageConsumer;
import org.jspecify.annotations.Nullable;

/** A consumer in a container. It cannot have a listener [JMS 3.1 §12.2]. Not thread-safe. */
final class ConsumerHandle implements QueueReceiver, TopicSubscriber {
    private final ConnectionHandle parent;
    private final JmsMessageConsumer consumer;

    ConsumerHandle(ConnectionHandle parent, JmsMessageConsumer consumer) {
        this.parent = parent;
        this.consumer = consumer;
    }

    @Override
    public @Nullable Message receive() throws JMSException {
        return parent.call(() -> consumer.receive());
    }

    @Override
    public @Nullable Message receive(long timeout) throws JMSException {
        return parent.call(() -> consumer.receive(timeout));
    }

    @Override
    public @Nullable Message receiveNoWait() throws JMSException {
        return parent.call(() -> consumer.receiveNoWait());
    }

    @Override
    public void close() throws JMSException {
        consumer.close();
    }

    @Override
    public @Nullable String getMessageSelector() throws JMSException {
        return consumer.getMessageSelector();
    }

    @Override
    public @Nullable Queue getQueue() throws JMSException {
        return ((QueueReceiver) consumer).getQueue();
    }

    @Override
    public @Nullable Topic getTopic() throws JMSException {
        return ((TopicSubscriber) consumer).getTopic();
    }

    @Override
    public boolean getNoLocal() throws JMSException {
        return ((TopicSubscriber) consumer).getNoLocal();
    }

    @Override
    public MessageListener getMessageListener() throws JMSException {
        throw Forbidden.inContainer("MessageConsumer.getMessageListener");
    }

    @Override
    public void setMessageListener(MessageListener listener) throws JMSException {
        throw Forbidden.inContainer("MessageConsumer.setMessageListener");
    }
}
