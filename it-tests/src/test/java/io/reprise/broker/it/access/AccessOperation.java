package io.reprise.broker.it.access;

/** An operation that a client attempts in {@link AccessMatrixIT}. */
public enum AccessOperation {
    PUBLISH,
    SEND_TO_QUEUE,
    CONSUME,
    BROWSE,
    DEAD_LETTERS,
    REPLAY_QUEUE,
    SUBSCRIBE,
    SNAPSHOT,
    HISTORY,
    RESUME_SUBSCRIPTION,
    REPLAY_SUBSCRIPTION;

    /** The text of every message, and the result of an attempt that succeeds. */
    static final String REACHED = "reached";

    static final String DENIED = "denied";
}
