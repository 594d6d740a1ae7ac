package io.reprise.broker.engine.live;

import io.reprise.broker.engine.deliver.read.ScatteredReader;
import io.reprise.broker.model.live.LiveMessageType;
import io.reprise.broker.model.live.SubjectPosition;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A reference to a snapshot or a message of the history. The {@link LiveLoop} selects it, and the subscriber's thread reads it. */
sealed interface Selected {
    /**
     * A subject's snapshot.
     *
     * @param msgId the id of the stored message; 0 if it is not stored yet
     * @param receivedMillis the time from which its age is measured
     * @param expirationMillis when its time to live ends; 0 if never
     * @param unwrittenContent the content if the snapshot is not stored yet, otherwise null
     * @param head the position of the subject's newest guaranteed message
     */
    record Snapshot(
            Subject subject,
            long msgId,
            long receivedMillis,
            long expirationMillis,
            @Nullable Content unwrittenContent,
            SubjectPosition head)
            implements Selected {
        static Snapshot of(Subject subject) {
            return new Snapshot(
                    subject,
                    subject.snapshotMsgId(),
                    subject.snapshotMillis,
                    subject.snapshotExpirationMillis,
                    subject.stored == null ? subject.content : null,
                    subject.head);
        }

        /** Returns whether it has a copy of its own that meets the condition. */
        boolean holds(Predicate<Content> condition) {
            return unwrittenContent != null && condition.test(unwrittenContent);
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

        /** Returns where it is stored, or null if it has been replaced. Safe to call from any thread. */
        @Nullable
        StoredSnapshot stored() {
            StoredSnapshot stored = subject.stored;
            return stored != null && stored.msgId() == msgId ? stored : null;
        }
    }

    record HistoryMessage(LiveMessageType type, long msgId, SubjectPosition head) implements Selected {}

    /** Returns the snapshots among as many messages as one statement reads. */
    static List<Snapshot> firstSnapshots(Stream<? extends Selected> messages) {
        return messages.limit(ScatteredReader.MAX_MESSAGES)
                .filter(Snapshot.class::isInstance)
                .map(Snapshot.class::cast)
                .toList();
    }
}
