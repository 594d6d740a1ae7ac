package io.reprise.broker.engine.cluster.management;

import io.reprise.broker.engine.cluster.Peers;
import io.reprise.broker.engine.cluster.codec.ValueCodec;
import io.reprise.broker.engine.feature.NodeApplications;
import io.reprise.broker.model.spi.management.DeployedApplication;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Carries a recovery's requests to list, stop and restart applications between the nodes. */
public record RemoteApplications(Peers peers) implements NodeApplications.OtherNodes {
    private static final String TOPIC = "applications";
    private static final ValueCodec<NodeApplications.Request> REQUEST = ValueCodec.of(NodeApplications.Request.class);
    private static final ValueCodec<List<DeployedApplication>> ANSWER =
            ValueCodec.of(DeployedApplication.class).list();

    public static void connect(NodeApplications local, Peers peers) {
        peers.serve(
                TOPIC,
                request -> CompletableFuture.completedFuture(ANSWER.encode(local.answer(REQUEST.decode(request)))));
        local.join(new RemoteApplications(peers));
    }

    @Override
    public Map<String, CompletableFuture<List<DeployedApplication>>> ask(NodeApplications.Request request) {
        return peers.awaitMembers().stream()
                .map(Peers.Peer::node)
                .filter(node -> !node.equals(peers.node()))
                .collect(Collectors.toMap(
                        node -> node,
                        node -> peers.request(node, TOPIC, REQUEST.encode(request))
                                .thenApply(ANSWER::decode)));
    }
}
