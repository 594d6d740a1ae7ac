package io.reprise.broker.model.management;

/** The state of a message on an endpoint; see docs/reference/state-machine.md. */
public enum MessageState {
    /** Available for delivery. */
    FREE("free"),
    /** Prefetched for a session, but not presented. */
    BUFFERED("buffered"),
    /** Presented or being read for presentation, and not settled. */
    IN_FLIGHT("in-flight"),
    /** Acknowledged in a prepared branch that is undecided. */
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
