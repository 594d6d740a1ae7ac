package io.reprise.broker.engine.live;

import static java.util.Objects.requireNonNull;

import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.HistoryChanges;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The recent guaranteed messages of all subjects (topics), kept by id for subscribers that ask for past messages or
 * reconnect. They are limited by age, by count per subject and by total size. Each subject keeps its newest messages
 * without gaps. Used only by the {@link LiveLoop}.
 */
final class History {
    /** The bytes counted per message in addition to its size. */
    static final int OVERHEAD_BYTES = 64;

    /** A message's size omits headers and counts text in characters. Stored bytes beyond that size plus this allowance count too. */
    private static final int FREE_HEADER_BYTES = 256;

    private static final int MIN_CAPACITY = 64;

    private final LiveCounters counters;

    /** Called when a subject's {@code evictedThroughMsgId} has risen. */
    private final Consumer<Subject> onEvicted;

    /** Called when a subject's last message is evicted. */
    private final Consumer<Subject> onEmptied;

    /** A circular buffer of all messages in id order, including some that their subjects have evicted. */
    private long[] ids = new long[MIN_CAPACITY];

    private @Nullable Subject[] subjects = new @Nullable Subject[MIN_CAPACITY];
    private int first;
    private int size;
    private int count;
    private long bytes;
    private HistoryChanges changes = new HistoryChanges();

    /** No subject has more messages than this. */
    private int longest;

    History(LiveCounters counters, Consumer<Subject> onEvicted, Consumer<Subject> onEmptied) {
        this.onEvicted = onEvicted;
        this.counters = counters;
        this.onEmptied = onEmptied;
    }

    int count() {
        return count;
    }

    /** Returns the total size, including {@link #OVERHEAD_BYTES} per message. */
    long bytes() {
        return bytes;
    }

    HistoryChanges takeChanges() {
        HistoryChanges taken = changes;
        changes = new HistoryChanges();
        changes.raiseFloor(taken.floorMsgId());
        return taken;
    }

    /** Adds a subject's next message if the limits allow it. It must directly follow the subject's existing history. */
    void add(Subject subject, MessageSlot slot, LiveLimits limits, long nowMillis) {
        boolean isMissing = slot.body().length() == 0 && !slot.isErased();
        if (isMissing || limits.isHistoryDisabled() || limits.isTooOldToKeep(slot.spooledTimeMillis(), nowMillis)) {
            skip(subject, slot);
            return;
        }
        HistoryBuffer buffer = subject.history;
        if (buffer == null) {
            buffer = new HistoryBuffer();
            subject.history = buffer;
        }
        int sizeBytes = Math.max(slot.sizeBytes(), slot.body().length() - FREE_HEADER_BYTES);
        buffer.add(slot.msgId(), slot.spooledTimeMillis(), sizeBytes);
        if (slot.isErased()) {
            buffer.erase(slot.msgId());
        }
        append(slot.msgId(), subject);
        changes.add(slot.msgId());
        count++;
        bytes += sizeBytes + OVERHEAD_BYTES;
        enforceLimits(subject, limits);
        longest = Math.max(longest, subject.historySize());
        enforceLimits(limits);
    }

    /** Skips a subject's next message, and clears the subject's history because it would otherwise have a gap. */
    void skip(Subject subject, MessageSlot slot) {
        clear(subject);
        subject.evictedThroughMsgId = slot.msgId();
        changes.raiseFloor(slot.msgId());
        onEvicted.accept(subject);
    }

    /**
     * Passes on up to {@code limit} ids of a range with their subjects, in order. Some may have been evicted. Returns whether more follow.
     */
    boolean forEachAfter(long afterMsgId, long throughMsgId, int limit, ObjLongConsumer<Subject> action) {
        int from = indexAfter(afterMsgId);
        int end = indexAfter(throughMsgId);
        for (int i = from; i < Math.min(end, from + limit); i++) {
            int position = (first + i) % ids.length;
            action.accept(requireNonNull(subjects[position]), ids[position]);
        }
        return from + limit < end;
    }

