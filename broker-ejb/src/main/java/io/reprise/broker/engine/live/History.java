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

    private final LiveCounters counters;

    /** Called when a subject's {@code evictedThroughMsgId} has risen. */
    private final Consumer<Subject> onEvicted;

    /** Called when a subject's last message is evicted. */
    private final Consumer<Subject> onEmptied;

    private final IdIndex<Subject> byId = new IdIndex<>();

    private int count;
    private long bytes;
    private HistoryChanges changes = new HistoryChanges();

    /** No subject has more messages than this, once the messages after {@link #trimmedThroughMsgId} have been visited. */
    private int longest;

    private long trimmedThroughMsgId = Long.MAX_VALUE;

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
        byId.put(slot.msgId(), subject);
        changes.add(slot.msgId());
        count++;
        // A message only makes room for itself. After a limit was lowered, evictExpired removes the rest in batches.
        long maxBytes = Math.max(bytes, limits.maxCacheBytes());
        bytes += sizeBytes + OVERHEAD_BYTES;
        trim(subject, limits);
        while (bytes > maxBytes) {
            evict(requireNonNull(byId.first()));
        }
    }

    /** Skips a subject's next message, and clears the subject's history because it would otherwise have a gap. */
    void skip(Subject subject, MessageSlot slot) {
        clear(subject);
        subject.evictedThroughMsgId = slot.msgId();
        changes.raiseFloor(slot.msgId());
        onEvicted.accept(subject);
    }

    IdIndex.@Nullable Item<Subject> after(long msgId) {
        return byId.after(msgId);
    }

    /** Passes on up to {@code limit} ids of a range with their subjects, in order. Returns whether more follow. */
    boolean forEachAfter(long afterMsgId, long throughMsgId, int limit, ObjLongConsumer<Subject> action) {
        IdIndex.Item<Subject> next = byId.after(afterMsgId);
        for (int i = 0; i < limit && next != null && next.id() <= throughMsgId; i++) {
            action.accept(next.value(), next.id());
            next = byId.after(next.id());
        }
        return next != null && next.id() <= throughMsgId;
    }

    /** Evicts a batch of the messages that are too old or exceed lowered limits. Returns whether there may be more. */
    boolean evictExpired(LiveLimits limits, long nowMillis) {
        return evictOld(limits, nowMillis) || trimSubjects(limits) || trimBytes(limits);
    }

    private boolean evictOld(LiveLimits limits, long nowMillis) {
        for (int i = 0; i < Subjects.EVICTION_BATCH; i++) {
            Subject oldest = byId.first();
            if (oldest == null
                    || !(limits.isHistoryDisabled()
                            || limits.isTooOldToKeep(bufferOf(oldest).receivedMillis(0), nowMillis))) {
                return false;
            }
            removeFirst(oldest);
        }
        return true;
    }

    private boolean trimSubjects(LiveLimits limits) {
        if (longest > limits.maxPerSubject()) {
            longest = limits.maxPerSubject();
            trimmedThroughMsgId = 0;
        }
        boolean hasMore =
                forEachAfter(trimmedThroughMsgId, Long.MAX_VALUE, Subjects.EVICTION_BATCH, (subject, msgId) -> {
                    trimmedThroughMsgId = msgId;
                    trim(subject, limits);
                });
        if (!hasMore) {
            trimmedThroughMsgId = Long.MAX_VALUE;
        }
        return hasMore;
    }

    private boolean trimBytes(LiveLimits limits) {
        for (int i = 0; i < Subjects.EVICTION_BATCH && bytes > limits.maxCacheBytes(); i++) {
            evict(requireNonNull(byId.first()));
        }
        return bytes > limits.maxCacheBytes();
    }

    /** Evicts one message of a subject that has too many. */
    private void trim(Subject subject, LiveLimits limits) {
        if (subject.historySize() > limits.maxPerSubject()) {
            evict(subject);
        }
        longest = Math.max(longest, Math.min(subject.historySize(), limits.maxPerSubject()));
    }

    /** Evicts a subject's oldest message. */
    void evict(Subject subject) {
        removeFirst(subject);
        counters.evicted.increment();
    }

    /** Clears a subject's history without calling {@link #onEmptied}; the caller removes an unused subject. */
    void clear(Subject subject) {
        while (subject.historySize() > 0) {
            dropFirst(subject);
        }
    }

    /** Hides erased messages in a page from subscribers, without making a gap. Returns the page's last id, or 0 after the last page. */
    long erase(LongPredicate erased, long afterMsgId) {
        long msgId = afterMsgId;
        for (int i = 0; i < Subjects.EVICTION_BATCH; i++) {
            IdIndex.Item<Subject> next = byId.after(msgId);
            if (next == null) {
                return 0;
            }
            msgId = next.id();
            if (erased.test(msgId)) {
                bufferOf(next.value()).erase(msgId);
            }
        }
        return msgId;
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
        byId.remove(buffer.msgId(0));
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
}
