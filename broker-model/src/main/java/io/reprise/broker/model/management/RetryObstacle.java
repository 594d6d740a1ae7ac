package io.reprise.broker.model.management;

/** The reason why a message on a dead message queue could not be moved back to its source endpoint. */
public enum RetryObstacle {
    /** The message was published to this queue, not dead-lettered. */
    NOT_DEAD("not-dead"),
    /** The message is in flight, is in doubt, or has been removed. */
    NOT_FREE("not-free"),
    /** The source endpoint no longer exists. */
    ORIGIN_DELETED("origin-deleted"),
    /** The source endpoint cannot accept the message, because of its quota, ingress setting, size limit or migration hold. */
    NO_ROOM("no-room"),
    /** The source endpoint is a last-value queue that holds a newer message. */
    REPLACED("replaced"),
    /** The stored message is corrupt. */
    DAMAGED("damaged");

    private final String text;

    RetryObstacle(String text) {
        this.text = text;
    }

    /** Returns the value used in the management API. */
    public String text() {
        return text;
    }
}