    private int indexAfter(long msgId) {
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (ids[(first + middle) % ids.length] <= msgId) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Evicts a batch of the messages that are too old, and those that exceed lowered limits. Returns whether there may be more. */
    boolean evictExpired(LiveLimits limits, long nowMillis) {
        int evicted = 0;
        Subject oldest = oldest();
        while (oldest != null
                && evicted < Subjects.EVICTION_BATCH
                && (limits.isHistoryDisabled()
                        || limits.isTooOldToKeep(bufferOf(oldest).receivedMillis(0), nowMillis))) {
            removeFirst(oldest);
            evicted++;
            oldest = oldest();
        }
        if (longest > limits.maxPerSubject()) {
            longest = limits.maxPerSubject();
            // Evicting changes the buffer.
            for (Subject subject : subjects.clone()) {
                if (subject != null) {
                    enforceLimits(subject, limits);
                }
            }
        }
        enforceLimits(limits);
        return evicted == Subjects.EVICTION_BATCH;
    }

    /** Enforces the per-subject limit, which may have been lowered. */
    private void enforceLimits(Subject subject, LiveLimits limits) {
        while (subject.historySize() > limits.maxPerSubject()) {
            removeFirst(subject);
            counters.evicted.increment();
        }
        compact();
    }

    private void enforceLimits(LiveLimits limits) {
        while (bytes > limits.maxCacheBytes()) {
            Subject oldest = oldest();
            if (oldest == null) {
                break;
            }
            removeFirst(oldest);
            counters.evicted.increment();
        }
        compact();
    }

    /** Clears a subject's history without calling {@link #onEmptied}; the caller removes an unused subject. */
    void clear(Subject subject) {
        while (subject.historySize() > 0) {
            dropFirst(subject);
        }
        compact();
    }

    /** Hides messages from subscribers, without making a gap. */
    void erase(LongPredicate erased) {
        for (int i = 0; i < size; i++) {
            int position = (first + i) % ids.length;
            Subject subject = subjects[position];
            if (subject != null && subject.history != null && erased.test(ids[position])) {
                subject.history.erase(ids[position]);
            }
        }
    }

    private void removeFirst(Subject subject) {
        dropFirst(subject);
        if (subject.history == null) {
            onEmptied.accept(subject);
        }
    }

    private void dropFirst(Subject subject) {
        HistoryBuffer buffer = bufferOf(subject);
        count--;
        bytes -= buffer.sizeBytes(0) + OVERHEAD_BYTES;
        subject.evictedThroughMsgId = buffer.msgId(0);
        changes.remove(buffer.msgId(0));
        buffer.removeFirst();
        if (buffer.size() == 0) {
            changes.raiseFloor(subject.evictedThroughMsgId);
            subject.history = null;
        }
        onEvicted.accept(subject);
    }

    private static HistoryBuffer bufferOf(Subject subject) {
        HistoryBuffer buffer = subject.history;
        if (buffer == null) {
            throw new IllegalStateException("no history for " + subject.topic);
        }
        return buffer;
    }

    private void compact() {
        oldest();
        if (size - count > count + MIN_CAPACITY) {
            resize(Math.max(MIN_CAPACITY, count * 2));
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
        return subject.history != null && subject.history.msgId(0) <= msgId;
    }

    private void append(long msgId, Subject subject) {
        if (size == ids.length) {
            resize(size * 2);
        }
        int position = (first + size) % ids.length;
        ids[position] = msgId;
        subjects[position] = subject;
        size++;
    }

    /** Resizes the circular buffer, and drops the entries of evicted messages. */
    private void resize(int capacity) {
        long[] newIds = new long[capacity];
        @Nullable Subject[] newSubjects = new @Nullable Subject[capacity];
        int newSize = 0;
        for (int i = 0; i < size; i++) {
            int position = (first + i) % ids.length;
            Subject subject = subjects[position];
            if (subject != null && isKept(subject, ids[position])) {
                newIds[newSize] = ids[position];
                newSubjects[newSize++] = subject;
            }
        }
        ids = newIds;
        subjects = newSubjects;
        first = 0;
        size = newSize;
    }
}
