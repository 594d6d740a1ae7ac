package io.reprise.broker.engine.cluster.send;

/** The action that a request of the send service asks for. The ordinal is part of the protocol. */
public enum Step {
    COMMIT,
    PREPARE,
    COMMIT_PREPARED,
    ROLLBACK_PREPARED,
    FORGET,
    LEASE_SLOT,
    COMPLETE_SLOT;

    /** Whether running the step may block, on the database or until its outcome. */
    boolean blocks() {
        return this != COMMIT && this != COMPLETE_SLOT;
    }
}
