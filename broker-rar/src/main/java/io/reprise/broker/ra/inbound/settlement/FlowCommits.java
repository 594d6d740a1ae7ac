package io.reprise.broker.ra.inbound.settlement;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.spi.consumer.EndpointDelivery;
import io.reprise.broker.model.spi.management.ServerCommits.Unfinished;
import io.reprise.broker.model.work.Uninterruptibly;
import io.reprise.broker.ra.xa.Branch;
import io.reprise.broker.ra.xa.BranchState;
import io.reprise.broker.ra.xa.VpnAccess;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The commits of one flow that a later message must not overtake [ADR 53]. Thread-safe.
 *
 * <p>The engine offers a group's next message as soon as the broker's own branch has committed, usually to another session. The database's
 * {@code XA COMMIT} can then still be running, or have failed. So the sessions share which groups are in a transaction (at most one entry for
 * each running delivery), and which transactions were left to recovery.
 */
public final class FlowCommits {
    private final VpnAccess access;
    private final BooleanSupplier ordersGroups;
    private final Map<String, Transaction> byGroup = new ConcurrentHashMap<>();
    private final InterruptedCommits interrupted;
    private volatile boolean knowsEarlierCommits;

    /** A session's running transaction, if it has messages of groups. */
    final class Transaction {
        private final Set<String> groups = new HashSet<>();
        private final CompletableFuture<Void> end = new CompletableFuture<>();
        private final Supplier<@Nullable Branch> branch;

        private Transaction(Supplier<@Nullable Branch> branch) {
            this.branch = branch;
        }

        void add(String group) {
            groups.add(group);
            byGroup.put(group, this);
        }

        void end() {
            Optional.ofNullable(branch.get())
                    .flatMap(Branch::unfinishedCommit)
                    .ifPresent(id -> interrupted.add(id, groups));
            groups.forEach(group -> byGroup.remove(group, this));
            end.complete(null);
        }

        private boolean isCompleting() {
            Branch own = branch.get();
            return own != null && own.state() != BranchState.ACTIVE && own.state() != BranchState.ROLLBACK_ONLY;
        }
    }

    /** @param ordersGroups asks the engine whether the endpoint has group order or partitions; may wait for another node */
    public FlowCommits(VpnAccess access, BooleanSupplier ordersGroups, InterruptedCommits interrupted) {
        this.interrupted = interrupted;
        this.access = access;
        this.ordersGroups = ordersGroups;
    }

    boolean ordersGroups() {
        return ordersGroups.getAsBoolean();
    }

    Transaction begin(Supplier<@Nullable Branch> branch) {
        return new Transaction(branch);
    }

    /**
     * Waits briefly for a running commit of this group, and returns false if it goes on. A transaction that has not begun to complete is the
     * caller's own batch, or shows that the endpoint keeps no order.
     */
    boolean awaitCommitOf(String group) {
        Transaction previous = byGroup.get(group);
        return previous == null
                || !previous.isCompleting()
                || Uninterruptibly.awaitDone(previous.end, CommitWait.POLL_INTERVAL.toNanos());
    }

    /**
     * Returns the commits that recovery has yet to finish, including the endpoint's from before a restart or a redeployment.
     *
     * @param group leaves out the commits that are known to have no message of it; null for all
     */
    List<String> unfinishedBefore(Delivery next, @Nullable String group) {
        if (!knowsEarlierCommits) {
            readEarlierCommits(EndpointDelivery.commonEndpointName(List.of(next)));
        }
        return interrupted.unfinished(
                group, () -> inTransactionLog().map(Unfinished::id).toList());
    }

    boolean isKnownToAwaitRecovery(String group) {
        return interrupted.isKnownToHave(group);
    }

    private synchronized void readEarlierCommits(String endpoint) {
        if (!knowsEarlierCommits) {
            inTransactionLog()
                    .filter(commit -> commit.endpointName().equals(endpoint))
                    .forEach(commit -> interrupted.addEarlier(commit.id()));
            knowsEarlierCommits = true;
        }
    }

    void forget(List<String> ids) {
        interrupted.forget(ids);
    }

    Stream<Unfinished> inTransactionLog() {
        return access.branches().decisions().stream().flatMap(host -> host.unfinished(access.name()).stream());
    }
}
