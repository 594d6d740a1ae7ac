package io.reprise.broker.ra.environment;

import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.access.Credentials;
import io.reprise.broker.model.spi.access.Grant;

/** A client's credentials. An empty user name stands for the client username {@code default}. */
public record Login(String username, String password) {
    /** The login of a client that gives no credentials. */
    public static final Login NONE = new Login("", "");

    /** Throws {@code UNAUTHORIZED} for a wrong password, and {@code VPN_STARTING} if it cannot be checked yet. */
    public Grant authenticate(BrokerSpi broker, String vpnName) {
        return broker.shared(Credentials.class, Credentials::new).login(username, password, vpnName);
    }

    @Override
    public String toString() {
        return username.isEmpty() ? "no user" : "user '" + username + "'";
    }
}
