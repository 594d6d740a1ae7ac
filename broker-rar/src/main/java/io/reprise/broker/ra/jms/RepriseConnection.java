package io.reprise.broker.ra.jms;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.VpnEndListeners;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.access.LoginWatch;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.ra.jms.message.MessageIds;
import io.reprise.broker.ra.jms.session.AcknowledgeMode;
import io.reprise.broker.ra.jms.session.ConnectionResources;
import io.reprise.broker.ra.jms.session.StartGate;
import io.reprise.broker.ra.jms.session.XaEnlistment;
import jakarta.jms.ConnectionMetaData;
import jakarta.jms.InvalidClientIDException;
import jakarta.jms.JMSException;
import jakarta.jms.QueueSession;
import jakarta.jms.Session;
import jakarta.jms.TopicSession;
import java.lang.ref.WeakReference;
import java.time.InstantSource;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.qpid.jms.JmsConnection;
import org.apache.qpid.jms.JmsSession;
import org.apache.qpid.jms.JmsTemporaryDestination;
import org.apache.qpid.jms.meta.JmsConnectionId;
import org.apache.qpid.jms.meta.JmsConnectionInfo;
import org.apache.qpid.jms.meta.JmsSessionId;
import org.apache.qpid.jms.policy.JmsDefaultPrefetchPolicy;
import org.jspecify.annotations.Nullable;

/**
 * A connection to a VPN in this JVM. The client library runs one thread per connection, for the exception listener.
 * That thread's context class loader is this class's loader, so that a pooled connection does not retain an
 * application's.
 */
public sealed class RepriseConnection extends JmsConnection permits RepriseXaConnection {
    private final JmsConnectionInfo info;
    private final InVmProvider provider;
    private final StartGate gate = new StartGate();
    private final TemporaryDestinations temporaries = new TemporaryDestinations();

    /** Null on a pooled connection, which shares its client id with the rest of the pool. */
    private @Nullable ClientIds clientIds;

    private volatile boolean closing;

    RepriseConnection(InVmProvider provider) throws JMSException {
        super(provider.connectionInfo(), provider);
        this.info = provider.connectionInfo();
        this.provider = provider;
        provider.resources().add(temporaries::deleteAll);
        adoptMessageFactory();
    }

    /** Constructs a plain or an XA connection. */
    interface Constructor<C extends RepriseConnection> {
        C create(InVmProvider provider) throws JMSException;
    }

    /**
     * Opens a managed connection, which may share its client id with other connections.
     *
     * @param executor runs listener wake-ups and asynchronous completions; never called while the connection closes
     * @throws JMSException if the client id is invalid
     */
    public static RepriseConnection open(
            BrokerSpi broker, Caller caller, ConnectionSettings settings, Executor executor) throws JMSException {
        return open(broker, caller, settings, executor, RepriseConnection::new);
    }

    static <C extends RepriseConnection> C open(
            BrokerSpi broker, Caller caller, ConnectionSettings settings, Executor executor, Constructor<C> constructor)
            throws JMSException {
        JmsConnectionInfo info = info(settings);
        VpnSpi vpn = broker.routing().connect(caller);
        ConsumerBinding binding = new ConsumerBinding(vpn, broker, caller, info, InstantSource.system());
        InVmProvider provider = new InVmProvider(vpn, binding, info, executor, settings);
        Thread thread = Thread.currentThread();
        ClassLoader loader = thread.getContextClassLoader();
        thread.setContextClassLoader(RepriseConnection.class.getClassLoader());
        try {
            return constructor.create(provider);
        } finally {
            thread.setContextClassLoader(loader);
        }
    }

    private static JmsConnectionInfo info(ConnectionSettings settings) {
        String id = UUID.randomUUID().toString();
        JmsConnectionInfo info = new JmsConnectionInfo(new JmsConnectionId(id));
        String clientId = settings.clientId();
        info.setClientId(clientId == null ? id : clientId, clientId != null);
        info.setUseDaemonThread(true);
        info.setValidatePropertyNames(false); // The library would also refuse to read them; see MessageProperties.
        info.setMessageIDPolicy(new MessageIds(info));
        JmsDefaultPrefetchPolicy pullOnly = new JmsDefaultPrefetchPolicy();
        pullOnly.setAll(0);
        info.setPrefetchPolicy(pullOnly);
        return info;
    }

    /**
     * Makes the library use the provider's message factory. The recovery callback is the only way to do this that does
     * not log a line for each connection.
     */
    private void adoptMessageFactory() throws JMSException {
        try {
            onConnectionRecovered(provider);
        } catch (JMSException e) {
            throw e;
        } catch (Exception e) {
            throw new JMSException(e.toString());
        }
    }

    /** Returns the hook through which an external transaction manager enlists this connection. */
    public XaEnlistment branch() {
        return provider.branch();
    }

    InVmProvider provider() {
        return provider;
    }

    StartGate gate() {
        return gate;
    }

    TemporaryDestinations temporaries() {
        return temporaries;
    }

    /**
     * Registers a connection that no pool manages. Its client id is reserved, its exception listener is notified when the VPN ends,
     * and it is released if the application drops it. The broker references it only weakly.
     */
    synchronized void registerWith(BrokerSpi broker) throws JMSException {
        ConnectionResources resources = provider.resources();
        String vpnName = provider.vpn().name();
        clientIds = ClientIds.of(broker);
        resources.addIfLeaked(LibraryThreads.of(this)::shutdown);
        resources.add(broker.shared(VpnEndListeners.class, VpnEndListeners::new)
                .add(vpnName, reportTo(new WeakReference<>(this))));
        String description = "Connection " + info.getClientId() + " to VPN '" + vpnName + "', opened by thread '"
                + Thread.currentThread().getName() + "',";
        resources.add(LeakDetector.of(broker).watch(this, description, resources::releaseOnLeak)::cancel);
        if (info.isExplicitClientID()) {
            reserve(info.getClientId());
        }
    }

