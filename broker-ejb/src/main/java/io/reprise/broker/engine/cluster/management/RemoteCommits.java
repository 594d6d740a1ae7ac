package io.reprise.broker.engine.cluster.management;

import io.reprise.broker.engine.cluster.Peers;
import io.reprise.broker.engine.cluster.codec.ValueCodec;
import io.reprise.broker.engine.feature.TransactionManagers;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.spi.management.ServerCommits;
import io.reprise.broker.model.work.Uninterruptibly;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** The transaction manager of another node. */
public record RemoteCommits(Peers peers, String node) implements ServerCommits {
    private static final String UNFINISHED_TOPIC = "unfinished-commits";
    private static final String PROGRESS_TOPIC = "transaction-progress";
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(2);
    private static final ValueCodec<String> TEXT = ValueCodec.of(String.class);
    private static final ValueCodec<List<Unfinished>> UNFINISHED =
            ValueCodec.of(Unfinished.class).list();
    private static final ValueCodec<Progress> PROGRESS = ValueCodec.of(Progress.class);

    public static void connect(TransactionManagers managers, Peers peers) {
        peers.serve(
                UNFINISHED_TOPIC,
                vpn -> CompletableFuture.completedFuture(
                        UNFINISHED.encode(managers.localUnfinished(TEXT.decode(vpn)))));
        peers.serve(
                PROGRESS_TOPIC,
                xid -> CompletableFuture.completedFuture(
                        PROGRESS.encode(managers.localProgressOf(BranchId.parse(TEXT.decode(xid))))));
        managers.join(() -> peers.awaitMembers().stream()
                .filter(peer -> !peer.node().equals(peers.node()))
                .map(peer -> new TransactionManagers.Member(
                        peer.node(), peer.transactionNodeId(), new RemoteCommits(peers, peer.node())))
                .toList());
    }

    /** Throws {@code NOT_FOUND} if the node has left, has no transaction manager, or runs a release without this request. */
    @Override
    public List<Unfinished> unfinished(String vpnName) {
        return ask(UNFINISHED_TOPIC, vpnName)
                .map(UNFINISHED::decode)
                .orElseThrow(() -> new BrokerException(ErrorCode.NOT_FOUND, "Node '" + node + "' lists no commits"));
    }

    @Override
    public Progress progressOf(BranchId branch) {
        return ask(PROGRESS_TOPIC, branch.toString()).map(PROGRESS::decode).orElse(Progress.UNKNOWN);
    }

    private Optional<byte[]> ask(String topic, String subject) {
        CompletableFuture<byte[]> answer = peers.request(node, topic, TEXT.encode(subject));
        Uninterruptibly.awaitDone(answer, ANSWER_TIMEOUT.toNanos());
        answer.cancel(false);
        try {
            return Optional.of(answer.join());
        } catch (CompletionException | CancellationException e) {
            if (e.getCause() instanceof BrokerException cause && cause.code() == ErrorCode.NOT_FOUND) {
                return Optional.empty();
            }
            throw new BrokerException(
                    ErrorCode.NOT_ALLOWED,
                    "Node '" + node + "' does not report on its transactions. Try again, or stop it",
                    e);
        }
    }
}
