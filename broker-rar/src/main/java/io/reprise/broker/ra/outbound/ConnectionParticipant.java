package io.reprise.broker.ra.outbound;

import io.reprise.broker.ra.jms.session.XaEnlistment;
import io.reprise.broker.ra.xa.Branch;
import io.reprise.broker.ra.xa.BranchParticipant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Enlists the client connections of a managed connection in XA branches. They are opened on first use, so a branch may be
 * joined before they exist. A connection then joins that branch when it opens. Thread-safe.
 */
final class ConnectionParticipant implements BranchParticipant {
    private final Runnable onJoin;
    private final List<XaEnlistment> enlistments = new ArrayList<>(1);

    /** A branch can complete after its connections have been removed. One that stays in doubt never completes here. */
    private final Map<Branch, List<XaEnlistment>> unsettled = new WeakHashMap<>();

    private @Nullable Branch joined;

    /** @param onJoin runs on the enlisting thread, without a lock */
    ConnectionParticipant(Runnable onJoin) {
        this.onJoin = onJoin;
    }

    /** Adds a connection, and joins it to the current branch if there is one. */
    synchronized void add(XaEnlistment enlistment) {
        enlistments.add(enlistment);
        if (joined != null) {
            join(enlistment, joined);
        }
    }

    synchronized void remove(XaEnlistment enlistment) {
        enlistments.remove(enlistment);
        enlistment.leave();
    }

    /** Returns whether sends and receives are currently part of a branch. */
    synchronized boolean isJoined() {
        return joined != null;
    }

    @Override
    public void join(Branch branch) {
        synchronized (this) {
            if (joined == branch) {
                return;
            }
            if (joined != null) {
                throw new IllegalStateException("the connection is enlisted in another XA transaction");
            }
            enlistments.forEach(enlistment -> join(enlistment, branch));
            joined = branch;
        }
        onJoin.run();
    }

    private void join(XaEnlistment enlistment, Branch branch) {
        enlistment.join(branch.unit());
        List<XaEnlistment> members = unsettled.computeIfAbsent(branch, key -> new ArrayList<>(1));
        if (!members.contains(enlistment)) {
            members.add(enlistment);
        }
    }

    @Override
    public synchronized void leave() {
        joined = null;
        enlistments.forEach(XaEnlistment::leave);
    }

    @Override
    public void settled(Branch branch) {
        takeMembers(branch).forEach(enlistment -> enlistment.settled(branch.unit()));
    }

    @Override
    public void failDeliveries(Branch branch) {
        takeMembers(branch).forEach(enlistment -> enlistment.failDeliveries(branch.unit()));
    }

    private synchronized List<XaEnlistment> takeMembers(Branch branch) {
        List<XaEnlistment> members = unsettled.remove(branch);
        return members == null ? List.of() : members;
    }
}
