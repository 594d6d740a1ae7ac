package io.reprise.broker.it.access;

/** What a client can try, for {@link AccessMatrixIT}. */
public enum Way {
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
