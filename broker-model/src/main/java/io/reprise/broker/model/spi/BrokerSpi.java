package io.reprise.broker.model.spi;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.HealthCheck;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The broker of this server, with the operations that only its own modules call. Thread-safe. */
public interface BrokerSpi extends Broker, Singletons {
    @Override
    VpnSpi vpn(String name);

    @Override
    VpnSpi vpn(String name, ClientIdentity client);

    @Override
    RoutingSpi routing();

    @Override
    RedeliverySpi redelivery();

    /** Throws {@code VPN_STARTING} until this node has applied or rejected its definitions file. Part of {@link #requireStarted}. */
    void requireDefinitions();

    /**
     * Like {@link #vpnNames}, but includes a VPN that another node of the cluster has only just created. May block for the database.
     *
     * @throws io.reprise.broker.model.error.BrokerException if the database is needed and unavailable
     */
    List<String> storedVpnNames();

    @Override
    AdministrationSpi administration(String vpnName);

    @Override
    ClusterSpi cluster();

    /** Returns the coordination between the nodes of a cluster; empty on a single server. */
    Optional<CoordinationSpi> coordination();

    /** Reports the health of the adapter or another component, replacing any earlier check of the same name. */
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

    /**
     * Stops the broker. It stops delivering messages, waits up to {@code drain} for settlements in progress, and then
     * stops the commit threads and closes the connections. The last adapter to stop calls it [LOG.md L29]. Idempotent.
     */
    void close(Duration drain);
}
