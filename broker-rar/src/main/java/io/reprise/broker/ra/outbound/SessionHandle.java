package io.reprise.broker.ra.outbound;

import jakarta.jms.BytesMessage;
import jakarta.jms.Destination;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageListener;
import jakarta.jms.MessageProducer;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import jakarta.jms.QueueReceiver;
import jakarta.jms.QueueSender;
import jakarta.jms.QueueSession;
import jakarta.jms.StreamMessage;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import jakarta.jms.TextMessage;
import jakarta.jms.Topic;
import jakarta.jms.TopicPublisher;
import jakarta.jms.TopicSession;
import jakarta.jms.TopicSubscriber;
import jakarta.jms.XAQueueSession;
import jakarta.jms.XATopicSession;
import java.io.Serializable;
import javax.transaction.xa.XAResource;
import org.apache.qpid.jms.JmsMessageConsumer;
import org.apache.qpid.jms.JmsMessageProducer;
import org.apache.qpid.jms.JmsSession;
import org.jspecify.annotations.Nullable;

/**
 * The session that an application in a container holds. It wraps the client library's session and rejects the calls
 * that Jakarta EE forbids [JMS 3.1 §12.2, WILDFLY.md 27]. It is unusable once it is closed or the container has taken
 * its connection back. Not thread-safe.
 */
final class SessionHandle implements QueueSession, TopicSession, XAQueueSession, XATopicSession {
    private final ConnectionHandle parent;
    private final PooledSession pooled;
    private final XAResource resource;

    SessionHandle(ConnectionHandle parent, PooledSession pooled) throws JMSException {
        this.parent = parent;
        this.pooled = pooled;
        this.resource = pooled.connection().getXAResource();
    }

    @Override
    public void close() throws JMSException {
        pooled.close();
    }

    JmsSession session() throws IllegalStateException {
        pooled.beforeUse();
        return pooled.session();
    }

    private RepriseManagedConnection connection() throws IllegalStateException {
        pooled.beforeUse();
        return pooled.connection();
    }

    /** Returns the resource that the container enlists. The application need not enlist it. */
    @Override
    public XAResource getXAResource() {
        return resource;
    }

    @Override
    public SessionHandle getSession() throws JMSException {
        session();
        return this;
    }

    @Override
    public QueueSession getQueueSession() throws JMSException {
        return getSession();
    }

    @Override
    public TopicSession getTopicSession() throws JMSException {
        return getSession();
    }

    @Override
    public boolean getTransacted() throws JMSException {
        return connection().isInTransaction() || session().getTransacted();
    }

    @Override
    public int getAcknowledgeMode() throws JMSException {
        return connection().isInTransaction() ? SESSION_TRANSACTED : session().getAcknowledgeMode();
    }

    @Override
    public void commit() throws JMSException {
        RepriseManagedConnection owner = requireNotEnlisted("commit");
        parent.run(session()::commit);
        owner.localTransactionEnded(pooled, true);
    }

    @Override
    public void rollback() throws JMSException {
        RepriseManagedConnection owner = requireNotEnlisted("rollback");
        session().rollback();
        owner.localTransactionEnded(pooled, false);
    }

    @Override
    public void recover() throws JMSException {
        requireNotEnlisted("recover");
        session().recover();
    }

    private RepriseManagedConnection requireNotEnlisted(String operation) throws JMSException {
        RepriseManagedConnection owner = connection();
        if (owner.isInTransaction()) {
            throw new IllegalStateException(operation + ": the session is enlisted in a JTA transaction");
        }
        return owner;
    }

    @Override
    public MessageListener getMessageListener() throws JMSException {
        throw Forbidden.inContainer("Session.getMessageListener");
    }

    @Override
    public void setMessageListener(MessageListener listener) throws JMSException {
        throw Forbidden.inContainer("Session.setMessageListener");
    }

    /** Always throws, because this method is meant only for application servers [JMS 3.1 §12.2]. */
    @Override
    public void run() {
        throw new java.lang.IllegalStateException("Session.run is not allowed in a container");
    }

    @Override
    public void unsubscribe(String name) throws JMSException {
        session().unsubscribe(name);
    }

    private ConsumerHandle wrapConsumer(MessageConsumer delegate) {
        return new ConsumerHandle(parent, (JmsMessageConsumer) delegate);
    }

    @Override
    public MessageProducer createProducer(@Nullable Destination destination) throws JMSException {
        return new ProducerHandle(parent, (JmsMessageProducer) session().createProducer(destination));
    }

    @Override
    public QueueSender createSender(@Nullable Queue queue) throws JMSException {
        return new SenderHandle(parent, (JmsMessageProducer) session().createProducer(queue));
    }

