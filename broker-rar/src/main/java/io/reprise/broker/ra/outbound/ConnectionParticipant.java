package io.reprise.broker.ra.outbound;

import io.reprise.broker.ra.jms.session.ConnectionBranch;
import io.reprise.broker.ra.xa.Branch;
import io.reprise.broker.ra.xa.BranchParticipant;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Enlists a managed connection in XA branches. The underlying connection is opened on first use, so a branch may be
 * joined before it exists. The connection then joins that branch when it opens. Thread-safe.
 */
final class ConnectionParticipant implements BranchParticipant {
    private @Nullable ConnectionBranch seat;
    private @Nullable Branch joined;

    /** Attaches the newly opened connection, and joins it to the current branch if there is one. */
    synchronized void opened(Supplier<ConnectionBranch> opening) {
        ConnectionBranch opened = opening.get();
        seat = opened;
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
        if (seat != null) {
            seat.join(branch.unit());
        }
        joined = branch;
    }

    @Override
    public synchronized void leave() {
        joined = null;
        if (seat != null) {
            seat.leave();
        }
    }

    @Override
    public void settled(Branch branch) {
        ConnectionBranch told = seat();
        if (told != null) {
            told.settled(branch.unit());
        }
    }

    @Override
    public void returned(Branch branch) {
        ConnectionBranch told = seat();
        if (told != null) {
            told.returned(branch.unit());
        }
    }

    private synchronized @Nullable ConnectionBranch seat() {
        return seat;
    }
}
