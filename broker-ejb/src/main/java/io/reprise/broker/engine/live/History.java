package io.reprise.broker.engine.live;

import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.HistoryChanges;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The recent guaranteed messages of all subjects, kept by id for history requests and recovery. They are limited by
 * age, by count per subject and by total size. Each subject keeps its newest messages without gaps. Used only by the
 * live loop.
 */
final class History {
    /** The bytes charged per message in addition to its size. */
    static final int OVERHEAD_BYTES = 64;

    private static final int LEAST_CAPACITY = 64;

    private final LiveCounters counters;

    /** Called when a subject's last message is evicted. */
    private final Consumer<Subject> emptied;

    /**
     * A circular buffer of all messages in id order. It may still contain messages that their subjects have evicted.
     */
    private long[] ids = new long[LEAST_CAPACITY];

    private @Nullable Subject[] subjects = new @Nullable Subject[LEAST_CAPACITY];
    private int first;
    private int size;
    private int count;
    private long bytes;
    private HistoryChanges changes = new HistoryChanges();

    History(LiveCounters counters, Consumer<Subject> emptied) {
        this.counters = counters;
        this.emptied = emptied;
    }

    int count() {
        return count;
    }

    /** Returns the total size, including {@link #OVERHEAD_BYTES} per message. */
    long bytes() {
        return bytes;
    }

    /** Returns the changes since the last call. */
    HistoryChanges takeChanges() {
        HistoryChanges taken = changes;
        changes = new HistoryChanges();
        changes.raiseFloor(taken.floorMsgId());
        return taken;
    }

    /** Adds a subject's next message if the limits allow it. It must directly follow the subject's existing history. */
    void add(Subject subject, MessageSlot slot, LiveLimits limits, long nowMillis) {
        boolean hasContent = slot.body().length() > 0;
        if (!hasContent || limits.keepNone() || limits.isTooOldToKeep(slot.spooledTimeMillis(), nowMillis)) {
            skip(subject, slot);
            return;
        }
        KeptRing ring = subject.kept;
        if (ring == null) {
            ring = new KeptRing();
            subject.kept = ring;
        }
        ring.add(slot.msgId(), slot.spooledTimeMillis(), slot.sizeBytes());
        remember(slot.msgId(), subject);
        changes.add(slot.msgId());
        count++;
        bytes += slot.sizeBytes() + OVERHEAD_BYTES;
        bound(subject, limits);
        bound(limits);
    }

    /** Skips a subject's next message, and clears the subject's history because it would otherwise have a gap. */
    void skip(Subject subject, MessageSlot slot) {
        clear(subject);
        subject.goneThroughMsgId = slot.msgId();
        changes.raiseFloor(slot.msgId());
    }

    /** Evicts messages that are too old, or that exceed limits that have been lowered. */
    void age(LiveLimits limits, long nowMillis) {
        Subject oldest = oldest();
        while (oldest != null
                && (limits.keepNone() || limits.isTooOldToKeep(ring(oldest).takenInMillis(0), nowMillis))) {
            removeFirst(oldest);
            oldest = oldest();
        }
        bound(limits);
    }

    /** Enforces the per-subject limit, which may have been lowered. */
    void bound(Subject subject, LiveLimits limits) {
        while (subject.keptCount() > limits.maxPerSubject()) {
            removeFirst(subject);
            counters.evicted.increment();
        }
        settle();
    }

    private void bound(LiveLimits limits) {
        while (bytes > limits.maxCacheBytes()) {
            Subject oldest = oldest();
            if (oldest == null) {
                break;
            }
            removeFirst(oldest);
            counters.evicted.increment();
        }
        settle();
    }

    /**
     * Clears a subject's history. It does not call {@link #onEmptied}, so the caller must check whether the subject is
     * still needed.
     */
    void clear(Subject subject) {
        while (subject.keptCount() > 0) {
            dropFirst(subject);
        }
        settle();
    }

    private void removeFirst(Subject subject) {
        dropFirst(subject);
        if (subject.kept == null) {
            emptied.accept(subject);
        }
    }

    private void dropFirst(Subject subject) {
        KeptRing ring = ring(subject);
        count--;
        bytes -= ring.sizeBytes(0) + OVERHEAD_BYTES;
        subject.goneThroughMsgId = ring.msgId(0);
        changes.remove(ring.msgId(0));
        ring.removeFirst();
        if (ring.size() == 0) {
            changes.raiseFloor(subject.goneThroughMsgId);
            subject.kept = null;
        }
    }

    private static KeptRing ring(Subject subject) {
        KeptRing ring = subject.kept;
        if (ring == null) {
            throw new IllegalStateException("no history for " + subject.topic);
        }
        return ring;
    }

    private void settle() {
        oldest();
        if (size - count > count + LEAST_CAPACITY) {
            resize(Math.max(LEAST_CAPACITY, count * 2));
        }
    }

    /** Returns the subject that has the oldest message, or null if the history is empty. */
    private @Nullable Subject oldest() {
        while (size > 0) {
            Subject subject = subjects[first];
            if (subject != null && isKept(subject, ids[first])) {
                return subject;
            }
            subjects[first] = null;
            first = (first + 1) % ids.length;
            size--;
        }
        return null;
    }

    private static boolean isKept(Subject subject, long msgId) {
        return subject.kept != null && subject.kept.msgId(0) <= msgId;
    }

    private void remember(long msgId, Subject subject) {
        if (size == ids.length) {
            resize(size * 2);
        }
        int place = (first + size) % ids.length;
        ids[place] = msgId;
        subjects[place] = subject;
        size++;
    }

    /** Resizes the circular buffer, and drops the entries of evicted messages. */
    private void resize(int capacity) {
        long[] freshIds = new long[capacity];
        @Nullable Subject[] freshSubjects = new @Nullable Subject[capacity];
        int fresh = 0;
        for (int i = 0; i < size; i++) {
            int place = (first + i) % ids.length;
            Subject subject = subjects[place];
            if (subject != null && isKept(subject, ids[place])) {
                freshIds[fresh] = ids[place];
                freshSubjects[fresh++] = subject;
            }
        }
        ids = freshIds;
        subjects = freshSubjects;
        first = 0;
        size = fresh;
    }
}
