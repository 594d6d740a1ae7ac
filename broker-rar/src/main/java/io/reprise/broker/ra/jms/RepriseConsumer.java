package io.reprise.broker.ra.jms;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.ra.jms.session.ClientDelivery;
import io.reprise.broker.ra.jms.session.StartGate;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Queue;
import jakarta.jms.QueueReceiver;
import jakarta.jms.Topic;
import jakarta.jms.TopicSubscriber;
import org.apache.qpid.jms.JmsDestination;
import org.apache.qpid.jms.JmsMessageConsumer;
import org.apache.qpid.jms.message.JmsInboundMessageDispatch;
import org.jspecify.annotations.Nullable;

/**
 * A consumer whose receive calls wait while the connection is stopped; see {@link StartGate}. Each kind of subscription
 * is a subclass, because the library's constructor queries the kind before this class's fields are set.
 */
class RepriseConsumer extends JmsMessageConsumer implements QueueReceiver, TopicSubscriber {
    private final Destination given;
    private final StartGate.Receiver receiver;

    /** The library asks for a listener's next message only after the listener has returned, so this is the one that it gets. */
    private volatile @Nullable Delivery latest;

    /** The destination that the application passed in, which it gets back, and the broker's name for it. */
    record Source(Destination given, JmsDestination resolved) {}

    RepriseConsumer(
            RepriseSession session,
            Source source,
            @Nullable String subscriptionName,
            @Nullable String selector,
            boolean noLocal)
            throws JMSException {
        super(session.nextConsumerId(), session, source.resolved(), subscriptionName, selector, noLocal);
        this.given = source.given();
        this.receiver = session.gate().receiver(this::requireUsable, closed::get);
    }

    @Override
    public @Nullable Message receive(long timeoutMillis) throws JMSException {
        return receiver.receive(timeoutMillis, left -> super.receive(left));
    }

    @Override
    public <T> @Nullable T receiveBody(Class<T> desired, long timeoutMillis) throws JMSException {
        return receiver.receiveBody(timeoutMillis, left -> super.receiveBody(desired, left));
    }

    @Override
    public @Nullable String getMessageSelector() throws JMSException {
        String selector = super.getMessageSelector();
        return selector == null || selector.isBlank() ? null : selector;
    }

    @Override
    public @Nullable Queue getQueue() throws JMSException {
        checkClosed();
        return getDestination().isQueue() && given instanceof Queue queue ? queue : null;
    }

    @Override
    public @Nullable Topic getTopic() throws JMSException {
        checkClosed();
        return getDestination().isTopic() && given instanceof Topic topic ? topic : null;
    }

    @Override
    public boolean getNoLocal() throws JMSException {
        checkClosed();
        return isNoLocal();
    }

    @Override
    public void onInboundMessage(JmsInboundMessageDispatch envelope) {
        latest = envelope.getConsumerInfo().isListener() && envelope.getProviderHint() instanceof ClientDelivery next
                ? next.delivery()
                : null;
        super.onInboundMessage(envelope);
    }

    @Override
    public void setMessageListener(@Nullable MessageListener listener) throws JMSException {
        super.setMessageListener(listener == null ? null : new FailureRecorder(listener));
    }

    @Override
    public @Nullable MessageListener getMessageListener() throws JMSException {
        return super.getMessageListener() instanceof FailureRecorder recorder ? recorder.listener : null;
    }

    /** Records what a listener throws, which the library would discard. */
    private final class FailureRecorder implements MessageListener {
        private final MessageListener listener;

        FailureRecorder(MessageListener listener) {
            this.listener = listener;
        }

        @Override
        public void onMessage(Message message) {
            Delivery delivery = latest;
            latest = null;
            try {
                listener.onMessage(message);
            } catch (RuntimeException thrown) {
                if (delivery != null) {
                    delivery.recordFailure(ExceptionChains.describe(ExceptionChains.of(thrown)));
                }
                throw thrown;
            }
        }
    }

    /** After each listener call, Qpid JMS requests a pull consumer's next message. It logs an error if the session has closed meanwhile. */
    @Override
    public boolean isPullConsumer() {
        return super.isPullConsumer() && (messageListener == null || !((RepriseSession) session).isClosing());
    }

    /** Starts only if the connection is started. Qpid JMS also calls this after a rollback on a stopped connection. */
    @Override
    public void start() {
        if (((RepriseSession) session).isDelivering()) {
            super.start();
        }
    }

    @Override
    protected void shutdown(@Nullable Throwable cause) throws JMSException {
        super.shutdown(cause);
        receiver.wake();
    }

    private void requireUsable() throws JMSException {
        checkClosed();
        checkMessageListener();
    }

    static final class Durable extends RepriseConsumer {
        Durable(RepriseSession session, Source topic, String name, @Nullable String selector, boolean noLocal)
                throws JMSException {
            super(session, topic, name, selector, noLocal);
        }

        @Override
        public boolean isDurableSubscription() {
            return true;
        }
    }

    static final class Shared extends RepriseConsumer {
        Shared(RepriseSession session, Source topic, String name, @Nullable String selector) throws JMSException {
            super(session, topic, name, selector, false);
        }

        @Override
        public boolean isSharedSubscription() {
            return true;
        }
    }

    static final class SharedDurable extends RepriseConsumer {
        SharedDurable(RepriseSession session, Source topic, String name, @Nullable String selector)
                throws JMSException {
            super(session, topic, name, selector, false);
        }

        @Override
        public boolean isDurableSubscription() {
            return true;
        }

        @Override
        public boolean isSharedSubscription() {
            return true;
        }
    }
}
