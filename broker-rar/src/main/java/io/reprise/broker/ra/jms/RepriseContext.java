package io.reprise.broker.ra.jms;

import io.reprise.broker.ra.jms.session.AcknowledgeMode;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.qpid.jms.JmsSession;
import org.jspecify.annotations.Nullable;

/** A context that no container manages. Contexts created from one another share a connection, which closes with the last of them. */
class RepriseContext extends SessionContext {
    private final RepriseConnection connection;
    private final int sessionMode;
    private final AtomicInteger openContexts;
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile @Nullable JmsSession session;

    RepriseContext(RepriseConnection connection, int sessionMode) {
        this(connection, sessionMode, new AtomicInteger());
    }

    private RepriseContext(RepriseConnection connection, int sessionMode, AtomicInteger openContexts) {
        this.connection = connection;
        this.sessionMode = sessionMode;
        this.openContexts = openContexts;
        openContexts.incrementAndGet();
    }

    @Override
    protected RepriseConnection connection() throws JMSException {
        requireOpen();
        return connection;
    }

    /** Creates the session on first use, because the client id can be set only before the first session exists. */
    @Override
    protected synchronized JmsSession session() throws JMSException {
        requireOpen();
        if (session == null) {
            session = createSession();
        }
        return session;
    }

    JmsSession createSession() throws JMSException {
        return connection.createSession(sessionMode, Domain.ANY, connection.temporaries());
    }

    @Override
    public JMSContext createContext(int mode) {
        run(() -> AcknowledgeMode.of(mode));
        return new RepriseContext(call(this::connection), mode, openContexts);
    }

    @Override
    public int getSessionMode() {
        return sessionMode;
    }

    /** Closes the context. If called from the context's own listener, the session throws and the context stays open. */
    @Override
    public void close() {
        JmsSession opened = session;
        try {
            if (opened != null) {
                run(opened::close);
            }
        } finally {
            boolean sessionClosed = opened == null || opened.isClosed();
            if (sessionClosed && closed.compareAndSet(false, true) && openContexts.decrementAndGet() == 0) {
                run(connection::close);
            }
        }
    }

    private void requireOpen() throws IllegalStateException {
        if (closed.get()) {
            throw new IllegalStateException("The JMSContext is closed");
        }
    }
}
