package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.log.DelayedSlots;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.room.HeapCosts;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.topic.TopicName;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Tracks the latest sequence number and the stored snapshot (retained message) of each subject (topic) [LOG.md L28].
 * This is not part of the checkpointed state. A subject that was evicted or could not be recovered starts a new
 * sequence. The id of its next message identifies that sequence, as its epoch. Used only by recovery, and then by the
 * committer thread.
 */
public final class SubjectHeads {
    /**
     * Limits the subjects without a snapshot, because publishers that put ids into topics create an unbounded number.
     */
    private static final int MAX_WITHOUT_SNAPSHOT = 200_000;

    private static final int MAX_FORGOTTEN_AT_ONCE = 1_000;

    final DelayedQuota delayed = new DelayedQuota();

    private final Map<String, Head> withSnapshot = new HashMap<>();
    /** In least-recently-used order. */
    private final LinkedHashMap<String, Head> withoutSnapshot = new LinkedHashMap<>(16, 0.75f, true);

    /** The total length of the names in both maps. */
    private long nameLengths;

    /**
     * The state of one subject.
     *
     * @param position the position of its newest guaranteed message; {@code NONE} if unknown
     * @param positionMillis the spooled time of that message, in epoch milliseconds
     * @param snapshotMsgId its newest retained message, or 0; it may have been removed from {@link VpnState#snapshots}
     * @param snapshotBytes the size of that retained message
     * @param retainedMsgId its newest retained guaranteed message, or 0 if unknown; an older direct message does not
     *     replace it
     */
    public record Head(
            SubjectPosition position, long positionMillis, long snapshotMsgId, int snapshotBytes, long retainedMsgId) {
        static final Head UNKNOWN = new Head(SubjectPosition.NONE, 0, 0, 0, 0);

        /** Returns the position of the next guaranteed message, which has the given id. */
        SubjectPosition next(long msgId) {
            return position.epoch() == 0
                    ? new SubjectPosition(msgId, 1)
                    : new SubjectPosition(position.epoch(), position.seq() + 1);
        }

        /** Returns the state after a message that already has its id and position. */
        Head after(MessageSlot slot) {
            boolean snapshot = isSnapshot(slot);
            return new Head(
                    slot.direct() ? position : slot.subject(),
                    slot.direct() ? positionMillis : slot.spooledTimeMillis(),
                    snapshot ? slot.msgId() : snapshotMsgId,
                    snapshot ? slot.sizeBytes() : snapshotBytes,
                    snapshot && !slot.direct() ? slot.msgId() : retainedMsgId);
        }
    }

    /** Returns whether a topic is a subject. The topics that address queues are not. */
    public static boolean isSubject(String topic) {
        return !topic.startsWith(TopicName.QUEUE_PREFIX);
    }

    /** Returns false if the message was sent to a queue, moved or copied, is still delayed, or only cancels another. */
    public static boolean isOnSubject(MessageSlot slot) {
        return slot.alias() == null
                && isSubject(slot.topic())
                && !DelayedSlots.isDelayed(slot)
                && !slot.keys().cancels();
    }

    /** Returns whether a message is stored as its subject's snapshot. */
    public static boolean isSnapshot(MessageSlot slot) {
        return DelayedSlots.isSnapshot(slot);
    }

    Head get(String subject) {
        Head retained = withSnapshot.get(subject);
        return retained != null ? retained : withoutSnapshot.getOrDefault(subject, Head.UNKNOWN);
    }

    private void put(String subject, Head head) {
        long before = size();
        if (head.snapshotMsgId() != 0) {
            withoutSnapshot.remove(subject);
            withSnapshot.put(subject, head);
        } else {
            withoutSnapshot.put(subject, head);
        }
        nameLengths += (size() - before) * subject.length();
        if (withoutSnapshot.size() > MAX_WITHOUT_SNAPSHOT) {
            forget(withoutSnapshot.keySet().iterator().next());
        }
    }

    private int size() {
        return withSnapshot.size() + withoutSnapshot.size();
    }

    /** Returns the heap of the snapshots, here and for live subscribers, and of the delayed messages. A deleted snapshot stops counting at once. */
    long heapBytes(VpnState state) {
        long snapshots = state.snapshots().messages() - delayed.messages();
        return HeapCosts.ofSubjects(snapshots, averageNameLength(), delayed.messages());
    }

    /** Returns the heap of the subjects without a snapshot. */
    long forgettableHeapBytes() {
        return HeapCosts.ofSubjects(withoutSnapshot.size(), averageNameLength(), 0);
    }

    private long averageNameLength() {
        return nameLengths / Math.max(1, size());
    }

    record Forgotten(List<String> subjects, long heapBytes) {}

    /** Evicts up to a page of the least recently used subjects without a snapshot, until this much heap is free. */
    Forgotten forgetOldest(long heapBytes) {
        long bytesEach = HeapCosts.ofSubjects(1, averageNameLength(), 0);
        List<String> oldest = withoutSnapshot.keySet().stream()
                .limit(Math.min(MAX_FORGOTTEN_AT_ONCE, heapBytes / bytesEach + 1))
                .toList();
        oldest.forEach(this::forget);
        return new Forgotten(oldest, oldest.size() * bytesEach);
    }

    private void forget(String subject) {
        withoutSnapshot.remove(subject);
        nameLengths -= subject.length();
    }

    /** Updates the subjects from a log entry (commit) that has been stored. */
    void committed(EntryHead head) {
        delayed.committed(head);
        for (MessageSlot slot : head.messages()) {
            if (isOnSubject(slot) && (!slot.direct() || isSnapshot(slot))) {
                put(slot.topic(), get(slot.topic()).after(slot));
            }
        }
    }

    /**
     * Restores a message during recovery. Messages must be passed in id order.
     *
     * @param isInHistoryRange whether all later messages of its subject are passed too; otherwise its position may not
     *     be the latest, and is ignored
     */
    void recovered(MessageSlot slot, boolean isSnapshot, boolean isInHistoryRange) {
        Head current = get(slot.topic());
        Head next = current.after(slot);
        put(
                slot.topic(),
                new Head(
                        isInHistoryRange ? next.position() : current.position(),
                        isInHistoryRange ? next.positionMillis() : current.positionMillis(),
                        isSnapshot ? next.snapshotMsgId() : current.snapshotMsgId(),
                        isSnapshot ? next.snapshotBytes() : current.snapshotBytes(),
                        isSnapshot ? next.retainedMsgId() : current.retainedMsgId()));
    }

    /** Evicts the subjects that have no snapshot and no message since the given time, in epoch milliseconds. */
    void forgetOlderThan(long millis, VpnState state) {
        forget(withoutSnapshot, head -> head.positionMillis() < millis);
        if (withSnapshot.size() + delayed.messages() == state.snapshots().messages()) {
            return; // no snapshot has been removed
        }
        forget(
                withSnapshot,
                head -> head.positionMillis() < millis && !state.snapshots().contains(head.snapshotMsgId()));
    }

    private void forget(Map<String, Head> subjects, Predicate<Head> unneeded) {
        subjects.entrySet().removeIf(subject -> {
            boolean forgotten = unneeded.test(subject.getValue());
            nameLengths -= forgotten ? subject.getKey().length() : 0;
            return forgotten;
        });
    }
}
