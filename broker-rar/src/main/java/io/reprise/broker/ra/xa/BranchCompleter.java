package io.reprise.broker.ra.xa;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import io.reprise.broker.model.publish.CommitOutcome.Unknown;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.spi.VpnSpi;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/**
 * Translates a transaction manager's prepare, commit and rollback calls into engine operations, and their outcomes into
 * XA error codes [LOG.md L25].
 *
 * <p>Before the second phase, a rejection is {@code XA_RBROLLBACK} and an unknown outcome is {@code XAER_RMFAIL}. The
 * second phase ends in success, a heuristic outcome, or {@code XAER_RMFAIL}, so that recovery tries again. A branch
 * that the engine does not know is {@code XAER_NOTA}. Narayana's recovery treats that as complete, which is correct
 * because prepares are durable.
 *
 * @param waitsInOutage false for XA recovery, which must not wait for an unavailable VPN: a stopping server waits for its scan
 */
record BranchCompleter(VpnAccess access, boolean waitsInOutage) {
    private static final Logger LOG = SafeLogger.of(BranchCompleter.class);
    private static final Set<BranchState> UNPREPARED = EnumSet.of(BranchState.ACTIVE, BranchState.ROLLBACK_ONLY);
    private static final Set<BranchState> BEFORE_VOTE =
            EnumSet.of(BranchState.ACTIVE, BranchState.ROLLBACK_ONLY, BranchState.PREPARING);
    private static final Set<BranchState> IN_DOUBT =
            EnumSet.of(BranchState.PREPARING, BranchState.PREPARED, BranchState.PREPARE_UNKNOWN);
    private static final Set<BranchState> UNDECIDED = EnumSet.of(
            BranchState.ACTIVE,
            BranchState.ROLLBACK_ONLY,
            BranchState.PREPARING,
            BranchState.PREPARED,
            BranchState.PREPARE_UNKNOWN);

    void commitOnePhase(Branch branch, Duration timeout) throws XAException {
        if (isInSlot(branch)) {
            return;
        }
        beginFirstPhase(branch, UNPREPARED);
        boolean hasWork = !branch.unit().isEmpty();
        if (hasWork) {
            branch.beginSoleCommit();
        }
        if (!hasWork || branch.offerCommit()) {
            branch.settle(BranchState.COMMITTED);
            return;
        }
        CommitOutcome outcome = branch.awaitPredecessors()
                ? branch.onePhaseCommits()
                        .commit(access, branch, timeout, () -> callEngine(vpn -> vpn.commit(branch.unit())))
                : new Rejected(ErrorCode.NOT_STORED, "not stored, because an earlier commit of the bean was not");
        LOG.log(Level.DEBUG, "branch {0} in one phase: {1}", branch.id(), outcome);
        if (outcome instanceof Stored) {
            branch.settle(BranchState.COMMITTED);
            return;
        }
        boolean rejected = outcome instanceof Rejected;
        branch.completeAndFailDeliveries(rejected ? BranchState.ROLLED_BACK : BranchState.OUTCOME_UNKNOWN);
        throw XaFailure.of(rejected ? XAException.XA_RBROLLBACK : XAException.XAER_RMFAIL, branch.id(), outcome);
    }

    /** Starts the prepare of an active branch. {@link #prepare} reports the outcome. */
    void startPrepare(Branch branch, Xid xid) {
        if (branch.beginJointCommit() && branch.beginDecision(Set.of(BranchState.ACTIVE)) == BranchState.ACTIVE) {
            branch.leaveStarted(BranchState.PREPARING, submitToEngine(vpn -> vpn.submitPrepare(xid, branch.unit())));
        }
    }

    /** Starts the commit of a prepared branch. {@link #commitPrepared} reports the outcome. */
    void startCommit(Branch branch, Xid xid) {
        if (branch.beginDecision(Set.of(BranchState.PREPARED)) == BranchState.PREPARED) {
            branch.leaveStarted(BranchState.PREPARED, submitToEngine(vpn -> vpn.submitCommitPrepared(xid)));
        }
    }

