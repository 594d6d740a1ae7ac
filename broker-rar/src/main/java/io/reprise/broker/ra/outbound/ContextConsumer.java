package io.reprise.broker.ra.outbound;

import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import org.apache.qpid.jms.JmsConsumer;
import org.apache.qpid.jms.JmsMessageConsumer;
import org.apache.qpid.jms.JmsSession;
import org.jspecify.annotations.Nullable;

/** The consumer of a context in a container. It cannot have a listener [JMS 3.1 §12.2]. One thread at a time. */
final class ContextConsumer extends JmsConsumer {
    private final ConnectionHandle parent;

    ContextConsumer(ConnectionHandle parent, JmsSession session, JmsMessageConsumer consumer) {
        super(session, consumer);
        this.parent = parent;
    }

    @Override
    public @Nullable Message receive() {
        return parent.call(() -> super.receive());
    }

    @Override
    public @Nullable Message receive(long timeoutMillis) {
        return parent.call(() -> super.receive(timeoutMillis));
    }

    @Override
    public @Nullable Message receiveNoWait() {
        return parent.call(() -> super.receiveNoWait());
    }

    @Override
    public <T> @Nullable T receiveBody(Class<T> type) {
        return parent.call(() -> super.receiveBody(type));
    }

    @Override
    public <T> @Nullable T receiveBody(Class<T> type, long timeoutMillis) {
        return parent.call(() -> super.receiveBody(type, timeoutMillis));
    }

    @Override
    public <T> @Nullable T receiveBodyNoWait(Class<T> type) {
        return parent.call(() -> super.receiveBodyNoWait(type));
    }

    @Override
    public MessageListener getMessageListener() {
        throw Forbidden.inContainerUnchecked("JMSConsumer.getMessageListener");
    }

    @Override
    public void setMessageListener(MessageListener listener) {
        throw Forbidden.inContainerUnchecked("JMSConsumer.setMessageListener");
    }
}
