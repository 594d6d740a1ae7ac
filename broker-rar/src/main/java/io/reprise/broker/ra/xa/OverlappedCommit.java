package io.reprise.broker.ra.xa;

import io.reprise.broker.model.publish.BranchId;
import jakarta.transaction.Synchronization;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/**
 * A second resource for a branch, which the transaction manager calls after the databases [LOG.md L47]. The branch is stored under this
 * resource's Xid, and only this resource reports outcomes. The first resource merely starts a step early, so the two may be called in any order,
 * or concurrently.
 *
 * <ol>
 *   <li>The prepare starts with that of the first resource or of a database, whichever comes first.
 *   <li>A commit that only acknowledges starts with that of the first resource.
 *   <li>A commit that sends waits for this resource's turn, so that a consumer finds the rows that were written with its message.
 * </ol>
 */
final class OverlappedCommit implements XAResource, Synchronization {
    private final Branch branch;
    private final VpnAccess access;
    private final BranchCompleter completer;
    private final OverlapHost host;
    private volatile @Nullable Xid storedXid;
    private int deferrals;
    private boolean commitAwaited;

    OverlappedCommit(Branch branch, VpnAccess access, OverlapHost host) {
        this.branch = branch;
        this.access = access;
        this.completer = new BranchCompleter(access, true);
        this.host = host;
    }

    /** Stays behind JPA's flush, which may enlist the datasource, and behind the {@link SharedCommit}, which may take the branch. */
    @Override
    public void beforeCompletion() {
        if (deferrals++ < SharedCommit.DEFERRALS && host.register(this)) {
            return;
        }
        if (branch.state() == BranchState.ACTIVE && !branch.unit().isEmpty() && (host.startsEarly() || sends())) {
            host.enlistAfterOtherBranches(this);
        }
    }

    private boolean sends() {
        return !branch.unit().publishes().isEmpty();
    }

    @Override
    public void afterCompletion(int status) {}

    /** Returns whether this resource completes the branch that began with the given Xid. */
    boolean hasTakenOver(Xid enlistedXid) {
        return storedXid != null && branch.enlistedId().id().equals(BranchId.of(enlistedXid));
    }

    /** Starts the prepare if the other branch belongs to the same transaction, and no session can add to the work any more. */
    void startPrepareBeside(BranchId other) {
        if (branch.enlistedId().id().isInTransactionOf(other) && !branch.isAssociated()) {
            startPrepare();
        }
    }

    synchronized void startPrepare() {
        if (storedXid != null && host.startsEarly()) {
            completer.startPrepare(branch, storedXid);
        }
    }

    synchronized void startCommit() {
        if (storedXid != null && host.startsEarly() && !sends() && !commitAwaited) {
            completer.startCommit(branch, storedXid);
        }
    }

    /**
     * A datasource with {@code same-rm-override} makes this join its branch. It then gets no further call, and must not take over. Nor must it take
     * over a branch that an application drives itself, beside the thread's transaction.
     */
    @Override
    public void start(Xid xid, int flags) throws XAException {
        if (flags != TMNOFLAGS || !branch.enlistedId().id().isInTransactionOf(BranchId.of(xid))) {
            return;
        }
        if (!branch.storeAs(xid)) {
            throw XaFailure.of(XAException.XA_RBROLLBACK, "branch " + branch.id() + " is " + branch.state());
        }
        storedXid = xid;
    }

    @Override
    public void end(Xid xid, int flags) {}

    @Override
    public synchronized int prepare(Xid xid) throws XAException {
        return storedXid == null ? XA_RDONLY : completer.prepare(branch, xid);
    }

    /** There is no one-phase commit, because the first resource never votes read-only. */
    @Override
    public synchronized void commit(Xid xid, boolean onePhase) throws XAException {
        commitAwaited = true;
        completer.commitPrepared(branch, xid);
    }

    @Override
    public synchronized void rollback(Xid xid) throws XAException {
        if (storedXid != null && !branch.state().isFinal()) {
            completer.rollback(branch, xid);
        }
    }

    @Override
    public void forget(Xid xid) throws XAException {
        new RecoveredBranches(access, false).forget(xid);
    }

    /** Recovery uses the VPN's own resource. */
    @Override
    public Xid[] recover(int flags) {
        return new Xid[0];
    }

    @Override
    public boolean isSameRM(XAResource other) {
        return other == this;
    }

    @Override
    public int getTransactionTimeout() {
        return 0;
    }

    /** The transaction manager enforces the time-out. */
    @Override
    public boolean setTransactionTimeout(int seconds) {
        return false;
    }

    @Override
    public String toString() {
        return "OverlappedCommit[" + access.name() + "]";
    }
}
