package io.reprise.broker.model.vpn;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.definition.BrokerDefinitions;
import io.reprise.broker.model.management.Cluster;
import io.reprise.broker.model.management.VpnAdministration;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.management.VpnView;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** This server's broker: the entry point to its VPNs, health and metrics. Thread-safe, and not an EJB. */
public interface Broker {
    /** The name of the VPN that is created at the first start. */
    String DEFAULT_VPN = "default";

    /**
     * Returns a VPN for publishing and consuming without access rules, for the broker's own components. The VPN may
     * still be recovering, which its methods report.
     *
     * @throws io.reprise.broker.model.error.BrokerException if the VPN does not exist
     */
    MessageVpn vpn(String name);

    /**
     * Returns a VPN on behalf of a client. Each of its methods checks the access rules in force at the time of the
     * call. A denied call fails with {@code ACCESS_DENIED} and has no effect.
     *
     * @throws io.reprise.broker.model.error.BrokerException if the VPN does not exist, or {@code ACCESS_DENIED} if the
     *     client may not connect to it
     */
    MessageVpn vpn(String name, ClientIdentity client);

    /**
     * Checks, without waiting, that a VPN is ready for its first client.
     *
     * @throws io.reprise.broker.model.error.BrokerException {@code VPN_STARTING} while it is recovering or the definitions file is still to
     *     be applied; another code if waiting would not help
     */
    default void requireStarted(String vpnName) {
        vpn(vpnName);
    }

    /** Returns the sorted names of the known VPNs; only the default VPN until the database has been reached. */
    List<String> vpnNames();

    /**
     * Like {@link #vpnNames}, but includes a VPN that another node of the cluster has only just created. May block for the database.
     *
     * @throws io.reprise.broker.model.error.BrokerException if the database is needed and unavailable
     */
    default List<String> storedVpnNames() {
        return vpnNames();
    }

    /**
     * Returns the administration interface of a VPN.
     *
     * @throws io.reprise.broker.model.error.BrokerException if the VPN does not exist
     */
    VpnAdministration administration(String vpnName);

    /**
     * Creates a VPN durably. It may still be starting when the call returns, which its methods report.
     *
     * @return the stored configuration
     * @throws io.reprise.broker.model.error.BrokerException {@code ALREADY_EXISTS}; nothing has changed
     */
    VpnView createVpn(VpnName name, VpnSettings settings);

    /**
     * Deletes an empty VPN: it must have no messages, no prepared branches and no endpoints except its dead message
     * queue. Its clients are disconnected, and a later VPN of the same name inherits nothing. A VPN that cannot start
     * because its data is damaged is deleted with all its content.
     *
     * @param expectedVersion the version it must still have, or -1 for any
     * @throws io.reprise.broker.model.error.BrokerException {@code NOT_FOUND}, {@code VERSION_CONFLICT}, {@code
     *     NOT_ALLOWED} for the default VPN or one that is not empty, or if this server does not serve the VPN; nothing
     *     has changed
     */
    void deleteVpn(String name, long expectedVersion);

    /** Returns the Routing singleton. Do not cache it: a plain object replaces it when the container stops. */
    default Routing routing() {
        throw new UnsupportedOperationException("This broker has no Routing singleton");
    }

    /** Returns the Replay singleton. Do not cache it; see {@link #routing}. */
    default Replay replay() {
        throw new UnsupportedOperationException("This broker has no Replay singleton");
    }

    /** Returns the Redelivery singleton. Do not cache it; see {@link #routing}. */
    default Redelivery redelivery() {
        throw new UnsupportedOperationException("This broker has no Redelivery singleton");
    }

    /** Returns the interface for exporting and importing the configuration. */
    BrokerDefinitions definitions();

    /** Returns the broker's nodes and the owners of its VPNs. */
    default Cluster cluster() {
        throw new UnsupportedOperationException("This broker has no view of its nodes");
    }

    /** Returns one check per required component, at most one second old. Never accesses the database. */
    List<HealthCheck> health();

    /** Reports the health of the adapter or another component, replacing any earlier check of the same name. */
    void reportHealth(HealthCheck check);

    /**
     * Returns the broker-wide instance of a type, creating it on first use. This lets adapters share state: a server
     * starts one adapter instance for each place that configures the archive.
     */
    <T> T shared(Class<T> type, Supplier<T> factory);

    /** Returns the coordination between the nodes of a cluster; empty on a single server. */
    default Optional<Coordination> coordination() {
        return Optional.empty();
    }

    /** Writes every metric as Prometheus text. */
    void writeMetrics(OutputStream out) throws IOException;

    /**
     * Stops the broker. It stops delivering messages, waits up to {@code drain} for settlements in progress, and then
     * stops the commit threads and closes the connections. The last adapter to stop calls it [LOG.md L29]. Idempotent.
     */
    void close(Duration drain);
}
