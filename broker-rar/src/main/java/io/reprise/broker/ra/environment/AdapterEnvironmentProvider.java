package io.reprise.broker.ra.environment;

import io.reprise.broker.ra.xa.BrokerVpnAccess;
import io.reprise.broker.ra.xa.SlotWriter;
import io.reprise.broker.ra.xa.VpnAccess;
import org.jspecify.annotations.Nullable;

/** Gives connections access to the adapter's current environment, which each start of the adapter replaces. */
public interface AdapterEnvironmentProvider {
    /** Returns the current environment, or throws {@code VPN_STARTING} if the adapter has not started. */
    AdapterEnvironment environment();

    /** Returns the datasource whose transactions senders share; null if the server names none. */
    default @Nullable SlotWriter sharedDataSource() {
        return null;
    }

    /** Returns a handle that looks the VPN up at each use. The adapter need not have started yet. */
    default VpnAccess vpn(String name) {
        return new BrokerVpnAccess(
                () -> environment().engine().broker(),
                () -> environment().engine().sharedState().branches(),
                name);
    }
}
