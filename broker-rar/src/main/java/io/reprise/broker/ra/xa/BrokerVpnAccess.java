package io.reprise.broker.ra.xa;

import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.VpnSpi;
import java.util.List;
import java.util.function.Supplier;

/** Finds a VPN by name at each use. {@code broker} throws while the engine is not running. Thread-safe. */
public record BrokerVpnAccess(Supplier<BrokerSpi> broker, Supplier<BranchRegistry> registry, String name)
        implements VpnAccess {
    @Override
    public VpnSpi vpn() {
        return broker.get().vpn(name);
    }

    @Override
    public BranchRegistry branches() {
        return registry.get();
    }

    @Override
    public List<String> vpnNames() {
        return broker.get().storedVpnNames();
    }

    @Override
    public VpnAccess sibling(String vpnName) {
        return new BrokerVpnAccess(broker, registry, vpnName);
    }
}
