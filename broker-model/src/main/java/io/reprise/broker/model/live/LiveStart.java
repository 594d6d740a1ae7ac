package io.reprise.broker.model.live;

/** Selects the initial messages, which a live subscriber receives before the live ones. See docs/snapshots.md. */
public sealed interface LiveStart {
    /** The newest retained message of each matching subject, if it has one. */
    record Snapshot() implements LiveStart {}

    /** No initial messages. */
    record Nothing() implements LiveStart {}

    /**
     * The recent history of each matching subject, oldest first, or its snapshot if it has no history.
     *
     * @param newest the maximum number of messages per subject; at least 1
     */
    record History(int newest) implements LiveStart {
        public History {
            if (newest < 1) {
                throw new IllegalArgumentException("history of " + newest + ", allowed 1 or more");
            }
        }
    }

    /**
     * The messages after a position, for a subscription to a single subject. Falls back to the snapshot if they are
     * unavailable.
     */
    record AfterPosition(SubjectPosition position) implements LiveStart {}

    /**
     * The messages of all matching subjects after a message id, in publish order. Falls back to snapshots if they are
     * unavailable.
     *
     * @param msgId the {@code covers} value of an earlier event
     */
    record AfterMessage(long msgId) implements LiveStart {}
}
