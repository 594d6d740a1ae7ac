package io.reprise.broker.model.vpn;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.definition.BrokerDefinitions;
import io.reprise.broker.model.management.Cluster;
import io.reprise.broker.model.management.VpnAdministration;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.management.VpnView;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/** This server's broker: the entry point to its VPNs, health and metrics. Thread-safe, and not an EJB. */
public interface Broker {
    /** The name of the VPN that is created at the first start. */
    String DEFAULT_VPN = "default";

    /**
     * Returns a VPN for publishing without access rules. The VPN may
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
    void requireStarted(String vpnName);

    /** Returns the sorted names of the known VPNs; only the default VPN until the database has been reached. */
    List<String> vpnNames();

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
    Routing routing();

    /** Returns the Replay singleton. Do not cache it; see {@link #routing}. */
    Replay replay();

    /** Returns the Redelivery singleton. Do not cache it; see {@link #routing}. */
    Redelivery redelivery();

    /** Returns the interface for exporting and importing the configuration. */
    BrokerDefinitions definitions();

    /** Returns the broker's nodes and the owners of its VPNs. */
    Cluster cluster();

    /** Returns one check per required component, at most one second old. Never accesses the database. */
    List<HealthCheck> health();

    /** Writes every metric as Prometheus text. */
    void writeMetrics(OutputStream out) throws IOException;
}
