package io.reprise.broker.model.compat;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.definition.BrokerDefinitions;
import io.reprise.broker.model.management.Cluster;
import io.reprise.broker.model.management.VpnAdministration;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.management.VpnView;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.Coordination;
import io.reprise.broker.model.vpn.HealthCheck;
import io.reprise.broker.model.vpn.MessageVpn;
import io.reprise.broker.model.vpn.Redelivery;
import io.reprise.broker.model.vpn.Replay;
import io.reprise.broker.model.vpn.Routing;
import io.reprise.broker.model.vpn.VpnName;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Implements the public {@link Broker} API on top of the internal {@link BrokerSpi}. */
public record BrokerAdapter(BrokerSpi broker) implements Broker {
    @Override
    public MessageVpn vpn(String name) {
        return new MessageVpnAdapter(broker, Caller.management(name), broker.vpn(name));
    }

    @Override
    public MessageVpn vpn(String name, ClientIdentity client) {
        return new MessageVpnAdapter(broker, Caller.client(name, client), broker.vpn(name, client));
    }

    @Override
    public void requireStarted(String vpnName) {
        broker.requireStarted(vpnName);
    }

    @Override
    public List<String> vpnNames() {
        return broker.vpnNames();
    }

    @Override
    public List<String> storedVpnNames() {
        return broker.storedVpnNames();
    }

    @Override
    public VpnAdministration administration(String vpnName) {
        return AdministrationAdapter.of(broker, vpnName, broker.administration(vpnName));
    }

    @Override
    public VpnView createVpn(VpnName name, VpnSettings settings) {
        return broker.createVpn(name, settings);
    }

    @Override
    public void deleteVpn(String name, long expectedVersion) {
        broker.deleteVpn(name, expectedVersion);
    }

    @Override
    public Routing routing() {
        return new RoutingAdapter(broker);
    }

    @Override
    public Replay replay() {
        return broker.replay();
    }

    @Override
    public Redelivery redelivery() {
        return new RedeliveryAdapter(broker);
    }

    @Override
    public BrokerDefinitions definitions() {
        return broker.definitions();
    }

    @Override
    public Cluster cluster() {
        return broker.cluster();
    }

    @Override
    public List<HealthCheck> health() {
        return broker.health();
    }

    @Override
    public void reportHealth(HealthCheck check) {
        broker.reportHealth(check);
    }

    @Override
    public <T> T shared(Class<T> type, Supplier<T> maker) {
        return broker.shared(type, maker);
    }

    @Override
    public Optional<Coordination> coordination() {
        return broker.coordination().map(CoordinationAdapter::new);
    }

    @Override
    public void writeMetrics(OutputStream out) throws IOException {
        broker.writeMetrics(out);
    }

    @Override
    public void close(Duration drain) {
        broker.close(drain);
    }
}
