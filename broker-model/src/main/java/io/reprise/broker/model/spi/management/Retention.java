package io.reprise.broker.model.spi.management;

/** How old a VPN's stored messages are; see docs/retention.md. */
public record Retention(OldestMessage oldest, LogReach log) {

    /** What keeps a message stored. If several do, the first of them is reported. */
    public enum Keeper {
        QUEUE("queue"),
        TOPIC_ENDPOINT("topicEndpoint"),
        /** A dead letter or another moved copy, on an endpoint that was not identified. */
        MOVED_COPY("movedCopy"),
        DELIVERY_DELAY("deliveryDelay"),
        SNAPSHOT("snapshot"),
        REPLAY_LOG("replayLog"),
        SUBJECT_HISTORY("subjectHistory"),
        TRANSACTION("transaction"),
        NONE("none");

        private final String word;

        Keeper(String word) {
            this.word = word;
        }

        /** Returns the name in responses and metrics. */
        public String word() {
            return word;
        }
    }

    /**
     * The oldest message that something still needs.
     *
     * @param msgId 0 for a message of a prepared transaction, which has no id yet
     * @param keeperName the name of the endpoint, replay log or subject; otherwise empty
     */
    public record OldestMessage(long msgId, long spooledMillis, long ageSeconds, Keeper keeper, String keeperName) {
        public static final OldestMessage NONE = new OldestMessage(0, 0, 0, Keeper.NONE, "");
    }

    /** What ends the replay log's reach. */
    public enum Limit {
        AGE,
        QUOTA,
        NONE
    }

    /**
     * How far back the replay log reaches.
     *
     * @param projectedSeconds the reach if messages keep arriving as in the last minute; 0 if nothing limits it
     */
    public record LogReach(long presentSeconds, long projectedSeconds, Limit limit) {}
}
