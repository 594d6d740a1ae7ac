package io.reprise.broker.ra.outbound;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.VpnEndListeners;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.AdapterEnvironmentProvider;
import io.reprise.broker.ra.environment.Login;
import io.reprise.broker.ra.jms.ConnectionSettings;
import io.reprise.broker.ra.jms.JmsErrors;
import io.reprise.broker.ra.jms.RepriseConnection;
import io.reprise.broker.ra.xa.VpnXaResource;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ConnectionEvent;
import jakarta.resource.spi.ConnectionEventListener;
import jakarta.resource.spi.ConnectionRequestInfo;
import jakarta.resource.spi.LocalTransaction;
import jakarta.resource.spi.ManagedConnection;
import jakarta.resource.spi.ManagedConnectionMetaData;
import jakarta.resource.spi.ResourceAdapterInternalException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.security.auth.Subject;
import javax.transaction.xa.XAResource;
import org.apache.qpid.jms.JmsSession;
import org.jspecify.annotations.Nullable;

/**
 * A pooled connection to a VPN [JCA 2.1 §6.5.4]. The underlying client connection is opened with the first handle, so
 * XA recovery, which takes no handle, holds no resources. Each handle has its own session, which closes with it. Used
 * by one application at a time, and also by container and transaction manager threads.
 */
final class RepriseManagedConnection implements ManagedConnection {
    private final AdapterEnvironmentProvider adapter;
    private final String vpnName;
    private final Login login;
    private final ConnectionSettings settings;
    private final ConnectionParticipant participant = new ConnectionParticipant();
    private final VpnXaResource resource;
    private final ManagedLocalTransaction localTransaction;
    private final List<ConnectionEventListener> listeners = new CopyOnWriteArrayList<>();
    private final List<PooledSession> handles = new ArrayList<>();
    private @Nullable RepriseConnection connection;
    private @Nullable PrintWriter logWriter;
    private boolean destroyed;
    private Runnable stopWatchingVpn = () -> {};
    private volatile boolean broken;
    private volatile boolean disconnectAtCleanup;

    RepriseManagedConnection(
            AdapterEnvironmentProvider adapter, String vpnName, Login login, ConnectionSettings settings) {
        this.adapter = adapter;
        this.vpnName = vpnName;
        this.login = login;
        this.settings = settings;
        this.resource = VpnXaResource.of(adapter.vpn(vpnName), participant, adapter.sharedDataSource());
        this.localTransaction = new ManagedLocalTransaction(resource);
    }

    String vpnName() {
        return vpnName;
    }

    Login login() {
        return login;
    }

    /** Returns a new handle with its own session. */
    @Override
    public PooledSession getConnection(Subject subject, ConnectionRequestInfo request) throws ResourceException {
        PooledSession handle = new PooledSession();
        attach(handle);
        return handle;
    }

    /** Moves the handle to a new session of this connection. */
    @Override
    public void associateConnection(Object handle) throws ResourceException {
        if (!(handle instanceof PooledSession pooledSession)) {
            throw new ResourceAdapterInternalException("not a connection handle of this adapter: " + handle);
        }
        pooledSession.detach();
        attach(pooledSession);
    }

    /** Detaches every handle and closes its session, which discards uncommitted local work. */
    @Override
    public void cleanup() throws ResourceException {
        List<PooledSession> remaining;
        synchronized (this) {
            remaining = List.copyOf(handles);
            handles.clear();
        }
        remaining.forEach(PooledSession::detach);
        if (disconnectAtCleanup) {
            disconnectAtCleanup = false;
            disconnect();
        }
        RepriseConnection open = currentConnection();
        if (open != null) {
            try {
                open.stop();
            } catch (JMSException e) {
                throw new ResourceException("the connection is broken", e);
            }
        }
    }

    @Override
    public void destroy() throws ResourceException {
        synchronized (this) {
            destroyed = true;
        }
        disconnect();
    }

    synchronized boolean isValid() {
        return !destroyed && !broken;
    }

    /** Closes the underlying connection on return to the pool; the next handle opens a new one. */
    void disconnectAtCleanup() {
        disconnectAtCleanup = true;
    }

