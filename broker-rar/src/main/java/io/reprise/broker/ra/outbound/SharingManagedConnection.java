package io.reprise.broker.ra.outbound;

import io.reprise.broker.ra.environment.AdapterEnvironmentProvider;
import io.reprise.broker.ra.environment.Login;
import io.reprise.broker.ra.jms.ConnectionSettings;
import io.reprise.broker.ra.xa.PreparedFirst;

/**
 * The pooled connection of a server with a shared datasource. A sender usually enlists the datasource first, which would then be prepared
 * before this connection has voted read-only.
 */
final class SharingManagedConnection extends RepriseManagedConnection implements PreparedFirst {
    private SharingManagedConnection(
            AdapterEnvironmentProvider adapter, String vpnName, Login login, ConnectionSettings settings) {
        super(adapter, vpnName, login, settings);
    }

    /** Returns the supertype, so that verifying a caller does not load this class. */
    static RepriseManagedConnection create(
            AdapterEnvironmentProvider adapter, String vpnName, Login login, ConnectionSettings settings) {
        return new SharingManagedConnection(adapter, vpnName, login, settings);
    }
}
