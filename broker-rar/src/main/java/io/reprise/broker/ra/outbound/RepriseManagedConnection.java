package io.reprise.broker.ra.outbound;

import io.reprise.broker.ra.environment.AdapterEnvironmentProvider;
import io.reprise.broker.ra.environment.Login;
import io.reprise.broker.ra.environment.ServerTransactions;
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
 * A pooled connection to a VPN [JCA 2.1 §6.5.4]. A pool gives a transaction one connection, whoever asks [WILDFLY.md 96], so this has a
 * client connection for each user, and one XA branch for all. A client connection is opened with its first session, so
 * XA recovery, which takes no handle, holds no resources. Each handle has its own session, which closes with it. Used
 * by one application at a time, and also by container and transaction manager threads.
 */
sealed class RepriseManagedConnection implements ManagedConnection permits UnpooledConnection {
    /** Each client connection has a thread. */
    private static final int MAX_IDLE_USERS = 4;

    private final RepriseManagedConnectionFactory factory;
    private final String vpnName;
    private final ConnectionParticipant participant = new ConnectionParticipant(this::onJoin);
    private final UserConnections users = new UserConnections(participant, this::onConnectionError, this::refusesWork);
    private final VpnXaResource resource;
    private final ManagedLocalTransaction localTransaction;
    private final List<ConnectionEventListener> listeners = new CopyOnWriteArrayList<>();
    private final List<PooledSession> handles = new ArrayList<>();
    private volatile Login latestLogin;
    private volatile @Nullable ServerTransactions transactions;
    private @Nullable PrintWriter logWriter;
    private boolean destroyed;
    private volatile boolean disconnectAtCleanup;

    RepriseManagedConnection(RepriseManagedConnectionFactory factory, String vpnName, Login login) {
        AdapterEnvironmentProvider adapter = factory.adapter();
        this.factory = factory;
        this.vpnName = vpnName;
        this.latestLogin = login;
        this.resource = VpnXaResource.of(adapter.vpn(vpnName), participant, adapter.sharedDataSource());
        this.localTransaction = new ManagedLocalTransaction(resource);
    }

    String vpnName() {
        return vpnName;
    }

    Login latestLogin() {
        return latestLogin;
    }

    UserConnections users() {
        return users;
    }

    /** Returns a new handle. It connects only for its session, because a failure here would make the pool destroy other users' work. */
    @Override
    public PooledSession getConnection(Subject subject, ConnectionRequestInfo request) throws ResourceException {
        Login login = factory.login(subject, request);
        latestLogin = login;
        PooledSession handle = new PooledSession(login);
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
        users.removeWithdrawn().forEach(user -> Quietly.close(user::close));
        users.removeAllBut(MAX_IDLE_USERS).forEach(user -> Quietly.close(user::close));
        try {
            for (UserConnection user : users.all()) {
                user.client().stop();
            }
        } catch (JMSException e) {
            throw new ResourceException("the connection is broken", e);
        }
    }

    @Override
    public void destroy() {
        synchronized (this) {
            destroyed = true;
        }
        disconnect();
    }

    synchronized boolean isValid() {
        return !destroyed && !users.isAnyBroken();
    }

    /** Closes the client connections on return to the pool; the next handle opens a new one. */
    void disconnectAtCleanup() {
        disconnectAtCleanup = true;
    }

    void disconnect() {
        users.removeAllBut(0).forEach(user -> Quietly.close(user::close));
    }

    /** Takes a client connection without sessions back, if it is of use. */
    void keepOrClose(UserConnection user) {
        synchronized (this) {
            if (!destroyed
                    && !user.isBroken()
                    && users.find(user.login()) == null
                    && users.all().size() < MAX_IDLE_USERS) {
                users.add(user);
                return;
            }
        }
        Quietly.close(user::close);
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
        return new RepriseManagedConnectionMetaData(latestLogin.username());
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

    /** Called before each use of a session, without a lock. The container enlists a pooled connection. */
    void beforeUse() {}

    boolean refusesWork() {
        return transactions().isRolledBack();
    }

    void onJoin() {
        if (factory.getTracking() && transactions().isActive()) {
            // The server runs this before the pool's own synchronization [WILDFLY.md 97].
            transactions().afterCompletion(this::handOverOpenSessions);
        }
    }

    void leaveBranch() {
        participant.leave();
    }

    private void handOverOpenSessions() {
        List<PooledSession> open = handles();
        if (!open.isEmpty()) {
            new UnpooledConnection(factory, this).takeOver(open);
        }
    }

    /** XA recovery can create this connection before the adapter has started, and a transaction can end after it has stopped. */
    ServerTransactions transactions() {
        ServerTransactions known = transactions;
        if (known == null) {
            known = factory.adapter().environment().transactions();
            transactions = known;
        }
        return known;
    }

    synchronized List<PooledSession> handles() {
        return List.copyOf(handles);
    }

    synchronized void addHandle(PooledSession handle) {
        handles.add(handle);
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
        ConnectionEvent event = new ConnectionEvent(this, ConnectionEvent.CONNECTION_ERROR_OCCURRED, e);
        listeners.forEach(listener -> listener.connectionErrorOccurred(event));
    }

    private void attach(PooledSession handle) throws ResourceException {
        try {
            handle.attach(this);
        } catch (JMSException e) {
            throw new ResourceException("no session: " + e.getMessage(), e);
        }
        addHandle(handle);
    }

    /** Creates a session. In a container transaction the requested mode is ignored [JMS 3.1 §12.5]. */
    JmsSession createSession(Login login, PooledSession.Options options) throws JMSException {
        int mode = isInTransaction() ? Session.AUTO_ACKNOWLEDGE : options.sessionMode();
        return connectionOf(login).client().createSession(mode, options.domain(), options.temporaries());
    }

    private synchronized UserConnection connectionOf(Login login) throws JMSException {
        if (destroyed) {
            throw new jakarta.jms.IllegalStateException("the connection was destroyed");
        }
        UserConnection user = users.find(login);
        if (user == null) {
            user = UserConnection.open(factory, vpnName, login);
            users.add(user);
        }
        return user;
    }
}
