package io.reprise.broker.model.live;

/** Selects the initial messages that a live subscriber (one without a queue) gets before new ones. See docs/snapshots.md. */
public sealed interface LiveStart {
    /** The newest retained message of each matching topic, if it has one. */
    record Snapshot() implements LiveStart {}

    /** No initial messages. */
    record Nothing() implements LiveStart {}

    /**
     * The recent messages of each matching topic, oldest first, or its retained message if it has none.
     *
     * @param newest the maximum number of messages per topic; at least 1
     */
    record History(int newest) implements LiveStart {
        public History {
            if (newest < 1) {
                throw new IllegalArgumentException("history of " + newest + ", allowed 1 or more");
            }
        }
    }

    /**
     * The messages after a position, for a subscription to a single topic. Falls back to the retained message if they
     * are unavailable.
     */
    record AfterPosition(SubjectPosition position) implements LiveStart {}

    /**
     * The messages of all matching topics after a message id, in publish order. Falls back to the retained messages if
     * they are unavailable.
     *
     * @param msgId the {@link LiveEvent.Received#covers} value of an earlier event
     */
    record AfterMessage(long msgId) implements LiveStart {}
}
