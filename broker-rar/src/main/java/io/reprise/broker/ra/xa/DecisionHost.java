package io.reprise.broker.ra.xa;

import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.spi.management.ServerCommits;
import java.util.List;
import java.util.Optional;
import javax.transaction.xa.XAException;
import javax.transaction.xa.Xid;

/** Keeps the transaction manager's decisions to commit, through further branches that exist only in its log [WILDFLY.md 68]. Thread-safe. */
public interface DecisionHost {
    /** Called on the transaction's thread, if there is one. */
    void branchBegan(Branch branch, String vpnName);

    /** Returns what enlists a sender's second resource; empty if the server cannot recover one. */
    Optional<OverlapHost> overlapHost();

    /** Returns the further branches, which recovery would take for complete if the broker did not list them. */
    List<BranchId> recover() throws XAException;

    /** Completes one of those branches for recovery, or throws while its decision is needed. Returns false for any other branch. */
    boolean commit(BranchId xid) throws XAException;

    /** Returns whether a running transaction's decision will be kept for this branch of a datasource. */
    boolean protects(Xid xid);

    /** Deletes the heuristic record that a running transaction is about to get for this branch of a datasource [WILDFLY.md 49]. */
    void discardRecordOf(Xid xid);

    /** See {@link ServerCommits#unfinished}. */
    List<ServerCommits.Unfinished> unfinished(String vpnName);
}
