package io.reprise.broker.ra.decision;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.consumer.EndpointDelivery;
import io.reprise.broker.model.spi.management.ServerCommits;
import io.reprise.broker.ra.environment.ServerTransactions;
import io.reprise.broker.ra.server.EnlistedResources;
import io.reprise.broker.ra.server.ForeignBranch;
import io.reprise.broker.ra.server.LoggedTransaction;
import io.reprise.broker.ra.server.NamedResource;
import io.reprise.broker.ra.xa.Branch;
import io.reprise.broker.ra.xa.BranchState;
import io.reprise.broker.ra.xa.SharedCommit;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** Adds a {@link DecisionKeeper} to a branch's transaction just before its commit, if another resource will be prepared. */
final class KeeperEnlistment implements Synchronization {
    private static final System.Logger LOG = SafeLogger.of(KeeperEnlistment.class);

    private final Branch branch;
    private final String vpnName;
    private final ServerTransactions transactions;
    private final Set<DecisionKeeper> running;
    private final ServerCommits.Registry engine;
    private int deferrals;
    private volatile @Nullable DecisionKeeper keeper;

    /** @param running holds the keeper until the transaction has ended */
    KeeperEnlistment(
            Branch branch,
            String vpnName,
            ServerTransactions transactions,
            Set<DecisionKeeper> running,
            ServerCommits.Registry engine) {
        this.branch = branch;
        this.vpnName = vpnName;
        this.transactions = transactions;
        this.running = running;
        this.engine = engine;
    }

    /** Stays behind JPA's flush and the broker's other synchronizations, so that the keeper commits last [WILDFLY.md 46, 66]. */
    @Override
    public void beforeCompletion() {
        if ((deferrals++ <= SharedCommit.DEFERRALS && transactions.register(this))
                || branch.unit().isEmpty()) {
            return;
        }
        try {
            Transaction transaction =
                    Objects.requireNonNull(transactions.manager()).getTransaction();
            if (transaction != null && EnlistedResources.recoversByName(transaction)) {
                enlistIn(transaction);
            }
        } catch (RollbackException | SystemException | IllegalStateException e) {
            LOG.log(System.Logger.Level.DEBUG, "A transaction ends without a decision keeper", e);
        }
    }

    private void enlistIn(Transaction transaction) throws RollbackException, SystemException {
        List<ForeignBranch> others = EnlistedResources.foreignBranches(transaction);
        if (others.isEmpty() || isSharedWithOnlyResource(others, transaction)) {
            return;
        }
        IntSupplier failures = EnlistedResources.failures(transaction);
        CommitNote note = new CommitNote(
                vpnName,
                others,
                EndpointDelivery.commonEndpointName(branch.unit().acknowledgements()));
        DecisionKeeper added = new DecisionKeeper(note, () -> failures.getAsInt() > ownFailures());
        keeper = added;
        running.add(added);
        engine.announce(vpnName);
        transaction.enlistResource(
                new NamedResource(added, ServerTransactions.RECOVERY_JNDI_NAME, CommitNote.PRODUCT, note.encode()));
    }

    /** Such a transaction has one phase, and a keeper would make it two. */
    private boolean isSharedWithOnlyResource(List<ForeignBranch> others, Transaction transaction) {
        return branch.state() == BranchState.LEASED && others.size() == 1 && !EnlistedResources.hasNonXa(transaction);
    }

    private int ownFailures() {
        return branch.state() == BranchState.PREPARED ? 1 : 0;
    }

    @Override
    public void afterCompletion(int status) {
        Optional.ofNullable(keeper)
                .filter(DecisionKeeper::hasRefused)
                .flatMap(DecisionKeeper::prepared)
                .map(LoggedTransaction::idOf)
                .ifPresent(branch::markCommitUnfinished);
        Optional.ofNullable(keeper).ifPresent(running::remove);
    }
}
