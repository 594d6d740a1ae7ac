package io.reprise.broker.ra.outbound;

import io.reprise.broker.ra.jms.SessionContext;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import jakarta.jms.XAJMSContext;
import javax.transaction.xa.XAResource;
import org.apache.qpid.jms.JmsMessageConsumer;
import org.apache.qpid.jms.JmsMessageProducer;
import org.apache.qpid.jms.JmsSession;
import org.jspecify.annotations.Nullable;

/** The JMSContext in a container [JMS 3.1 §12.2]. Its session is created on first use. Not thread-safe. */
final class ContextHandle extends SessionContext implements XAJMSContext {
    private final ConnectionHandle connection;
    private final int sessionMode;
    private @Nullable SessionHandle handle;

    ContextHandle(ConnectionHandle connection, int sessionMode) {
        if (sessionMode < SESSION_TRANSACTED || sessionMode > DUPS_OK_ACKNOWLEDGE) {
            throw new JMSRuntimeException("sessionMode " + sessionMode + ", allowed: 0-3");
        }
        this.connection = connection;
        this.sessionMode = sessionMode;
    }

    private synchronized SessionHandle handle() throws JMSException {
        if (handle == null) {
            handle = connection.createSession(sessionMode);
        }
        return handle;
    }

    @Override
    protected ConnectionHandle connection() {
        return connection;
    }

    @Override
    protected JmsSession session() throws JMSException {
        return handle().session();
    }

    @Override
    protected JMSProducer wrap(JmsSession session, JmsMessageProducer producer) {
        return new ContextProducer(connection, session, producer);
    }

    @Override
    protected JMSConsumer wrap(JmsSession session, JmsMessageConsumer consumer) {
        return new ContextConsumer(connection, session, consumer);
    }

    @Override
    public JMSContext createContext(int mode) {
        throw Forbidden.inContainerUnchecked("JMSContext.createContext");
    }

    @Override
    public JMSContext getContext() {
        return this;
    }

    @Override
    public XAResource getXAResource() {
        return call(this::handle).getXAResource();
    }

    @Override
    public int getSessionMode() {
        return call(() -> handle().getAcknowledgeMode());
    }

    @Override
    public void commit() {
        run(() -> handle().commit());
    }

    @Override
    public void rollback() {
        run(() -> handle().rollback());
    }

    @Override
    public void recover() {
        run(() -> handle().recover());
    }

    @Override
    public QueueBrowser createBrowser(Queue queue) {
        return createBrowser(queue, null);
    }

    @Override
    public QueueBrowser createBrowser(Queue queue, @Nullable String selector) {
        return call(() -> handle().createBrowser(queue, selector));
    }

    @Override
    public void close() {
        run(connection::close);
    }
}
