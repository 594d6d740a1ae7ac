package io.reprise.broker.model.spi;

import io.reprise.broker.model.management.AlarmView;
import io.reprise.broker.model.management.Cluster;
import io.reprise.broker.model.spi.management.RunningDelivery;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Adds moving VPNs between nodes to the public view of the cluster. */
public interface ClusterSpi extends Cluster {
    /** Returns the interface for moving VPNs between nodes; empty on a single server. */
    Optional<Handovers> handovers();

    /** Like {@link #remoteAlarms(String)}, for all VPNs. */
    Map<String, List<AlarmView>> remoteAlarms();

    /** Returns what a VPN's beans are processing on the other nodes. Nodes that do not answer promptly are omitted. */
    List<RunningDelivery> remoteDeliveries(String vpnName, boolean withStacks);

    /** A change of a VPN's owner. The nodes are equal if nothing had to change. */
    record Move(String vpnName, String fromNode, String toNode) {}

    /** Moves VPNs as a clean stop of their owner does. Calls block until the new owner serves the VPN. */
    interface Handovers {
        /**
         * Makes a node the owner of a VPN.
         *
         * @throws io.reprise.broker.model.error.BrokerException {@code NOT_FOUND} for an unknown VPN or node, or {@code NOT_ALLOWED} with
         *     the reason why the node cannot take the VPN
         */
        Move handOver(String vpnName, String node);

        /** Evens out the members' VPN counts to within one, with the fewest moves. Stops at the first failure. */
        List<Move> rebalance();
    }
}
