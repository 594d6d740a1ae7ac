package io.reprise.broker.ra.xa;

import jakarta.transaction.Synchronization;
import javax.transaction.xa.XAResource;

/** What an {@link OverlappedCommit} needs from the calling thread's transaction. Thread-safe. */
public interface OverlapHost {
    /** Registers an interposed synchronization. Returns false if there is no transaction that can commit. */
    boolean register(Synchronization synchronization);

    /** Returns whether the broker may write while a database prepares or commits. */
    boolean startsEarly();

    /** Enlists a resource for the broker's recovery to complete, but only if the transaction has XA branches besides the caller's. */
    void enlistAfterOtherBranches(XAResource resource);
}