    int prepare(Branch branch, Xid xid) throws XAException {
        if (isInSlot(branch)) {
            return XAResource.XA_RDONLY;
        }
        branch.beginJointCommit();
        beginFirstPhase(branch, BEFORE_VOTE);
        if (branch.unit().isEmpty()) {
            branch.settle(BranchState.COMMITTED);
            return XAResource.XA_RDONLY;
        }
        CommitOutcome outcome = awaitOrCall(branch, vpn -> vpn.prepare(xid, branch.unit()));
        LOG.log(Level.DEBUG, "branch {0} prepare: {1}", branch.id(), outcome);
        if (outcome instanceof Stored) {
            branch.leaveInDoubt(BranchState.PREPARED);
            return XAResource.XA_OK;
        }
        if (outcome instanceof Rejected) {
            branch.completeAndFailDeliveries(BranchState.ROLLED_BACK);
            throw XaFailure.of(XAException.XA_RBROLLBACK, branch.id(), outcome);
        }
        branch.leaveInDoubt(BranchState.PREPARE_UNKNOWN);
        throw XaFailure.of(XAException.XAER_RMFAIL, branch.id(), outcome);
    }

    void commitPrepared(Branch branch, Xid xid) throws XAException {
        begin(branch, Set.of(BranchState.PREPARED));
        boolean triedBefore = branch.markCommitAttempted();
        CommitOutcome outcome = awaitOrCall(branch, vpn -> vpn.commitPrepared(xid));
        LOG.log(Level.DEBUG, "branch {0} commit: {1}", branch.id(), outcome);
        settleIfHeuristic(branch, outcome);
        if (outcome instanceof Stored || (isUnknownBranch(outcome) && triedBefore)) {
            branch.settle(BranchState.COMMITTED);
        } else {
            throw notDecided(branch, outcome);
        }
    }

    void rollback(Branch branch, Xid xid) throws XAException {
        if (branch.state() == BranchState.LEASED) {
            return; // SharedCommit completes it when the transaction has ended.
        }
        boolean deferred =
                waitsInOutage && IN_DOUBT.contains(branch.state()) && branch.defer(() -> rollbackDeferred(branch, xid));
        if (!deferred) {
            rollbackNow(branch, xid);
        }
    }

    /** The transaction manager keeps no record of a rollback, so its recovery repeats one that fails here, and learns of a heuristic. */
    private void rollbackDeferred(Branch branch, Xid xid) {
        try {
            rollbackNow(branch, xid);
        } catch (XAException e) {
            LOG.log(Level.WARNING, "A rollback is left to XA recovery: " + e.getMessage());
        }
    }

    private void rollbackNow(Branch branch, Xid xid) throws XAException {
        switch (begin(branch, UNDECIDED)) {
            case PREPARING -> rollbackAfterStartedPrepare(branch, xid);
            case PREPARED -> rollbackPrepared(branch, xid);
            case PREPARE_UNKNOWN -> rollbackAfterUnknownPrepare(branch, xid);
            default -> branch.completeAndFailDeliveries(BranchState.ROLLED_BACK);
        }
    }

    /** Commits a branch that is not in the registry, for example one from before a restart. */
    CommitOutcome commitRecovered(Xid xid) {
        return callEngine(vpn -> vpn.commitPrepared(xid));
    }

    CommitOutcome rollbackRecovered(Xid xid) {
        return callEngine(vpn -> vpn.rollbackPrepared(xid));
    }

    CommitOutcome forget(Xid xid) {
        return callEngine(vpn -> vpn.forgetHeuristic(xid));
    }

    /** Records that the decision on a prepared branch was not stored, and returns the exception to report. */
    private static XAException notDecided(Branch branch, CommitOutcome outcome) {
        if (isUnknownBranch(outcome)) {
            branch.settle(BranchState.OUTCOME_UNKNOWN);
            return XaFailure.of(XAException.XAER_NOTA, branch.id(), outcome);
        }
        branch.leaveInDoubt(BranchState.PREPARED);
        return XaFailure.of(XAException.XAER_RMFAIL, branch.id(), outcome);
    }

    private static void settleIfHeuristic(Branch branch, CommitOutcome outcome) throws XAException {
        XAException heuristic = XaFailure.heuristic(branch.id(), outcome);
        if (heuristic != null) {
            branch.settle(
                    heuristic.errorCode == XAException.XA_HEURCOM ? BranchState.COMMITTED : BranchState.ROLLED_BACK);
            throw heuristic;
        }
    }

    private void rollbackPrepared(Branch branch, Xid xid) throws XAException {
        CommitOutcome outcome = callEngine(vpn -> vpn.rollbackPrepared(xid));
        settleIfHeuristic(branch, outcome);
        if (outcome instanceof Stored) {
            branch.settle(BranchState.ROLLED_BACK);
        } else {
            throw notDecided(branch, outcome);
        }
    }

