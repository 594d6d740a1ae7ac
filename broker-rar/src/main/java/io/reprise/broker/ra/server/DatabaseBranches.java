package io.reprise.broker.ra.server;

import javax.transaction.xa.Xid;

/** The broker's part in the XA branches of the application's databases. Thread-safe. */
public interface DatabaseBranches {
    /** Called on the transaction manager's thread, just before the database prepares a branch. */
    void preparing(Xid xid);

    /** Called before the transaction manager learns of it, and logs a heuristic record. Nothing is prepared, so nobody need act on that. */
    void onePhaseCommitWasCut(Xid xid);

    /** Returns whether the decision to commit a branch is kept until its database no longer lists it [WILDFLY.md 68]. */
    boolean protects(Xid xid);
}
