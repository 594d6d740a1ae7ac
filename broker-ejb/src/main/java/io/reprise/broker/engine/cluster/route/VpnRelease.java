package io.reprise.broker.engine.cluster.route;

import io.reprise.broker.engine.cluster.ClusterEngine;
import io.reprise.broker.engine.cluster.OwnedEpoch;
import io.reprise.broker.engine.cluster.Peers;
import io.reprise.broker.engine.cluster.codec.ValueCodec;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.ClusterSpi;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * The owner's part of a handover. It gets the successor's consent, asks the other members to leave the VPN to that
 * node, and then drains and releases the VPN. The takeover itself is an ordinary one, so a failure at any step costs
 * only a pause. Thread-safe.
 */
final class VpnRelease {
    private static final String RELEASE = "release-vpn";
    private static final String SUCCESSION = "vpn-succession";
    private static final ValueCodec<ClusterSpi.Move> MOVES = ValueCodec.of(ClusterSpi.Move.class);
    private static final ValueCodec<Succession> SUCCESSIONS = ValueCodec.of(Succession.class);

    private final ClusterRoutes routes;
    private final ClusterEngine engine;
    private final Peers peers;
    private final Set<String> releasing = ConcurrentHashMap.newKeySet();

    record Succession(String vpnName, long epoch, String address) {}

    VpnRelease(ClusterRoutes routes) {
        this.routes = routes;
        this.engine = routes.engine();
        this.peers = routes.peers();
        serve(RELEASE, MOVES, this::release);
        serve(SUCCESSION, SUCCESSIONS, this::expect);
    }

    private <T> void serve(String topic, ValueCodec<T> codec, Consumer<T> handler) {
        peers.serve(topic, request -> {
            handler.accept(codec.decode(request));
            return CompletableFuture.completedFuture(new byte[0]);
        });
    }

    /** Asks the owner to release the VPN, and waits until it has done so. */
    void request(ClusterSpi.Move move) {
        if (move.fromNode().equals(peers.node())) {
            release(move);
        } else {
            await(peers.request(move.fromNode(), RELEASE, MOVES.encode(move)));
        }
    }

    private void release(ClusterSpi.Move move) {
        if (!releasing.add(move.vpnName())) {
            throw refusal(move, "another handover is in progress");
        }
        try {
            OwnedEpoch owned = engine.owned(move.vpnName());
            if (owned == null || owned.isDeparting()) {
                throw refusal(move, "its owner has just changed");
            }
            if (owned.isDamaged()) {
                throw refusal(move, "its data is damaged; see the alarm vpn-not-served");
            }
            announce(move, owned.epoch());
            engine.handOver(move.vpnName(), move.toNode());
        } finally {
            releasing.remove(move.vpnName());
        }
    }

    private void announce(ClusterSpi.Move move, long epoch) {
        List<Peers.Peer> members = peers.members();
        Peers.Peer successor = members.stream()
                .filter(peer -> peer.node().equals(move.toNode()))
                .findFirst()
                .orElseThrow(() -> refusal(move, "its owner '" + peers.node() + "' cannot reach that node"));
        Succession succession = new Succession(move.vpnName(), epoch, successor.address());
        byte[] request = SUCCESSIONS.encode(succession);
        try {
            await(peers.request(successor.node(), SUCCESSION, request));
        } catch (BrokerException e) {
            throw refusal(move, String.valueOf(e.getMessage()));
        }
        expect(succession);
        // A member that misses this announcement may take over the VPN instead of the successor. The node that
        // requested the handover then reports the unexpected owner.
        CompletableFuture.allOf(members.stream()
                        .filter(peer -> !peer.equals(successor) && !peer.node().equals(peers.node()))
                        .map(peer -> peers.request(peer.node(), SUCCESSION, request))
                        .toArray(CompletableFuture<?>[]::new))
                .exceptionally(unanswered -> null)
                .join();
    }

    private void expect(Succession succession) {
        if (succession.address().equals(routes.address())) {
            if (!routes.mayOwn()) {
                throw new BrokerException(ErrorCode.VPN_DOWN, "it is stopping");
            }
            engine.requireCanOwn(succession.vpnName());
        }
        engine.owners().expectSuccessor(succession.vpnName(), succession.epoch(), succession.address());
    }

    /** Needs no timeout: the connection to an unresponsive node is closed within seconds, which fails the request. */
    private static void await(CompletableFuture<byte[]> answer) {
        try {
            answer.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof BrokerException failure ? failure : e;
        }
    }

    static BrokerException refusal(ClusterSpi.Move move, String reason) {
        return new BrokerException(
                ErrorCode.NOT_ALLOWED,
                "Cannot hand VPN '" + move.vpnName() + "' over to node '" + move.toNode() + "': " + reason);
    }
}