    private void disconnect() throws ResourceException {
        RepriseConnection open;
        synchronized (this) {
            stopWatchingVpn.run();
            open = connection;
            connection = null;
        }
        if (open != null) {
            try {
                open.close();
            } catch (JMSException e) {
                throw new ResourceException("the connection did not close cleanly", e);
            }
        }
    }

    @Override
    public XAResource getXAResource() {
        return resource;
    }

    @Override
    public LocalTransaction getLocalTransaction() {
        return localTransaction;
    }

    @Override
    public ManagedConnectionMetaData getMetaData() {
        return new RepriseManagedConnectionMetaData(login.username());
    }

    @Override
    public void addConnectionEventListener(ConnectionEventListener listener) {
        listeners.add(listener);
    }

    @Override
    public void removeConnectionEventListener(ConnectionEventListener listener) {
        listeners.remove(listener);
    }

    @Override
    public void setLogWriter(PrintWriter out) {
        logWriter = out;
    }

    @Override
    public @Nullable PrintWriter getLogWriter() {
        return logWriter;
    }

    /** Returns whether sends and receives are currently part of a transaction that the container controls. */
    boolean isInTransaction() {
        return participant.isJoined();
    }

    void start() throws JMSException {
        RepriseConnection open = currentConnection();
        if (open != null) {
            open.start();
        }
    }

    void handleClosed(PooledSession handle) {
        synchronized (this) {
            handles.remove(handle);
        }
        ConnectionEvent event = new ConnectionEvent(this, ConnectionEvent.CONNECTION_CLOSED);
        event.setConnectionHandle(handle);
        listeners.forEach(listener -> listener.connectionClosed(event));
    }

    void localTransactionEnded(PooledSession handle, boolean committed) {
        ConnectionEvent event = new ConnectionEvent(
                this,
                committed ? ConnectionEvent.LOCAL_TRANSACTION_COMMITTED : ConnectionEvent.LOCAL_TRANSACTION_ROLLEDBACK);
        event.setConnectionHandle(handle);
        for (ConnectionEventListener listener : listeners) {
            if (committed) {
                listener.localTransactionCommitted(event);
            } else {
                listener.localTransactionRolledback(event);
            }
        }
    }

    /** Reports a connection error, so that the pool discards this connection. */
    private void onConnectionError(JMSException e) {
        broken = true;
        ConnectionEvent event = new ConnectionEvent(this, ConnectionEvent.CONNECTION_ERROR_OCCURRED, e);
        listeners.forEach(listener -> listener.connectionErrorOccurred(event));
    }

    private void attach(PooledSession handle) throws ResourceException {
        try {
            ensureConnected();
            handle.attach(this);
        } catch (JMSException e) {
            throw new ResourceException("no session: " + e.getMessage(), e);
        }
        synchronized (this) {
            handles.add(handle);
        }
    }

    /** Creates a session. In a container transaction the requested mode is ignored [JMS 3.1 §12.5]. */
    JmsSession createSession(PooledSession.Options options) throws JMSException {
        int mode = isInTransaction() ? Session.AUTO_ACKNOWLEDGE : options.sessionMode();
        return ensureConnected().createSession(mode, options.domain(), options.temporaries());
    }

    private synchronized @Nullable RepriseConnection currentConnection() {
        return connection;
    }

    private synchronized RepriseConnection ensureConnected() throws JMSException {
        if (destroyed) {
            throw new jakarta.jms.IllegalStateException("the connection was destroyed");
        }
        if (connection == null) {
            RepriseConnection opened = connect();
            opened.setExceptionListener(this::onConnectionError);
            participant.connectionOpened(opened::branch);
            connection = opened;
        }
        return connection;
    }

    private RepriseConnection connect() throws JMSException {
        try {
            AdapterEnvironment environment = adapter.environment();
            BrokerSpi broker = environment.engine().broker();
            RepriseConnection opened = RepriseConnection.open(
                    broker,
                    Caller.client(vpnName, login.authenticate(broker, vpnName)),
                    settings,
                    environment.shortTasks());
            opened.branch().refuseWorkWhen(environment.transactions()::isRolledBack);
            stopWatchingVpn =
                    broker.shared(VpnEndListeners.class, VpnEndListeners::new).add(vpnName, reason -> broken = true);
            return opened;
        } catch (BrokerException e) {
            throw JmsErrors.of(e);
        }
    }
}
