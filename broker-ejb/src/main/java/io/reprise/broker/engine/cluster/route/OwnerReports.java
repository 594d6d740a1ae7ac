package io.reprise.broker.engine.cluster.route;

import io.reprise.broker.engine.cluster.ClusterEngine;
import io.reprise.broker.engine.cluster.Peers;
import io.reprise.broker.engine.cluster.codec.ValueCodec;
import io.reprise.broker.engine.owner.Owner;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lets a node that cannot read the database learn of takeovers from the nodes that can. Its request carries its
 * address, so that they take over its VPNs sooner. Thread-safe, and never blocks.
 */
final class OwnerReports {
    private static final String TOPIC = "owners";
    private static final ValueCodec<Report> REPORT = ValueCodec.of(Report.class);

    private final ClusterEngine engine;
    private final Peers peers;
    private final Set<String> asked = ConcurrentHashMap.newKeySet();

    record Report(Map<String, Owner> owners) {}

    OwnerReports(ClusterEngine engine, Peers peers) {
        this.engine = engine;
        this.peers = peers;
        peers.serve(TOPIC, request -> {
            engine.owners().reportCutOff(new String(request, StandardCharsets.UTF_8));
            return CompletableFuture.completedFuture(
                    REPORT.encode(new Report(readsDatabase() ? engine.owners().owners() : Map.of())));
        });
    }

    /** Whether this node has read the database lately: within a third of the time without heartbeats after which an owner is replaced. */
    private boolean readsDatabase() {
        return engine.owners().wasReadWithin(engine.ownerSilence().dividedBy(3));
    }

    /** Asks the other nodes, unless this one reads the owners itself. A request that fails is repeated by the next call. */
    void askIfCutOff(String ownAddress) {
        if (readsDatabase()) {
            return;
        }
        for (Peers.Peer peer : peers.members()) {
            if (!peer.node().equals(peers.node()) && asked.add(peer.node())) {
                var unused = peers.request(peer.node(), TOPIC, ownAddress.getBytes(StandardCharsets.UTF_8))
                        .thenAccept(answer ->
                                engine.owners().learn(REPORT.decode(answer).owners()))
                        .whenComplete((done, failure) -> asked.remove(peer.node()));
            }
        }
    }
}
