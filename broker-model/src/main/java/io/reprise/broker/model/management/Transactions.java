package io.reprise.broker.model.management;

import static io.reprise.broker.model.forwarding.Forwarded.Kind.CHANGE;
import static io.reprise.broker.model.forwarding.Forwarded.Kind.QUERY;

import io.reprise.broker.model.forwarding.Forwarded;
import io.reprise.broker.model.publish.BranchId;
import java.util.List;

/**
 * Administers the prepared XA branches of a VPN. Thread-safe. A change is durable when its call returns. Methods throw a
 * {@code BrokerException} with {@code NOT_FOUND} for an unknown branch, and {@code NOT_ALLOWED} for one in the wrong state,
 * such as a branch whose transaction is still running.
 */
public interface Transactions {

    /** Returns the branches that are in doubt or have a heuristic outcome. */
    @Forwarded(QUERY)
    List<TransactionView> list();

    @Forwarded(QUERY)
    TransactionView get(BranchId xid);

    /** Commits a branch that is in doubt. The outcome is reported as heuristic until the branch is forgotten. */
    @Forwarded(CHANGE)
    void commit(BranchId xid);

    /** Rolls back a branch that is in doubt. The outcome is reported as heuristic until the branch is forgotten. */
    @Forwarded(CHANGE)
    void rollback(BranchId xid);

    /** Discards a heuristic outcome. */
    @Forwarded(CHANGE)
    void forget(BranchId xid);
}
