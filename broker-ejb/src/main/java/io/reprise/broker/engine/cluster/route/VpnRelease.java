package io.reprise.broker.engine.cluster.route;

import io.reprise.broker.engine.cluster.ClusterEngine;
import io.reprise.broker.engine.cluster.OwnedEpoch;
import io.reprise.broker.engine.cluster.Peers;
import io.reprise.broker.engine.cluster.codec.ValueCodec;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.ClusterSpi;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The owner's part of a handover. It gets the successor's consent, asks the other members to leave the VPN to that
 * node, and then drains and releases the VPN. The takeover itself is an ordinary one, so a failure at any step costs
 * only a pause. Thread-safe.
 */
final class VpnRelease {
    static final long NOT_OWNER = 0;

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
        peers.serve(
                RELEASE,
                request -> CompletableFuture.completedFuture(ByteBuffer.allocate(Long.BYTES)
                        .putLong(release(MOVES.decode(request)))
                        .array()));
        peers.serve(SUCCESSION, request -> {
            expect(SUCCESSIONS.decode(request));
            return CompletableFuture.completedFuture(new byte[0]);
        });
    }

    /**
     * Asks the presumed owner to release the VPN, unless it is also the successor, and waits until it has done so.
     *
     * @return that node's epoch, or {@link #NOT_OWNER}
     */
    long request(ClusterSpi.Move move) {
        return move.fromNode().equals(peers.node())
                ? release(move)
                : ByteBuffer.wrap(await(peers.request(move.fromNode(), RELEASE, MOVES.encode(move))))
                        .getLong();
    }

    private long release(ClusterSpi.Move move) {
        if (!releasing.add(move.vpnName())) {
            throw refusal(move, "another handover is in progress");
        }
        try {
            OwnedEpoch owned = engine.owned(move.vpnName());
            if (owned == null || owned.isDeparting()) {
                return NOT_OWNER;
            }
            if (move.toNode().equals(peers.node())) {
                return owned.epoch();
            }
            if (owned.isDamaged()) {
                throw refusal(move, "its data is damaged; see the alarm vpn-not-served");
            }
            announce(move, owned.epoch());
            engine.handOver(move.vpnName(), move.toNode());
            return owned.epoch();
        } finally {
            releasing.remove(move.vpnName());
        }
    }

    private void announce(ClusterSpi.Move move, long epoch) {
        List<Peers.Peer> members =
                routes.peers().awaitMembers(peer -> peer.node().equals(move.toNode()));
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
    private static byte[] await(CompletableFuture<byte[]> answer) {
        try {
            return answer.join();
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