    @Override
    public TopicPublisher createPublisher(@Nullable Topic topic) throws JMSException {
        return new PublisherHandle(parent, (JmsMessageProducer) session().createProducer(topic));
    }

    @Override
    public MessageConsumer createConsumer(Destination destination) throws JMSException {
        return wrapConsumer(session().createConsumer(destination));
    }

    @Override
    public MessageConsumer createConsumer(Destination destination, @Nullable String selector) throws JMSException {
        return wrapConsumer(session().createConsumer(destination, selector));
    }

    @Override
    public MessageConsumer createConsumer(Destination destination, @Nullable String selector, boolean noLocal)
            throws JMSException {
        return wrapConsumer(session().createConsumer(destination, selector, noLocal));
    }

    @Override
    public MessageConsumer createSharedConsumer(Topic topic, String name) throws JMSException {
        return wrapConsumer(session().createSharedConsumer(topic, name));
    }

    @Override
    public MessageConsumer createSharedConsumer(Topic topic, String name, @Nullable String selector)
            throws JMSException {
        return wrapConsumer(session().createSharedConsumer(topic, name, selector));
    }

    @Override
    public MessageConsumer createDurableConsumer(Topic topic, String name) throws JMSException {
        return wrapConsumer(session().createDurableConsumer(topic, name));
    }

    @Override
    public MessageConsumer createDurableConsumer(Topic topic, String name, @Nullable String selector, boolean noLocal)
            throws JMSException {
        return wrapConsumer(session().createDurableConsumer(topic, name, selector, noLocal));
    }

    @Override
    public MessageConsumer createSharedDurableConsumer(Topic topic, String name) throws JMSException {
        return wrapConsumer(session().createSharedDurableConsumer(topic, name));
    }

    @Override
    public MessageConsumer createSharedDurableConsumer(Topic topic, String name, @Nullable String selector)
            throws JMSException {
        return wrapConsumer(session().createSharedDurableConsumer(topic, name, selector));
    }

    @Override
    public TopicSubscriber createDurableSubscriber(Topic topic, String name) throws JMSException {
        return wrapConsumer(session().createDurableSubscriber(topic, name));
    }

    @Override
    public TopicSubscriber createDurableSubscriber(Topic topic, String name, @Nullable String selector, boolean noLocal)
            throws JMSException {
        return wrapConsumer(session().createDurableSubscriber(topic, name, selector, noLocal));
    }

    @Override
    public QueueReceiver createReceiver(Queue queue) throws JMSException {
        return wrapConsumer(session().createConsumer(queue));
    }

    @Override
    public QueueReceiver createReceiver(Queue queue, @Nullable String selector) throws JMSException {
        return wrapConsumer(session().createConsumer(queue, selector));
    }

    @Override
    public TopicSubscriber createSubscriber(Topic topic) throws JMSException {
        return wrapConsumer(session().createSubscriber(topic));
    }

    @Override
    public TopicSubscriber createSubscriber(Topic topic, @Nullable String selector, boolean noLocal)
            throws JMSException {
        return wrapConsumer(session().createSubscriber(topic, selector, noLocal));
    }

    @Override
    public BytesMessage createBytesMessage() throws JMSException {
        return session().createBytesMessage();
    }

    @Override
    public MapMessage createMapMessage() throws JMSException {
        return session().createMapMessage();
    }

    @Override
    public Message createMessage() throws JMSException {
        return session().createMessage();
    }

    @Override
    public ObjectMessage createObjectMessage() throws JMSException {
        return session().createObjectMessage();
    }

    @Override
    public ObjectMessage createObjectMessage(@Nullable Serializable object) throws JMSException {
        return session().createObjectMessage(object);
    }

    @Override
    public StreamMessage createStreamMessage() throws JMSException {
        return session().createStreamMessage();
    }

    @Override
    public TextMessage createTextMessage() throws JMSException {
        return session().createTextMessage();
    }

    @Override
    public TextMessage createTextMessage(@Nullable String text) throws JMSException {
        return session().createTextMessage(text);
    }

    @Override
    public Queue createQueue(String name) throws JMSException {
        return session().createQueue(name);
    }

    @Override
    public Topic createTopic(String name) throws JMSException {
        return session().createTopic(name);
    }

    @Override
    public TemporaryQueue createTemporaryQueue() throws JMSException {
        return session().createTemporaryQueue();
    }

    @Override
    public TemporaryTopic createTemporaryTopic() throws JMSException {
        return session().createTemporaryTopic();
    }

    @Override
    public QueueBrowser createBrowser(Queue queue) throws JMSException {
        return createBrowser(queue, null);
    }

    @Override
    public QueueBrowser createBrowser(Queue queue, @Nullable String selector) throws JMSException {
        return new BrowserHandle(parent, session().createBrowser(queue, selector));
    }
}
