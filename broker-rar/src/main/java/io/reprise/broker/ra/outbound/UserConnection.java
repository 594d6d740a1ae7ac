package io.reprise.broker.ra.outbound;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.VpnEndListeners;
import io.reprise.broker.model.spi.access.Grant;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.Login;
import io.reprise.broker.ra.jms.JmsErrors;
import io.reprise.broker.ra.jms.RepriseConnection;
import jakarta.jms.ExceptionListener;
import jakarta.jms.JMSException;
import java.util.concurrent.atomic.AtomicBoolean;

/** The client connection of one user within a managed connection. Thread-safe. */
final class UserConnection {
    private final Login login;
    private final RepriseConnection client;
    private final Runnable stopWatchingVpn;
    private volatile ExceptionListener errorListener = error -> {};
    private volatile boolean broken;

    /** Unlike a broken connection, a withdrawn one is not reported to the pool, which would destroy other users' work. */
    private final AtomicBoolean withdrawn = new AtomicBoolean();

    private UserConnection(Login login, RepriseConnection client, BrokerSpi broker, String vpnName)
            throws JMSException {
        this.login = login;
        this.client = client;
        client.setExceptionListener(error -> {
            if (!withdrawn.get()) {
                broken = true;
                errorListener.onException(error);
            }
        });
        this.stopWatchingVpn =
                broker.shared(VpnEndListeners.class, VpnEndListeners::new).add(vpnName, reason -> broken = true);
    }

    static UserConnection open(RepriseManagedConnectionFactory factory, String vpnName, Login login)
            throws JMSException {
        try {
            AdapterEnvironment environment = factory.adapter().environment();
            BrokerSpi broker = environment.engine().broker();
            Grant grant = login.authenticate(broker, vpnName);
            RepriseConnection client = RepriseConnection.open(
                    broker, Caller.client(vpnName, grant.identity()), factory.settings(), environment.shortTasks());
            UserConnection user = new UserConnection(login, client, broker, vpnName);
            AtomicBoolean withdrawn = user.withdrawn;
            client.failWhenWithdrawn(grant.watch(), () -> withdrawn.set(true));
            return user;
        } catch (BrokerException e) {
            throw JmsErrors.of(e);
        }
    }

    Login login() {
        return login;
    }

    RepriseConnection client() {
        return client;
    }

    boolean isBroken() {
        return broken;
    }

    boolean isWithdrawn() {
        return withdrawn.get();
    }

    void reportErrorsTo(ExceptionListener listener) {
        errorListener = listener;
    }

    void close() throws JMSException {
        stopWatchingVpn.run();
        client.close();
    }
}
