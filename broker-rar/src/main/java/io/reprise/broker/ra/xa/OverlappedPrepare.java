package io.reprise.broker.ra.xa;

import io.reprise.broker.model.publish.BranchId;
import java.util.List;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/**
 * Lets the broker prepare a sender's branch while the databases of its transaction prepare theirs [LOG.md L47]. Thread-safe.
 *
 * <ol>
 *   <li>A further resource joins the transaction, and promises to {@link #confirm} the prepare. It also rules out a one-phase commit.
 *   <li>The prepare starts with that of a database or of the branch's own resource, whichever comes first.
 *   <li>The branch's own resource votes to commit without waiting.
 *   <li>The further resource waits for the disk, and makes the transaction roll back if the prepare has failed.
 * </ol>
 *
 * <p>The commits keep their order. A consumer would otherwise get a message before it can read the row that the sender inserted first.
 */
public final class OverlappedPrepare {
    private final Branch branch;
    private final BranchCompleter completer;

    /** Empty unless a call of {@link #confirm} is still to come. */
    private volatile List<BranchId> beside = List.of();

    private boolean votedEarly;

    OverlappedPrepare(Branch branch, BranchCompleter completer) {
        this.branch = branch;
        this.completer = completer;
    }

    /** The caller must be a resource with a branch of its own, which calls {@link #confirm} before it votes. */
    public void allowBeside(List<BranchId> others) {
        beside = others;
    }

    /** Starts the prepare if the other branch belongs to the same transaction, and no session can add to the work any more. */
    void startBeside(BranchId other) {
        if (beside.contains(other) && !branch.isAssociated()) {
            start();
        }
    }

    private synchronized void start() {
        if (!beside.isEmpty()) {
            completer.startPrepare(branch, branch.id().id());
        }
    }

    /** Returns the vote of the branch's own resource. */
    synchronized int prepare(Xid xid) throws XAException {
        start();
        votedEarly = !beside.isEmpty() && branch.state() == BranchState.PREPARING;
        return votedEarly ? XAResource.XA_OK : completer.prepare(branch, xid);
    }

    /** Waits for the prepare if the branch's own resource has not, and throws unless it is durable. */
    public synchronized void confirm() throws XAException {
        beside = List.of();
        if (votedEarly) {
            completer.confirmPrepare(branch);
        }
    }
}
