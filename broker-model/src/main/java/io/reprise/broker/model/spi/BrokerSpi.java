package io.reprise.broker.model.spi;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.definition.BrokerDefinitions;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.management.VpnView;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.HealthCheck;
import io.reprise.broker.model.vpn.VpnName;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The broker of this server. Thread-safe. For the methods' contracts, see {@link Broker}. */
public interface BrokerSpi extends Singletons {
    VpnSpi vpn(String name);

    VpnSpi vpn(String name, ClientIdentity client);

    void requireStarted(String vpnName);

    /** Throws {@code VPN_STARTING} until this node has applied or rejected its definitions file. Part of {@link #requireStarted}. */
    void requireDefinitions();

    List<String> vpnNames();

    List<String> storedVpnNames();

    AdministrationSpi administration(String vpnName);

    VpnView createVpn(VpnName name, VpnSettings settings);

    void deleteVpn(String name, long expectedVersion);

    BrokerDefinitions definitions();

    ClusterSpi cluster();

    Optional<CoordinationSpi> coordination();

    List<HealthCheck> health();

    void reportHealth(HealthCheck check);

    /**
     * Returns this server's one instance of a type, and creates it on first use. The engine, the web module and each of the adapter's instances
     * start separately and cannot inject each other. They meet here: in registries that one fills and another reads, such as the alarms and
     * the activations, and in the engine's services that are not part of this interface, such as the memory budget.
     *
     * <p>The first caller's {@code maker} wins, so give the type a static {@code of(broker)} that all callers use. It runs under a lock that all
     * types share, and must not block. An instance must be thread-safe, and lives until the broker stops.
     *
     * <p>Do not use it for a VPN's state, which ends with its ownership, or for anything that another node must see or that must survive a
     * restart: a call is never routed to the owner, and nothing is stored. Within one module, pass the object to a constructor instead.
     */
    <T> T shared(Class<T> type, Supplier<T> maker);

    void writeMetrics(OutputStream out) throws IOException;

    void close(Duration drain);
}
