package io.reprise.broker.ra.outbound;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.StartupWait;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.Login;
import io.reprise.broker.ra.environment.PendingSubscriptions;
import io.reprise.broker.ra.jms.JmsErrors;
import io.reprise.broker.ra.jms.LeakDetector;
import io.reprise.broker.ra.jms.RepriseConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ConnectionManager;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Opens the connections of one factory, pooled or unmanaged, once the broker has started. Thread-safe. */
final class ConnectionSource {
    private final RepriseManagedConnectionFactory factory;
    private final String vpnName;
    private final ConnectionManager manager;
    private final ConnectionMode mode;
    private final StartupWait startup;
    private volatile boolean startupWaitDone;

    ConnectionSource(
            RepriseManagedConnectionFactory factory,
            String vpnName,
            ConnectionManager manager,
            ConnectionMode mode,
            StartupWait startup) {
        this.factory = factory;
        this.vpnName = vpnName;
        this.manager = manager;
        this.mode = mode;
        this.startup = startup;
    }

    interface Unmanaged<T> {
        T open(RepriseConnectionFactory factory, String user, String password) throws JMSException;
    }

    /** Opens a pooled or an unmanaged connection or context, according to the factory's mode. */
    <T> T open(
            @Nullable String user,
            @Nullable String password,
            Unmanaged<T> unmanaged,
            Function<ConnectionHandle, T> pooled)
            throws JMSException {
        Login suppliedLogin =
                user == null || user.isEmpty() ? Login.NONE : new Login(user, password == null ? "" : password);
        if (!suppliedLogin.equals(Login.NONE)) {
            await(() -> suppliedLogin.authenticate(broker(), vpnName));
        }
        if (mode != ConnectionMode.UNMANAGED) {
            return pooled.apply(new ConnectionHandle(this, suppliedLogin));
        }
        awaitStart(suppliedLogin);
        Login login = suppliedLogin.equals(Login.NONE) ? factory.configuredLogin() : suppliedLogin;
        RepriseConnectionFactory plain = new RepriseConnectionFactory(
                this::broker, vpnName, factory.settings(), environment().shortTasks());
        return unmanaged.open(plain, login.username(), login.password());
    }

    /** Takes a connection from the pool, which enlists it in the caller's JTA transaction. */
    PooledSession allocate(Login login) throws JMSException {
        awaitStart(login);
        try {
            return (PooledSession) manager.allocateConnection(factory, new SessionRequest(vpnName, login));
        } catch (ResourceException e) {
            if (e.getCause() instanceof JMSException cause) {
                throw cause;
            }
            JMSException failure = new JMSException("no connection from the pool: " + e.getMessage());
            failure.initCause(e);
            failure.setLinkedException(e);
            throw failure;
        }
    }

    /** Runs {@code release} if the application drops the connection without closing it. */
    LeakDetector.Watch watch(ConnectionHandle connection, Runnable release) throws JMSException {
        String description = "A pooled connection to VPN '" + vpnName + "', opened by thread '"
                + Thread.currentThread().getName() + "',";
        try {
            return LeakDetector.of(broker()).watch(connection, description, release);
        } catch (BrokerException e) {
            throw JmsErrors.of(e);
        }
    }

    AdapterEnvironment environment() throws JMSException {
        try {
            return factory.adapter().environment();
        } catch (BrokerException e) {
            throw JmsErrors.of(e);
        }
    }

    String vpnName() {
        return vpnName;
    }

    ConnectionMode mode() {
        return mode;
    }

    @Nullable
    String clientId() {
        return factory.getClientId().isEmpty() ? null : factory.getClientId();
    }

    private void awaitStart(Login suppliedLogin) throws JMSException {
        awaitVpn(suppliedLogin);
        environment().engine().pendingSubscriptions().ifPresent(PendingSubscriptions::await);
    }

    private void awaitVpn(Login suppliedLogin) throws JMSException {
        if (startupWaitDone) {
            return;
        }
        try {
            await(() -> broker().requireStarted(vpnName));
        } finally {
            // After the deadline, stop waiting: each operation reports its own failure, and a working VPN is usable.
            startupWaitDone = startup.hasExpired();
        }
        if (suppliedLogin.equals(Login.NONE)) {
            // The security domain becomes available independently of the engine.
            await(() -> factory.configuredLogin().authenticate(broker(), vpnName));
        }
        startupWaitDone = true;
    }

    private void await(Runnable step) throws JMSException {
        try {
            startup.retry(step);
        } catch (BrokerException e) {
            throw JmsErrors.of(e);
        }
    }

    private BrokerSpi broker() {
        return factory.adapter().environment().engine().broker();
    }
}
