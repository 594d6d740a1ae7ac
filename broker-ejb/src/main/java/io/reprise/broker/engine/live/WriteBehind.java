package io.reprise.broker.engine.live;

import io.reprise.broker.engine.live.LiveStore.DirectSnapshot;
import io.reprise.broker.model.message.Message;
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

    private record Unwritten(Content content, DirectSnapshot snapshot) {}

    /** Queues a subject's new snapshot, replacing any that is already queued. */
    void add(Subject subject, Content content, Message message, long afterMsgId) {
        waiting.remove(subject);
        waiting.put(
                subject,
                new Unwritten(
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
     * Returns the next batch to write, without snapshots that are no longer current. Returns an empty list while a
     * batch is being written.
     */
    List<DirectSnapshot> take() {
        if (!beingWritten.isEmpty()) {
            return List.of();
        }
        beingWritten = waiting;
        beingWritten
                .entrySet()
                .removeIf(entry -> entry.getKey().content != entry.getValue().content());
        waiting = new LinkedHashMap<>();
        return beingWritten.values().stream().map(Unwritten::snapshot).toList();
    }

    /** Returns the subject's content in the batch that is being written, or null. */
    @Nullable
    Content contentInBatch(Subject subject) {
        Unwritten written = beingWritten.get(subject);
        return written == null ? null : written.content();
    }

    /** Returns the subjects whose current snapshot was in the written batch, but got no id. The quota had no room for those. */
    List<Subject> refused() {
        return beingWritten.keySet().stream()
                .filter(subject -> subject.stored == null && subject.content == contentInBatch(subject))
                .toList();
    }

    /** Completes the batch. If the write failed, the snapshots that are still current are queued again. */
    void completeBatch(boolean isWritten) {
        if (!isWritten) {
            beingWritten.forEach((subject, unwritten) -> {
                if (subject.content == unwritten.content()) {
                    waiting.putIfAbsent(subject, unwritten);
                }
            });
        }
        beingWritten = Map.of();
    }
}
