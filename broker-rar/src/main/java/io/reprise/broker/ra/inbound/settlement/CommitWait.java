package io.reprise.broker.ra.inbound.settlement;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.spi.consumer.CommittingFlow;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.FlowDecorator;
import io.reprise.broker.model.spi.management.ServerCommits.Unfinished;
import io.reprise.broker.ra.xa.Branch;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a session from overtaking a commit that is left to XA recovery [ADR 53]. If {@code XA COMMIT} loses its connection, the container still
 * returns normally. The next delivery would read the old row, wait for its lock, and overwrite what that commit wrote.
 *
 * <p>A bean's only session waits for its own commits, and for those that its endpoint had on this server before. Of several sessions, one
 * keeps the next message of such a commit's group, so that the others get other groups. Any session waits after a
 * replayed message, because a redo takes its next request for the end of the transaction [LOG.md L45]. Used by one thread at a time.
 */
public final class CommitWait {
    public static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /** The property with a message's group or partition key [JMS 3.1 §3.5.9]. */
    private static final String GROUP_ID = "JMSXGroupID";

    private final FlowCommits commits;
    private final ConsumerFlow flow;
    private final boolean onlySession;
    private List<String> awaitedIds = List.of();
    private FlowCommits.@Nullable Transaction transaction;
    private @Nullable Runnable releaseKept;
    private volatile @Nullable Branch branch;

    public CommitWait(FlowCommits commits, ConsumerFlow flow, boolean onlySession) {
        this.commits = commits;
        this.flow = flow;
        this.onlySession = onlySession;
    }

    /** Returns false if a delivery must not be presented. Otherwise it belongs to the session's transaction until {@link #transactionEnded}. */
    public boolean admits(Delivery next) {
        if (onlySession) {
            awaitedIds = commits.unfinishedBefore(next, null);
            return awaitedIds.isEmpty();
        }
        Object group = next.message().properties().get(GROUP_ID);
        return group == null || admitsInGroup(next, group.toString());
    }

    /** Like {@link #admits}, for a further message of a batch. The session that takes a refused one next does the waiting. */
    public boolean admitsToBatch(Delivery next) {
        boolean admitted = admits(next);
        awaitedIds = List.of();
        return admitted;
    }

    /**
     * Returns a refused delivery to its endpoint. If only its group must wait, that happens when the wait ends, because every other
     * session would otherwise take it and wait too.
     */
    public void giveBack(Delivery refused, Runnable release) {
        Object group = refused.message().properties().get(GROUP_ID);
        if (!awaitedIds.isEmpty() && group != null && commits.isKnownToAwaitRecovery(group.toString())) {
            releaseKept = release;
        } else {
            release.run();
        }
    }

    private boolean admitsInGroup(Delivery next, String group) {
        boolean ended = commits.awaitCommitOf(group);
        List<String> unfinished = commits.unfinishedBefore(next, group);
        if ((!ended || !unfinished.isEmpty()) && commits.ordersGroups()) {
            awaitedIds = unfinished;
            return false;
        }
        commits.forget(unfinished);
        if (transaction == null) {
            transaction = commits.begin(() -> branch);
        }
        transaction.add(group);
        return true;
    }

    void joined(Branch joined) {
        branch = joined;
    }

    public void transactionEnded(Delivery first) {
        if (branch != null && (onlySession || first.replay() != 0)) {
            branch.unfinishedCommit().ifPresent(id -> awaitedIds = List.of(id));
        }
        if (transaction != null) {
            transaction.end();
        }
        transaction = null;
        branch = null;
    }

    /** Whether the session must not ask for a message yet. Reports that to the engine. */
    public boolean isWaiting() {
        if (awaitedIds.isEmpty()) {
            return false;
        }
        Optional<Unfinished> awaited = commits.inTransactionLog()
                .filter(commit -> awaitedIds.contains(commit.id()))
                .findFirst();
        awaitedIds = awaited.isPresent() ? awaitedIds : List.of();
        if (awaited.isEmpty() && releaseKept != null) {
            releaseKept.run();
            releaseKept = null;
        }
        if (FlowDecorator.unwrap(flow) instanceof CommittingFlow engine) {
            engine.reportUnfinishedCommit(awaited.map(
                            commit -> "Transaction " + commit.id() + " has yet to commit in " + commit.awaited() + ".")
                    .orElse(""));
        }
        return awaited.isPresent();
    }
}
