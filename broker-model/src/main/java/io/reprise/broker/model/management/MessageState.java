package io.reprise.broker.model.management;

/** The state of a message on an endpoint; see docs/reference/state-machine.md. */
public enum MessageState {
    /** Available for delivery. */
    FREE("free"),
    /** Prefetched for a session, but not yet passed to the application. */
    BUFFERED("buffered"),
    /** Being read for a consumer or passed to it, and not settled. */
    IN_FLIGHT("in-flight"),
    /** Acknowledged in a prepared XA branch that is not yet committed or rolled back. */
    IN_DOUBT("in-doubt"),
    /** Waiting for a delivery or redelivery delay to end. */
    DELAYED("delayed"),
    /** Corrupt, or due for dead-lettering while its dead message queue cannot accept it. */
    HELD("held"),
    /** Its removal is being committed. */
    LEAVING("leaving");

    private final String text;

    MessageState(String text) {
        this.text = text;
    }

    /** Returns the value used in the management API. */
    public String text() {
        return text;
    }
}
