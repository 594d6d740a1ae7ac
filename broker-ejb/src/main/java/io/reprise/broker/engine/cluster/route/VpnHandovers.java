package io.reprise.broker.engine.cluster.route;

import io.reprise.broker.engine.cluster.Peers;
import io.reprise.broker.engine.cluster.link.OwnerRoute;
import io.reprise.broker.engine.cluster.link.Target;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.ClusterSpi;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Moves VPNs at an administrator's request. The node that has the request asks the owner to {@link VpnRelease release} the VPN, and waits
 * until it reaches the next owner. Thread-safe.
 */
final class VpnHandovers implements ClusterSpi.Handovers {
    private final ClusterRoutes routes;
    private final VpnRelease release;

    VpnHandovers(ClusterRoutes routes) {
        this.routes = routes;
        this.release = new VpnRelease(routes);
    }

    @Override
    public ClusterSpi.Move handOver(String vpnName, String node) {
        OwnerRoute route = routes.vpn(vpnName).route();
        requireMember(node);
        // This node may not have heard of the latest takeover, so the presumed owner must confirm even a move to
        // itself.
        Target before = route.awaitOwnerAfter(0);
        while (true) {
            ClusterSpi.Move move = new ClusterSpi.Move(vpnName, nodeOf(before), node);
            long epoch = release.request(move);
            if (epoch != VpnRelease.NOT_OWNER) {
                awaitSuccessor(route, move, epoch);
                return move;
            }
            before = route.awaitOwnerAfter(before.epochNumber());
        }
    }

    private void awaitSuccessor(OwnerRoute route, ClusterSpi.Move move, long releasedEpoch) {
        String owner =
                move.fromNode().equals(move.toNode()) ? move.toNode() : nodeOf(route.awaitOwnerAfter(releasedEpoch));
        if (!owner.equals(move.toNode())) {
            throw VpnRelease.refusal(move, "it did not take over in time, and node '" + owner + "' now owns the VPN");
        }
    }

    private void requireMember(String node) {
        List<String> members = members(peer -> peer.node().equals(node));
        if (members.contains(node)) {
            return;
        }
        boolean known = routes.engine().owners().owners().values().stream()
                .anyMatch(owner -> owner.node().equals(node));
        throw new BrokerException(
                known ? ErrorCode.NOT_ALLOWED : ErrorCode.NOT_FOUND,
                "Node '" + node + "' is " + (known ? "unreachable" : "not in the cluster") + ". The members are "
                        + String.join(", ", members));
    }

    private List<String> members(Predicate<Peers.Peer> wanted) {
        return routes.peers().awaitMembers(wanted).stream()
                .map(Peers.Peer::node)
                .toList();
    }

    private String nodeOf(Target target) {
        return target instanceof Target.Remote owner
                ? owner.link().peerNode()
                : routes.peers().node();
    }

    @Override
    public List<ClusterSpi.Move> rebalance() {
        BrokerException absence = routes.notJoinedReason();
        if (absence != null) {
            throw absence;
        }
        Map<String, Deque<String>> owned = servedByMember();
        Comparator<Map.Entry<String, Deque<String>>> byCount =
                Comparator.comparingInt(member -> member.getValue().size());
        List<ClusterSpi.Move> moves = new ArrayList<>();
        while (true) {
            var most = Collections.max(owned.entrySet(), byCount);
            var fewest = Collections.min(owned.entrySet(), byCount);
            if (most.getValue().size() - fewest.getValue().size() <= 1) {
                return moves;
            }
            String vpn = most.getValue().removeLast();
            moves.add(handOver(vpn, fewest.getKey()));
            fewest.getValue().add(vpn);
        }
    }

    /** Returns each member's VPNs, except those that cannot be moved now because they are damaged or have no reachable owner. */
    private Map<String, Deque<String>> servedByMember() {
        Map<String, Deque<String>> owned = new TreeMap<>();
        members(peer -> false).forEach(node -> owned.put(node, new ArrayDeque<>()));
        for (String name : routes.local().vpnNames()) {
            Optional.ofNullable(routes.findKnown(name))
                    .map(vpn -> vpn.route().target())
                    .filter(target -> !target.isDamaged())
                    .map(target -> owned.get(nodeOf(target)))
                    .ifPresent(vpns -> vpns.add(name));
        }
        return owned;
    }
}
