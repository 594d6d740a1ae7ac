package io.reprise.broker.engine.simulation;

/** Why a confirmed message may leave an endpoint. The constants are the rows of the table in docs/reference/messages.md. */
public enum RemovalCause {
    ACKNOWLEDGED("Acknowledgement"),
    REJECTED("Rejection"),
    DELIVERY_LIMIT("Delivery limit"),
    EXPIRED("Expiry"),
    AGE_LIMIT("Age limit"),
    OVERFLOW("Overflow"),
    NEWER_VALUE("Newer value"),
    WITHDRAWN("Withdrawal"),
    FORBIDDEN("Forbidden topic"),
    MESSAGE_ACTION("Action on messages"),
    ERASED("Erasure"),
    ENDPOINT_DELETED("Deletion of the endpoint"),
    REPLAY_COMPLETED("Completed replay"),
    REPLAY_FAILED("Failed replay"),
    LOG_REPAIRED("Log repair");

    private final String title;

    RemovalCause(String title) {
        this.title = title;
    }

    /** Returns the manual's name for the cause. */
    public String title() {
        return title;
    }

    /** Whether the message goes to a dead message queue, unless the endpoint or the sender asked for its deletion. */
    public boolean deadLetters() {
        return this == REJECTED || this == DELIVERY_LIMIT || this == EXPIRED || this == OVERFLOW;
    }
}
