package io.reprise.broker.engine.cluster.management;

import io.reprise.broker.engine.cluster.Peers;
import io.reprise.broker.engine.cluster.codec.ValueCodec;
import io.reprise.broker.engine.feature.NodeApplications;
import io.reprise.broker.model.forwarding.SinceLevel;
import io.reprise.broker.model.spi.management.DeployedApplication;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Carries a recovery's requests to list, stop and restart applications between the nodes. */
@SinceLevel(4)
public record RemoteApplications(Peers peers) implements NodeApplications.OtherNodes {
    /** A node of release 1.3 uses it until it has noticed that level 4 has ended. */
    private static final String TOPIC = "applications";

    private static final ValueCodec<List<String>> REQUEST =
            ValueCodec.of(String.class).list();
    private static final ValueCodec<List<DeployedApplication>> ANSWER =
            ValueCodec.of(DeployedApplication.class).list();
    private static final String TOPIC_WITH_STOPS = "applications-5";
    private static final ValueCodec<NodeApplications.Request> REQUEST_WITH_STOPS =
            ValueCodec.of(NodeApplications.Request.class);

    public static void connect(NodeApplications local, Peers peers) {
        peers.serve(
                TOPIC,
                request -> CompletableFuture.completedFuture(
                        ANSWER.encode(local.answer(NodeApplications.Request.restart(REQUEST.decode(request))))));
        peers.serve(TOPIC_WITH_STOPS, request -> CompletableFuture.completedFuture(answerWithStops(local, request)));
        local.join(new RemoteApplications(peers));
    }

    @Override
    public Map<String, CompletableFuture<List<DeployedApplication>>> ask(NodeApplications.Request request) {
        return peers.awaitMembers().stream()
                .map(Peers.Peer::node)
                .filter(node -> !node.equals(peers.node()))
                .collect(Collectors.toMap(
                        node -> node, node -> sendWithStops(node, request).thenApply(ANSWER::decode)));
    }

    @SinceLevel(5)
    private CompletableFuture<byte[]> sendWithStops(String node, NodeApplications.Request request) {
        return peers.request(node, TOPIC_WITH_STOPS, REQUEST_WITH_STOPS.encode(request));
    }

    @SinceLevel(5)
    private static byte[] answerWithStops(NodeApplications local, byte[] request) {
        return ANSWER.encode(local.answer(REQUEST_WITH_STOPS.decode(request)));
    }
}
