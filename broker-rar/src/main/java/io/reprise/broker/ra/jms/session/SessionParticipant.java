package io.reprise.broker.ra.jms.session;

import io.reprise.broker.ra.xa.Branch;
import io.reprise.broker.ra.xa.BranchParticipant;
import io.reprise.broker.ra.xa.BranchState;
import org.jspecify.annotations.Nullable;

/**
 * Puts the work of one XA session into the branch that its XAResource has started. After a timeout the transaction manager ends the
 * branch from another thread while the application carries on. The session then refuses work until its next branch starts, because that
 * work would otherwise be committed on its own. Thread-safe.
 */
public final class SessionParticipant implements BranchParticipant {
    private final XaEnlistment enlistment = new XaEnlistment();
    private @Nullable Association current;
    private volatile @Nullable Branch endedElsewhere;

    private record Association(Branch branch, Thread thread) {}

    public SessionParticipant() {
        enlistment.refuseWorkWhen(() -> endedElsewhere != null);
    }

    public XaEnlistment enlistment() {
        return enlistment;
    }

    @Override
    public synchronized void join(Branch branch) {
        enlistment.join(branch.unit());
        current = new Association(branch, Thread.currentThread());
        endedElsewhere = null;
    }

    @Override
    public synchronized void leave() {
        if (current != null && !current.thread().equals(Thread.currentThread())) {
            endedElsewhere = current.branch();
        }
        current = null;
        enlistment.leave();
    }

    @Override
    public void settled(Branch branch) {
        onBranchCompleted(branch);
        enlistment.settled(branch.unit());
    }

    @Override
    public void failDeliveries(Branch branch) {
        onBranchCompleted(branch);
        enlistment.failDeliveries(branch.unit());
    }

    /** Leaves the branch if it is still joined, as when another XAResource completes it before it ends here. */
    private synchronized void onBranchCompleted(Branch branch) {
        if (current != null && current.branch().equals(branch)) {
            leave();
        }
        if (branch.equals(endedElsewhere) && branch.state() == BranchState.COMMITTED) {
            endedElsewhere = null;
        }
    }
}