    /**
     * Ends this connection when its login is withdrawn. The broker references it only weakly.
     *
     * @param beforeFailure runs before the exception listener is notified
     */
    public void failWhenWithdrawn(LoginWatch login, Runnable beforeFailure) {
        provider.resources().add(login.start(fail(new WeakReference<>(this), beforeFailure)));
    }

    private static Consumer<BrokerException> fail(WeakReference<RepriseConnection> reference, Runnable beforeFailure) {
        return cause -> {
            beforeFailure.run();
            RepriseConnection connection = reference.get();
            if (connection != null) {
                connection.onConnectionFailure(ImmediateProvider.failure(JmsErrors.of(cause)));
            }
        };
    }

    private static Consumer<BrokerException> reportTo(WeakReference<RepriseConnection> reference) {
        return reason -> {
            RepriseConnection connection = reference.get();
            if (connection != null) {
                connection.onAsyncException(JmsErrors.of(reason));
            }
        };
    }

    /**
     * Creates a session.
     *
     * @param owner the temporary destinations of the application's connection handle; the caller deletes them
     */
    public JmsSession createSession(int sessionMode, Domain domain, TemporaryDestinations owner) throws JMSException {
        JmsSessionId id = openSession(sessionMode, provider.branch());
        return startIfNeeded(new RepriseSession(this, id, sessionMode, domain, owner));
    }

    @Override
    public Session createSession(boolean transacted, int mode) throws JMSException {
        checkClosedOrFailed();
        return createSession(sessionMode(transacted, mode), Domain.ANY, temporaries);
    }

    @Override
    public QueueSession createQueueSession(boolean transacted, int mode) throws JMSException {
        checkClosedOrFailed();
        return createSession(sessionMode(transacted, mode), Domain.QUEUE, temporaries);
    }

    @Override
    public TopicSession createTopicSession(boolean transacted, int mode) throws JMSException {
        checkClosedOrFailed();
        return createSession(sessionMode(transacted, mode), Domain.TOPIC, temporaries);
    }

    /** Combines the two arguments of {@code createSession}. The common {@code (false, 0)} means automatic acknowledgement. */
    public static int sessionMode(boolean transacted, int acknowledgeMode) {
        if (transacted) {
            return Session.SESSION_TRANSACTED;
        }
        return acknowledgeMode == Session.SESSION_TRANSACTED ? Session.AUTO_ACKNOWLEDGE : acknowledgeMode;
    }

    JmsSessionId openSession(int sessionMode, XaEnlistment enlistment) throws JMSException {
        establish();
        JmsSessionId id = getNextSessionId();
        provider.addSession(id, AcknowledgeMode.of(sessionMode), enlistment);
        return id;
    }

    <S extends RepriseSession> S startIfNeeded(S session) throws JMSException {
        if (isStarted()) {
            session.startDelivery();
        }
        return session;
    }

    @Override
    public void start() throws JMSException {
        establish();
        super.start();
        gate.setOpen(true);
    }

    @Override
    public void stop() throws JMSException {
        gate.setOpen(false);
        try {
            super.stop();
        } finally {
            gate.setOpen(isStarted());
        }
    }

    @Override
    public void close() throws JMSException {
        closing = true;
        try {
            super.close();
        } finally {
            closing = isClosed(); // A connection refuses to be closed by its own listener.
        }
    }

    boolean isClosing() {
        return closing && !isStarted();
    }

    /** Does nothing. The session checks ownership by name, so that copies such as JMSReplyTo also work. */
    @Override
    protected void checkConsumeFromTemporaryDestination(JmsTemporaryDestination destination) {}

    @Override
    public synchronized @Nullable String getClientID() throws JMSException {
        checkClosedOrFailed();
        return isExplicitClientID() ? info.getClientId() : super.getClientID();
    }

    @Override
    public synchronized void setClientID(String clientId) throws JMSException {
        checkClosedOrFailed();
        if (!isConnected() && !isExplicitClientID()) {
            reserve(clientId);
        }
        super.setClientID(clientId);
    }

    private void reserve(@Nullable String clientId) throws JMSException {
        if (clientId == null || clientId.isBlank()) {
            throw new InvalidClientIDException("A client id must not be null or blank");
        }
        if (clientIds != null) {
            try {
                provider.resources()
                        .add(clientIds.reserve(provider.vpn().name(), clientId, reportTo(new WeakReference<>(this))));
            } catch (BrokerException e) {
                throw JmsErrors.of(e);
            }
        }
    }

    /**
     * Marks the connection as established, after which the client id cannot change. The library does this in a private
     * method when a connection is first used. {@code setClientID} is the only accessible method that triggers it
     * without other effects, and it rejects an explicit id, so that flag is cleared during the call.
     */
    private synchronized void establish() throws JMSException {
        checkClosedOrFailed();
        if (isConnected()) {
            return;
        }
        String clientId = info.getClientId();
        boolean explicit = info.isExplicitClientID();
        info.setClientId(clientId, false);
        super.setClientID(clientId);
        info.setClientId(clientId, explicit);
    }

    @Override
    public ConnectionMetaData getMetaData() throws JMSException {
        checkClosedOrFailed();
        return RepriseMetaData.INSTANCE;
    }
}
