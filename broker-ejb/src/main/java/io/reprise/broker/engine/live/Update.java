package io.reprise.broker.engine.live;

import io.reprise.broker.model.live.SubjectPosition;

/**
 * A newly published message, shared by all matching {@link Subscriber}s. Immutable.
 *
 * @param order increases with each message, and with each removal of a snapshot
 * @param topic the topic that it was published to
 * @param head the sequence position of the topic's newest guaranteed message, including this one
 * @param throughMsgId the message id up to which a stream is complete once this update is delivered
 */
record Update(long order, String topic, Content content, SubjectPosition head, long throughMsgId, SnapshotChange change)
        implements TapBuffer.Item {
    /** What a message does to its subject's snapshot. */
    enum SnapshotChange {
        NONE,
        SET,
        DELETE;

        static SnapshotChange of(boolean isRetained, boolean deletes) {
            if (!isRetained) {
                return NONE;
            }
            return deletes ? DELETE : SET;
        }
    }

    /** Returns this update for delivery at a later position. */
    Update at(long msgId) {
        return new Update(order, topic, content, head, msgId, change);
    }

    boolean isGuaranteed() {
        return content.isGuaranteed();
    }

    int sizeBytes() {
        return content.sizeBytes();
    }
}
