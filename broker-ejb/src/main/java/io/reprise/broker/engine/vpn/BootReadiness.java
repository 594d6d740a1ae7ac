package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.cluster.management.RoutedManagement;
import io.reprise.broker.engine.cluster.route.ClusterRoutes;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the definitions file can be applied to a VPN. A cluster node applies it through the owner at its own start, so that a
 * later takeover does not undo changes made since.
 *
 * @param cluster null on a single server
 */
record BootReadiness(EngineDefinitions.Vpns vpns, @Nullable ClusterRoutes cluster) {
    enum State {
        /** The VPN is served, or is to be created. */
        READY,
        /** The whole file waits for the VPN. */
        STARTING,
        /** The VPN is damaged or this server stands by. The rest of the file is applied without it. */
        DEFERRED
    }

    State of(String vpnName) {
        VpnSupervisor supervisor = vpns.find(vpnName);
        if (cluster != null && !cluster.mayOwn()) {
            return State.STARTING;
        }
        if (supervisor == null || supervisor.isReady()) {
            return State.READY;
        }
        if (supervisor.damaged() != null || (cluster == null && supervisor.isServedElsewhere())) {
            return State.DEFERRED;
        }
        if (cluster == null || cluster.link(vpnName) == null) {
            return State.STARTING;
        }
        String state = RoutedManagement.of(cluster, vpnName)
                .administration()
                .statistics()
                .state();
        return state.equals(VpnStatus.ACTIVE.name()) ? State.READY : State.DEFERRED;
    }
}
