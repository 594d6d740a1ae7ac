package io.reprise.broker.ra.outbound;

import io.reprise.broker.ra.environment.Login;
import io.reprise.broker.ra.environment.ServerTransactions;
import io.reprise.broker.ra.jms.Domain;
import io.reprise.broker.ra.jms.LeakDetector;
import io.reprise.broker.ra.jms.RepriseConnection;
import io.reprise.broker.ra.jms.RepriseMetaData;
import io.reprise.broker.ra.jms.TemporaryDestinations;
import jakarta.jms.ConnectionConsumer;
import jakarta.jms.ConnectionMetaData;
import jakarta.jms.Destination;
import jakarta.jms.ExceptionListener;
import jakarta.jms.IllegalStateException;
import jakarta.jms.InvalidClientIDException;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.QueueSession;
import jakarta.jms.ServerSessionPool;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import jakarta.jms.TopicSession;
import jakarta.jms.XAQueueConnection;
import jakarta.jms.XAQueueSession;
import jakarta.jms.XASession;
import jakarta.jms.XATopicConnection;
import jakarta.jms.XATopicSession;
import java.lang.ref.Reference;
import org.jspecify.annotations.Nullable;

/**
 * The connection that an application in a container holds. It uses no resources until its session is created, which
 * takes a managed connection from the pool. It allows one session at a time and no listeners [JMS 3.1 §12.2].
 * Thread-safe.
 */
final class ConnectionHandle implements XAQueueConnection, XATopicConnection {
    private final ConnectionSource source;
    private final Login login;
    private final OwnedResources resources = new OwnedResources();
    private LeakDetector.@Nullable Watch leakWatch;
    private @Nullable ServerTransactions transactions;
    private boolean started;
    private boolean closed;

    /** The resources to release if the application drops the connection. Must not reference the handle. */
    private static final class OwnedResources {
        final TemporaryDestinations temporaries = new TemporaryDestinations();
        volatile @Nullable PooledSession session;

        @Nullable
        PooledSession openSession() {
            PooledSession last = session;
            return last != null && last.isOpen() ? last : null;
        }

        void beforeUse() {
            PooledSession last = session;
            if (last != null) {
                last.beforeUse();
            }
        }

        void releaseLeaked() {
            PooledSession open = openSession();
            if (open != null) {
                open.closeLeaked();
            }
            temporaries.deleteAll();
        }
    }

    interface Call<T, E extends Exception> {
        T call() throws E;
    }

    interface Action {
        void run() throws JMSException;
    }

    ConnectionHandle(ConnectionSource source, Login login) {
        this.source = source;
        this.login = login;
    }

    /** Keeps this connection from being released as leaked during a call, which may be the application's last use of it. */
    <T, E extends Exception> T call(Call<T, E> call) throws E {
        try {
            resources.beforeUse();
            return call.call();
        } finally {
            Reference.reachabilityFence(this);
        }
    }

    void run(Action action) throws JMSException {
        try {
            resources.beforeUse();
            action.run();
        } finally {
            Reference.reachabilityFence(this);
        }
    }

    @Override
    public SessionHandle createSession(int sessionMode) throws JMSException {
        return open(sessionMode, Domain.ANY);
    }

    @Override
    public SessionHandle createSession() throws JMSException {
        return open(Session.AUTO_ACKNOWLEDGE, Domain.ANY);
    }

    @Override
    public Session createSession(boolean transacted, int acknowledgeMode) throws JMSException {
        return open(RepriseConnection.sessionMode(transacted, acknowledgeMode), Domain.ANY);
    }

    @Override
    public QueueSession createQueueSession(boolean transacted, int acknowledgeMode) throws JMSException {
        return open(RepriseConnection.sessionMode(transacted, acknowledgeMode), Domain.QUEUE);
    }

    @Override
    public TopicSession createTopicSession(boolean transacted, int acknowledgeMode) throws JMSException {
        return open(RepriseConnection.sessionMode(transacted, acknowledgeMode), Domain.TOPIC);
    }

    @Override
    public XASession createXASession() throws JMSException {
        return open(Session.AUTO_ACKNOWLEDGE, Domain.ANY);
    }

