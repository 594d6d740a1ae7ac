package io.reprise.broker.ra.outbound;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.VpnEndListeners;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.Login;
import io.reprise.broker.ra.jms.JmsErrors;
import io.reprise.broker.ra.jms.RepriseConnection;
import jakarta.jms.ExceptionListener;
import jakarta.jms.JMSException;

/** The client connection of one user within a managed connection. Thread-safe. */
final class UserConnection {
    private final Login login;
    private final RepriseConnection client;
    private final Runnable stopWatchingVpn;
    private volatile ExceptionListener errorListener = error -> {};
    private volatile boolean broken;

    private UserConnection(Login login, RepriseConnection client, BrokerSpi broker, String vpnName)
            throws JMSException {
        this.login = login;
        this.client = client;
        client.setExceptionListener(error -> {
            broken = true;
            errorListener.onException(error);
        });
        this.stopWatchingVpn =
                broker.shared(VpnEndListeners.class, VpnEndListeners::new).add(vpnName, reason -> broken = true);
    }

    static UserConnection open(RepriseManagedConnectionFactory factory, String vpnName, Login login)
            throws JMSException {
        try {
            AdapterEnvironment environment = factory.adapter().environment();
            BrokerSpi broker = environment.engine().broker();
            RepriseConnection client = RepriseConnection.open(
                    broker,
                    Caller.client(vpnName, login.authenticate(broker, vpnName)),
                    factory.settings(),
                    environment.shortTasks());
            return new UserConnection(login, client, broker, vpnName);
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

    void reportErrorsTo(ExceptionListener listener) {
        errorListener = listener;
    }

    void close() throws JMSException {
        stopWatchingVpn.run();
        client.close();
    }
}
