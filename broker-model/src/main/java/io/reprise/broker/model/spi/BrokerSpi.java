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

    <T> T shared(Class<T> type, Supplier<T> maker);

    void writeMetrics(OutputStream out) throws IOException;

    void close(Duration drain);
}
