package io.reprise.broker.engine.live;

import io.reprise.broker.engine.live.LiveStore.DirectSnapshot;
import io.reprise.broker.model.message.Message;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The retained direct messages (snapshots) that are not stored yet, at most one per topic. One batch is written at a
 * time [LOG.md L27]. Used only by the {@link LiveLoop}.
 */
final class WriteBehind {
    private Map<Subject, Unwritten> waiting = new LinkedHashMap<>();
    private Map<Subject, Unwritten> beingWritten = Map.of();

    record Unwritten(Subject subject, Content content, DirectSnapshot snapshot) {
        /** Safe to call from any thread. */
        boolean isCurrent() {
            return subject.content == content;
        }
    }

    /** Queues a subject's new snapshot, replacing any that is already queued. */
    void add(Subject subject, Content content, Message message, long afterMsgId) {
        waiting.remove(subject);
        waiting.put(
                subject,
                new Unwritten(
                        subject,
                        content,
                        new DirectSnapshot(
                                message,
                                content.position(),
                                afterMsgId,
                                content.receivedMillis(),
                                content.expirationMillis())));
    }

    /** Removes a subject's queued snapshot, because it was replaced or deleted. */
    void remove(Subject subject) {
        waiting.remove(subject);
    }

    /**
     * Returns the next batch to write, or nothing while a batch is being written. The caller may read it outside the loop, until it
     * completes the first snapshot.
     */
    Collection<Unwritten> take() {
        if (!beingWritten.isEmpty()) {
            return List.of();
        }
        beingWritten = waiting;
        waiting = new LinkedHashMap<>();
        return beingWritten.values();
    }

    /** Returns the subject's content in the batch that is being written, or null. */
    @Nullable
    Content contentInBatch(Subject subject) {
        Unwritten written = beingWritten.get(subject);
        return written == null ? null : written.content();
    }

    /** Completes a snapshot of the batch. If the write failed and it is still current, it is queued again. */
    void complete(Unwritten taken, boolean isWritten) {
        beingWritten.remove(taken.subject());
        if (!isWritten && taken.isCurrent()) {
            waiting.putIfAbsent(taken.subject(), taken);
        }
    }
}