    /** Waits for the prepare first, because a rollback could overtake it [LOG.md L5]. */
    private void rollbackAfterStartedPrepare(Branch branch, Xid xid) throws XAException {
        CommitOutcome prepare = Objects.requireNonNull(branch.takeStartedStep()).await();
        if (prepare instanceof Stored) {
            rollbackPrepared(branch, xid);
        } else if (prepare instanceof Rejected) {
            branch.completeAndFailDeliveries(BranchState.ROLLED_BACK);
        } else {
            rollbackAfterUnknownPrepare(branch, xid);
        }
    }

    /**
     * Rolls back a branch whose prepare had an unknown outcome. If it was prepared and this fails, recovery finds it
     * without a commit record and rolls it back.
     */
    private void rollbackAfterUnknownPrepare(Branch branch, Xid xid) throws XAException {
        // The prepare has just waited, and a second wait would hold up a stopping server.
        boolean waits = waitsInOutage && !branch.onePhaseCommits().isStopping();
        CommitOutcome outcome = new BranchCompleter(access, waits).rollbackRecovered(xid);
        settleIfHeuristic(branch, outcome);
        if (outcome instanceof Stored) {
            branch.settle(BranchState.ROLLED_BACK);
        } else if (isUnknownBranch(outcome)) {
            branch.completeAndFailDeliveries(BranchState.ROLLED_BACK);
        } else {
            branch.completeAndFailDeliveries(BranchState.OUTCOME_UNKNOWN);
            throw XaFailure.of(XAException.XAER_RMFAIL, branch.id(), outcome);
        }
    }

    /** Returns whether a slot holds the branch's work, which leaves nothing to do here. Throws if it holds only a part. */
    private static boolean isInSlot(Branch branch) throws XAException {
        if (branch.state() != BranchState.LEASED) {
            return false;
        }
        if (!branch.isWritten()) {
            throw XaFailure.of(
                    XAException.XA_RBROLLBACK,
                    "branch " + branch.id()
                            + " sent or received a message after its slot was written, in a late Synchronization");
        }
        return true;
    }

    private void beginFirstPhase(Branch branch, Set<BranchState> from) throws XAException {
        if (begin(branch, from) == BranchState.ROLLBACK_ONLY) {
            branch.completeAndFailDeliveries(BranchState.ROLLED_BACK);
            throw XaFailure.of(XAException.XA_RBROLLBACK, "branch " + branch.id() + " is marked for rollback");
        }
    }

    private static BranchState begin(Branch branch, Set<BranchState> from) throws XAException {
        BranchState before = branch.beginDecision(from);
        if (!from.contains(before)) {
            int code = before == BranchState.DECIDING ? XAException.XAER_RMFAIL : XAException.XAER_PROTO;
            throw XaFailure.of(code, "branch " + branch.id() + " is " + before + ", allowed: " + from);
        }
        return before;
    }

    private CommitOutcome awaitOrCall(Branch branch, Function<VpnSpi, CommitOutcome> operation) {
        PendingOutcome started = branch.takeStartedStep();
        return started == null ? callEngine(operation) : started.await();
    }

    private CommitOutcome callEngine(Function<VpnSpi, CommitOutcome> operation) {
        return submitToEngine(operation.andThen(PendingOutcome::of)).await();
    }

    /** Failing to reach the engine is a rejection. An exception from the call itself is an unknown outcome. */
    private PendingOutcome submitToEngine(Function<VpnSpi, PendingOutcome> operation) {
        VpnSpi vpn;
        try {
            vpn = access.vpn();
            if (!waitsInOutage) {
                vpn.requireAvailable();
            }
        } catch (BrokerException e) {
            return PendingOutcome.refused(e);
        } catch (RuntimeException e) {
            return PendingOutcome.of(new Rejected(ErrorCode.VPN_DOWN, "VPN " + access.name() + ": " + e));
        }
        try {
            return operation.apply(vpn);
        } catch (RuntimeException | Error e) {
            return PendingOutcome.of(new Unknown("VPN " + access.name() + " failed: " + e));
        }
    }

    static boolean isUnknownBranch(CommitOutcome outcome) {
        return outcome instanceof Rejected rejected && rejected.code() == ErrorCode.XA_UNKNOWN_BRANCH;
    }
}
