package io.reprise.broker.ra.xa;

import io.reprise.broker.model.publish.BranchId;

/** The server whose transaction manager drives the branches. Thread-safe. */
public interface TransactionHost {
    /** Returns whether the server is suspending or shutting down. Too slow to call in every transaction. */
    boolean isStopping();

    /** Reports a one-phase commit for which the transaction manager is about to record a heuristic outcome. */
    void outcomeUnknown(String vpnName, BranchId branch, String cause);
}
