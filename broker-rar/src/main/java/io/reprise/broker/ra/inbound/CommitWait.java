package io.reprise.broker.ra.inbound;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.spi.consumer.CommittingFlow;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.EndpointDelivery;
import io.reprise.broker.model.spi.consumer.FlowDecorator;
import io.reprise.broker.model.spi.management.ServerCommits.Unfinished;
import io.reprise.broker.ra.xa.Branch;
import io.reprise.broker.ra.xa.VpnAccess;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps a session from overtaking a commit that is left to XA recovery [ADR 53]. If {@code XA COMMIT} loses its connection, the container still
 * returns normally. The next delivery would read the old row, wait for its lock, and overwrite what that commit wrote.
 *
 * <p>A bean's only session waits for its own commits, and for those that its endpoint had on this server before. Any session waits after a
 * replayed message, because a redo takes its next request for the end of the transaction [LOG.md L45]. Used by one thread at a time.
 */
final class CommitWait {
    static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    private final VpnAccess access;
    private final ConsumerFlow flow;
    private final boolean onlySession;
    private boolean knowsEarlierCommits;
    private List<String> awaitedIds = List.of();

    CommitWait(VpnAccess access, ConsumerFlow flow, boolean onlySession) {
        this.access = access;
        this.flow = flow;
        this.onlySession = onlySession;
    }

    /** Whether a delivery must return, because of a commit from before a restart or a redeployment. */
    boolean holdsBack(Delivery next) {
        if (onlySession && !knowsEarlierCommits) {
            String endpoint = EndpointDelivery.commonEndpointName(List.of(next));
            awaitedIds = unfinished()
                    .filter(commit -> commit.endpointName().equals(endpoint))
                    .map(Unfinished::id)
                    .toList();
            knowsEarlierCommits = true;
        }
        return !awaitedIds.isEmpty();
    }

    void transactionEnded(Delivery first, Branch branch) {
        if (onlySession || first.replay() != 0) {
            branch.unfinishedCommit().ifPresent(id -> awaitedIds = List.of(id));
        }
    }

    /** Whether the session must not ask for a message yet. Reports that to the engine. */
    boolean isWaiting() {
        if (awaitedIds.isEmpty()) {
            return false;
        }
        Optional<Unfinished> awaited =
                unfinished().filter(commit -> awaitedIds.contains(commit.id())).findFirst();
        awaitedIds = awaited.isPresent() ? awaitedIds : List.of();
        if (FlowDecorator.unwrap(flow) instanceof CommittingFlow engine) {
            engine.reportUnfinishedCommit(awaited.map(
                            commit -> "Transaction " + commit.id() + " has yet to commit in " + commit.awaited() + ".")
                    .orElse(""));
        }
        return awaited.isPresent();
    }

    private Stream<Unfinished> unfinished() {
        return access.branches().decisions().stream().flatMap(host -> host.unfinished(access.name()).stream());
    }
}
