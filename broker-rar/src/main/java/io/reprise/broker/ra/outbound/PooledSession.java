package io.reprise.broker.ra.outbound;

import io.reprise.broker.ra.environment.Login;
import io.reprise.broker.ra.jms.Domain;
import io.reprise.broker.ra.jms.TemporaryDestinations;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSException;
import org.apache.qpid.jms.JmsSession;
import org.jspecify.annotations.Nullable;

/**
 * The connection handle that the container tracks [JCA 2.1 §6.5.1]: one session on a pooled connection. It does not reference the
 * application's {@link SessionHandle}, so the pool does not keep a dropped connection from being garbage collected. Thread-safe.
 */
public final class PooledSession implements AutoCloseable {
    private final Login login;
    private @Nullable RepriseManagedConnection connection;
    private @Nullable Options options;
    private @Nullable JmsSession session;

    /** The parameters of the session. The mode is ignored in a JTA transaction. */
    record Options(int sessionMode, Domain domain, TemporaryDestinations temporaries) {}

    PooledSession(Login login) {
        this.login = login;
    }

    /** Creates the session, or returns the connection to the pool if that fails. */
    void open(Options sessionOptions) throws JMSException {
        try {
            synchronized (this) {
                options = sessionOptions;
                attach(connection());
            }
        } catch (JMSException | RuntimeException e) {
            Quietly.close(this::close);
            throw e;
        }
    }

    synchronized void attach(RepriseManagedConnection owner) throws JMSException {
        connection = owner;
        if (options != null) {
            session = owner.createSession(login, options);
        }
    }

    /** Keeps the session under a new owner. Returns false if it is closed. */
    synchronized boolean moveTo(RepriseManagedConnection owner) {
        if (connection == null) {
            return false;
        }
        connection = owner;
        return true;
    }

    void beforeUse() {
        RepriseManagedConnection owner;
        synchronized (this) {
            owner = connection;
        }
        if (owner != null) {
            owner.beforeUse();
        }
    }

    /** Starts delivery on the client connection of this session's user. */
    void start() throws JMSException {
        session().getConnection().start();
    }

    /** Closes the session because the container took the connection back. A JTA transaction keeps its work. */
    void detach() {
        synchronized (this) {
            connection = null;
        }
        Quietly.close(this::close);
    }

    @Override
    public void close() throws JMSException {
        RepriseManagedConnection owner;
        JmsSession leaving;
        synchronized (this) {
            owner = connection;
            leaving = session;
            connection = null;
            session = null;
        }
        try {
            if (leaving != null) {
                leaving.close();
            }
        } finally {
            if (owner != null) {
                owner.handleClosed(this);
            }
        }
    }

    /** Closes a leaked session, and its connection and thread too, because only the leak made the pool grow. */
    void closeLeaked() {
        Quietly.close(() -> {
            connection().disconnectAtCleanup();
            close();
        });
    }

    synchronized boolean isOpen() {
        return session != null;
    }

    synchronized JmsSession session() throws IllegalStateException {
        if (session == null) {
            throw new IllegalStateException("the session is closed");
        }
        return session;
    }

    synchronized RepriseManagedConnection connection() throws IllegalStateException {
        if (connection == null) {
            throw new IllegalStateException("the session is closed");
        }
        return connection;
    }
}