    @Override
    public XAQueueSession createXAQueueSession() throws JMSException {
        return open(Session.AUTO_ACKNOWLEDGE, Domain.QUEUE);
    }

    @Override
    public XATopicSession createXATopicSession() throws JMSException {
        return open(Session.AUTO_ACKNOWLEDGE, Domain.TOPIC);
    }

    @Override
    public synchronized void start() throws JMSException {
        requireOpen();
        started = true;
        PooledSession session = resources.openSession();
        if (session != null) {
            session.start();
        }
    }

    @Override
    public void stop() throws JMSException {
        throw Forbidden.inContainer("Connection.stop");
    }

    @Override
    public void close() throws JMSException {
        synchronized (this) {
            closed = true;
            if (leakWatch != null) {
                leakWatch.cancel();
            }
        }
        PooledSession openSession = resources.openSession();
        try {
            if (openSession != null) {
                openSession.close();
            }
        } finally {
            if (transactions != null && !resources.temporaries.isEmpty()) {
                // The caller's transaction may have sent to a temporary destination, and must still be able to commit.
                transactions.afterCompletion(resources.temporaries::deleteAll);
            }
        }
    }

    @Override
    public synchronized @Nullable String getClientID() throws JMSException {
        requireOpen();
        return source.clientId();
    }

    @Override
    public synchronized void setClientID(String clientId) throws JMSException {
        requireOpen();
        throw new InvalidClientIDException(
                "Connection.setClientID: not allowed in a container; configure the client id on the "
                        + "connection factory");
    }

    @Override
    public ConnectionMetaData getMetaData() throws JMSException {
        requireOpen();
        return RepriseMetaData.INSTANCE;
    }

    @Override
    public @Nullable ExceptionListener getExceptionListener() throws JMSException {
        requireOpen();
        return null;
    }

    @Override
    public void setExceptionListener(ExceptionListener listener) throws JMSException {
        throw Forbidden.inContainer("Connection.setExceptionListener");
    }

    @Override
    public ConnectionConsumer createConnectionConsumer(
            Destination destination, String selector, ServerSessionPool pool, int maxMessages) throws JMSException {
        throw Forbidden.inContainer("Connection.createConnectionConsumer");
    }

    @Override
    public ConnectionConsumer createConnectionConsumer(
            Queue queue, String selector, ServerSessionPool pool, int maxMessages) throws JMSException {
        throw Forbidden.inContainer("Connection.createConnectionConsumer");
    }

    @Override
    public ConnectionConsumer createConnectionConsumer(
            Topic topic, String selector, ServerSessionPool pool, int maxMessages) throws JMSException {
        throw Forbidden.inContainer("Connection.createConnectionConsumer");
    }

    @Override
    public ConnectionConsumer createSharedConnectionConsumer(
            Topic topic, String name, String selector, ServerSessionPool pool, int maxMessages) throws JMSException {
        throw Forbidden.inContainer("Connection.createSharedConnectionConsumer");
    }

    @Override
    public ConnectionConsumer createDurableConnectionConsumer(
            Topic topic, String name, String selector, ServerSessionPool pool, int maxMessages) throws JMSException {
        throw Forbidden.inContainer("Connection.createDurableConnectionConsumer");
    }

    @Override
    public ConnectionConsumer createSharedDurableConnectionConsumer(
            Topic topic, String name, String selector, ServerSessionPool pool, int maxMessages) throws JMSException {
        throw Forbidden.inContainer("Connection.createSharedDurableConnectionConsumer");
    }

    private synchronized SessionHandle open(int sessionMode, Domain domain) throws JMSException {
        requireOpen();
        if (resources.openSession() != null) {
            throw new IllegalStateException("a managed connection has one session at a time; close the other first");
        }
        PooledSession pooled = source.allocate(login);
        pooled.open(new PooledSession.Options(source.mode().sessionMode(sessionMode), domain, resources.temporaries));
        resources.session = pooled;
        if (leakWatch == null) {
            transactions = source.environment().transactions();
            leakWatch = source.watch(this, resources::releaseLeaked);
        }
        if (started) {
            pooled.start();
        }
        return new SessionHandle(this, pooled);
    }

    private void requireOpen() throws IllegalStateException {
        if (closed) {
            throw new IllegalStateException("the connection is closed");
        }
    }
}
