package io.reprise.broker.ra.outbound;

import io.reprise.broker.ra.jms.session.XaEnlistment;
import io.reprise.broker.ra.xa.Branch;
import io.reprise.broker.ra.xa.BranchParticipant;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Enlists a managed connection in XA branches. The underlying connection is opened on first use, so a branch may be
 * joined before it exists. The connection then joins that branch when it opens. Thread-safe.
 */
final class ConnectionParticipant implements BranchParticipant {
    private @Nullable XaEnlistment enlistment;
    private @Nullable Branch joined;

    /** Attaches the newly opened connection, and joins it to the current branch if there is one. */
    synchronized void connectionOpened(Supplier<XaEnlistment> enlistmentSupplier) {
        XaEnlistment opened = enlistmentSupplier.get();
        enlistment = opened;
        if (joined != null) {
            opened.join(joined.unit());
        }
    }

    /** Returns whether sends and receives are currently part of a branch. */
    synchronized boolean isJoined() {
        return joined != null;
    }

    @Override
    public synchronized void join(Branch branch) {
        if (joined == branch) {
            return;
        }
        if (joined != null) {
            throw new IllegalStateException("the connection is enlisted in another XA transaction");
        }
        if (enlistment != null) {
            enlistment.join(branch.unit());
        }
        joined = branch;
    }

    @Override
    public synchronized void leave() {
        joined = null;
        if (enlistment != null) {
            enlistment.leave();
        }
    }

    @Override
    public void settled(Branch branch) {
        XaEnlistment current = enlistment();
        if (current != null) {
            current.settled(branch.unit());
        }
    }

    @Override
    public void failDeliveries(Branch branch) {
        XaEnlistment current = enlistment();
        if (current != null) {
            current.failDeliveries(branch.unit());
        }
    }

    private synchronized @Nullable XaEnlistment enlistment() {
        return enlistment;
    }
}
