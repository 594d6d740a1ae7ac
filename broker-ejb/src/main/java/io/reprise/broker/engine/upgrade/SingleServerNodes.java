package io.reprise.broker.engine.upgrade;

import io.reprise.broker.model.management.Cluster;
import io.reprise.broker.model.spi.UpgradeSpi;
import io.reprise.broker.model.vpn.Broker;
import java.util.List;
import java.util.Map;

/** A server outside a cluster. It cannot ask another server's version, so only the active one may finalize. */
public record SingleServerNodes(Cluster server) implements UpgradeNodes {

    @Override
    public Map<String, UpgradeSpi.Release> releases() {
        return Map.of(server.localNode(), UpgradeSpi.Release.CURRENT);
    }

    @Override
    public void awaitReleases() {
        // No other server reports one.
    }

    @Override
    public List<String> obstacles() {
        return server.ownsLocally(Broker.DEFAULT_VPN)
                ? List.of()
                : List.of("node '" + server.localNode()
                        + "' does not serve VPN 'default', so an older server may be active");
    }

    @Override
    public void announce() {
        // A standby has no connection to this server.
    }
}
