package io.reprise.broker.ra.xa;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.spi.SlotLease;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Commits a branch through a slot if its transaction has used the application's datasource [LOG.md L34]. The branch then votes read-only.
 * Otherwise this does nothing, and the branch completes through XA. The transaction reaper may call it from another thread.
 */
public final class SharedCommit implements Synchronization {
    /**
     * Each registration during {@code beforeCompletion} moves this behind those made so far [WILDFLY.md 46]: Hibernate's flush, and then
     * whatever the flush has registered, such as a CDI observer that sends a message.
     */
    public static final int DEFERRALS = 3;

    private static final System.Logger LOG = SafeLogger.of(SharedCommit.class);

    private final Branch branch;
    private final VpnAccess access;
    private final SlotWriter writer;
    private int deferrals;
    private SlotLease.@Nullable Id lease;
    private BooleanSupplier interrupted = () -> false;

    private SharedCommit(Branch branch, VpnAccess access, SlotWriter writer) {
        this.branch = branch;
        this.access = access;
        this.writer = writer;
    }

    /** Called on the transaction's thread when the branch begins. */
    static void watch(Branch branch, VpnAccess access, SlotWriter writer) {
        writer.register(new SharedCommit(branch, access, writer));
    }

    /** An exception rolls the transaction back. */
    @Override
    public synchronized void beforeCompletion() {
        if (deferrals++ < DEFERRALS && writer.register(this)) {
            return;
        }
        if (branch.unit().isEmpty()) {
            return;
        }
        writer.requireCommitAllowed();
        if (!writer.isEnlisted()
                || couldBeMisinformed()
                || !branch.beginJointCommit()
                || branch.beginDecision(Set.of(BranchState.ACTIVE)) != BranchState.ACTIVE) {
            return;
        }
        int size = branch.size();
        SlotLease granted = null;
        try {
            interrupted = writer.commitInterruption();
            granted = access.vpn().leaseSlot(branch.unit());
            lease = granted.id();
        } catch (BrokerException refusal) {
            writer.leaseRefused(refusal);
            throw refusal;
        } finally {
            branch.leaveInDoubt(granted == null ? BranchState.ROLLBACK_ONLY : BranchState.LEASED);
        }
        writer.write(granted);
        branch.markWritten(size);
    }

    /** A bean's message is redelivered whatever JTA reports, but a sender relies on that report [WILDFLY.md 49]. */
    private boolean couldBeMisinformed() {
        return branch.unit().acknowledgements().isEmpty() && !writer.reportsInterruptedCommit();
    }

    @Override
    public synchronized void afterCompletion(int status) {
        SlotLease.Id ended = lease;
        lease = null;
        if (ended == null) {
            if (branch.state() == BranchState.ROLLBACK_ONLY) {
                // A timeout could not roll the branch back while it waited for a slot, and is not repeated.
                branch.rollBackIfAbandoned();
            }
            return;
        }
        // JTA reports an interrupted commit as committed.
        boolean reportedCommitted = status == Status.STATUS_COMMITTED && !interrupted.getAsBoolean();
        if (reportedCommitted || !branch.defer(() -> settle(ended, false))) {
            settle(ended, reportedCommitted);
        }
    }

    private void settle(SlotLease.Id ended, boolean reportedCommitted) {
        BranchState result = BranchState.OUTCOME_UNKNOWN;
        try {
            result = complete(ended, reportedCommitted);
        } catch (RuntimeException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Cannot report the end of branch " + branch.id() + "; its lease will expire",
                    e);
        } finally {
            branch.settle(result);
        }
    }

    /**
     * Waits for the fold of sent messages, which keeps the sender's order, and for a doubtful outcome, so that a failed message is not
     * overtaken. The result only informs the bean's statistics: the engine settles the deliveries.
     */
    private BranchState complete(SlotLease.Id ended, boolean reportedCommitted) {
        if (reportedCommitted && branch.unit().publishes().isEmpty()) {
            access.vpn().completeSlot(ended, false);
            return BranchState.COMMITTED;
        }
        CommitOutcome outcome = branch.onePhaseCommits().awaitSlot(access, ended);
        LOG.log(System.Logger.Level.DEBUG, "branch {0} through a slot: {1}", branch.id(), outcome);
        if (reportedCommitted || outcome instanceof CommitOutcome.Stored) {
            return BranchState.COMMITTED;
        }
        return outcome instanceof CommitOutcome.Unknown ? BranchState.OUTCOME_UNKNOWN : BranchState.ROLLED_BACK;
    }
}
