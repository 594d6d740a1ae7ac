package io.reprise.broker.model.delivery;

/** The reason why a message was dead-lettered. The ordinals are stored, so do not reorder the constants. */
public enum DeathReason {
    /** The message reached its delivery limit. */
    REDELIVERY("redelivery"),
    /** Its time to live expired. */
    TTL("ttl"),
    /** It was the oldest message on a full endpoint. */
    OVERFLOW("overflow"),
    /** An administrator moved it. */
    ADMIN("admin"),
    /** Its consumer rejected it. */
    REJECTED("rejected"),
    /** Its last allowed attempt ended with the loss of a remote consumer's connection. */
    CONSUMER_LOST("consumer-lost");

    private final String text;

    DeathReason(String text) {
        this.text = text;
    }

    /** Returns the value shown to consumers and in the management API. */
    public String text() {
        return text;
    }
}
