package io.reprise.broker.engine.upgrade;

import io.reprise.broker.engine.cluster.Peers;
import io.reprise.broker.engine.owner.Membership;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.management.Cluster;
import io.reprise.broker.model.management.NodeView;
import io.reprise.broker.model.spi.UpgradeSpi;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.work.Uninterruptibly;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** The nodes of a cluster, which tell each other their releases when they open a link. */
public final class ClusterNodes implements UpgradeNodes {

    private static final String LEVEL_RAISED = "level-raised";
    private static final Duration ANNOUNCEMENT_LIMIT = Duration.ofSeconds(2);

    private final Cluster cluster;
    private final Peers peers;
    private final Membership membership;

    /** @param refresh reads this node's level from the database */
    public ClusterNodes(Cluster cluster, Peers peers, Membership membership, Runnable refresh) {
        this.cluster = cluster;
        this.peers = peers;
        this.membership = membership;
        peers.serve(LEVEL_RAISED, request -> {
            refresh.run();
            return CompletableFuture.completedFuture(request);
        });
    }

    @Override
    public Map<String, UpgradeSpi.Release> releases() {
        return peers.members().stream()
                .collect(Collectors.toMap(Peers.Peer::node, Peers.Peer::release, (first, second) -> first));
    }

    @Override
    public void awaitReleases() {
        peers.awaitMembers();
    }

    @Override
    public List<String> obstacles() {
        List<String> obstacles = new ArrayList<>();
        Set<String> unlinked = new TreeSet<>(membership.members());
        for (Peers.Peer peer : peers.members()) {
            unlinked.remove(peer.address());
            if (!peer.release().supports(FormatLevel.LATEST)) {
                obstacles.add(peer.release().describe(peer.node()));
            }
        }
        unlinked.forEach(address -> obstacles.add("the member at " + address + " has not reported its version yet"));
        for (NodeView node : cluster.nodes()) {
            if (node.state() != NodeView.State.MEMBER) {
                obstacles.add("node '" + node.name() + "' is " + node.state().slug());
            }
        }
        if (cluster.owner(Broker.DEFAULT_VPN).isEmpty()) {
            obstacles.add("the owner of VPN 'default' is not known yet");
        }
        return obstacles;
    }

    @Override
    public void announce() {
        CompletableFuture<?>[] answers = peers.members().stream()
                .map(Peers.Peer::node)
                .filter(node -> !node.equals(peers.node()))
                .map(node -> peers.request(node, LEVEL_RAISED, new byte[0]))
                .toArray(CompletableFuture<?>[]::new);
        Uninterruptibly.awaitDone(CompletableFuture.allOf(answers), ANNOUNCEMENT_LIMIT.toNanos());
    }
}
