package io.reprise.broker.model.endpoint;

/** How a full endpoint handles a new message. */
public enum OverflowPolicy implements SempName {
    /** The new message is rejected. */
    REJECT("reject"),
    /** The oldest messages are dead-lettered, and counted in the statistics. */
    DISCARD_OLD("discardOld");

    private final String sempName;

    OverflowPolicy(String sempName) {
        this.sempName = sempName;
    }

    @Override
    public String sempName() {
        return sempName;
    }
}
