package io.reprise.broker.engine.live;

import io.reprise.broker.model.live.LiveMessageType;
import io.reprise.broker.model.live.SubjectPosition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The retained messages (snapshots) or recent messages (history) that a subscriber receives before new messages. The
 * {@link LiveLoop} selects them in one step, and the subscriber's thread reads their content.
 *
 * @param messages in delivery order
 * @param recoveryComplete whether the requested recovery found every missed message; null if no recovery was requested
 * @param throughMsgId the message id up to which the stream is complete once these messages are delivered
 */
record InitialMessages(
        List<InitialMessage> messages, @Nullable Boolean recoveryComplete, long throughMsgId) {
    /** A reference to one selected message. */
    sealed interface InitialMessage {
        /** Returns the sequence position of the topic's newest guaranteed message at the time of subscribing. */
        SubjectPosition head();
    }

    /**
     * A subject's snapshot.
     *
     * @param msgId the id of the stored message; 0 if it is not stored yet
     * @param receivedMillis the time from which its age is measured
     * @param expirationMillis when its time to live ends; 0 if never
     * @param unwrittenContent the content if the snapshot is not stored yet, otherwise null
     * @param single whether it is the only snapshot being read, so that reading ahead would not help
     */
    record Snapshot(
            Subject subject,
            long msgId,
            long receivedMillis,
            long expirationMillis,
            @Nullable Content unwrittenContent,
            SubjectPosition head,
            boolean single)
            implements InitialMessage {
        static Snapshot of(Subject subject, boolean single) {
            Content content = subject.content;
            boolean isOnDisk = subject.snapshotMsgId != 0;
            return new Snapshot(
                    subject,
                    subject.snapshotMsgId,
                    subject.snapshotMillis,
                    subject.snapshotExpirationMillis,
                    isOnDisk ? null : content,
                    subject.head,
                    single);
        }

        /** Returns the content if it is in memory, otherwise null. Safe to call from any thread. */
        @Nullable
        Content inMemory() {
            if (unwrittenContent != null) {
                return unwrittenContent;
            }
            Content content = subject.content;
            return content != null && content.msgId() == msgId ? content : null;
        }
    }

    record HistoryMessage(LiveMessageType type, long msgId, SubjectPosition head) implements InitialMessage {}
}
