package io.reprise.broker.ra.environment;

import io.reprise.broker.ra.xa.BrokerVpnAccess;
import io.reprise.broker.ra.xa.VpnAccess;

/** The adapter, as connections see it: each start gives it a new environment. */
public interface AdapterEnvironments {
    /**
     * The environment of this life.
     *
     * @throws io.reprise.broker.model.error.BrokerException {@code VPN_STARTING} if the adapter has not started
     */
    AdapterEnvironment environment();

    /** A VPN of the broker of this life, looked for each time it is used; the adapter need not have started yet. */
    default VpnAccess vpn(String name) {
        return new BrokerVpnAccess(
                () -> environment().engine().broker(),
                () -> environment().engine().commons().branches(),
                name);
    }
}
