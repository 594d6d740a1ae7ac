package io.reprise.broker.model.management;

/** How direct messages that match endpoints or the replay log are handled when storage cannot keep up. */
public enum PromotionPolicy {
    /** The messages are not stored, and are counted as discards. */
    DISCARD("discard"),
    /** The publisher waits for capacity. */
    BACKPRESSURE("backpressure");

    private final String word;

    PromotionPolicy(String word) {
        this.word = word;
    }

    /** Returns the value used in the management API. */
    public String word() {
        return word;
    }
}
