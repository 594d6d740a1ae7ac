package io.reprise.broker.engine.live;

import static java.util.Objects.requireNonNull;

import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.model.live.Expiry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A VPN's snapshots (each topic's last retained message), in order of their last update. When a limit is exceeded, the content of the least
 * recently updated snapshots is evicted from memory. Content that is not stored yet is never evicted. Used only by the {@link LiveLoop}.
 */
final class SnapshotMemory {
    private final IdIndex<Subject> ids = new IdIndex<>();

    /** The stored snapshots whose content is in memory. */
    private final IdIndex<Subject> cached = new IdIndex<>();
    /** The direct snapshots by {@link Subject#snapshotOrder}. Their ids tell only when they were written. */
    private final IdIndex<Direct> direct = new IdIndex<>();

    /** Sorted by topic, for listing and wildcard searches. */
    private final NavigableMap<String, Subject> byTopic = new TreeMap<>();

    /** The snapshots that have a time to live. */
    private final NavigableSet<Subject> byExpiration =
            new TreeSet<>(Comparator.<Subject>comparingLong(subject -> subject.snapshotExpirationMillis)
                    .thenComparing(subject -> subject.topic));

    private @Nullable Subject oldest;
    private @Nullable Subject newest;

    private long count;
    private long inMemoryCount;
    private long bytes;
    private long chargedBytes;
    private long unwrittenBytes;

    /** @param afterMsgId the newest stored message when it was published */
    record Direct(Subject subject, long afterMsgId) {}

    long count() {
        return count;
    }

    /** Returns the size of the contents in memory. */
    long bytes() {
        return bytes;
    }

    /** Returns the heap of the contents that are not stored yet. */
    long unwrittenBytes() {
        return unwrittenBytes;
    }

    /** Returns up to {@code limit} subjects with a snapshot whose topics sort after {@code afterTopic}, in order. */
    List<Subject> pageAfter(String afterTopic, int limit) {
        // A stream would first count the whole tail.
        Iterator<Subject> rest = byTopic.tailMap(afterTopic, false).values().iterator();
        List<Subject> page = new ArrayList<>();
        while (page.size() < limit && rest.hasNext()) {
            Subject subject = rest.next();
            if (subject.hasVisibleSnapshot()) {
                page.add(subject);
            }
        }
        return page;
    }

    /** Returns the subjects that have a snapshot. The caller must not change the map. */
    NavigableMap<String, Subject> byTopic() {
        return byTopic;
    }

    /** Records where the snapshots among these messages are stored now. */
    void relocate(List<MessageSlot> slots) {
        for (MessageSlot slot : slots) {
            Subject subject = ids.get(slot.msgId());
            if (subject != null) {
                subject.stored = StoredSnapshot.of(slot);
            }
        }
    }

    /** Returns the subject whose stored snapshot has this id, or null. */
    @Nullable
    Subject subjectOf(long msgId) {
        return ids.get(msgId);
    }

    IdIndex.@Nullable Item<Subject> storedAfter(long msgId) {
        return ids.after(msgId);
    }

    IdIndex.@Nullable Item<Direct> directAfter(long order) {
        return direct.after(order);
    }

    /** Returns the order after which the direct snapshots are those that followed a stored message; {@code lastOrder} if none did. */
    long orderBeforeDirectSince(long msgId, long lastOrder) {
        long low = 0;
        long high = lastOrder;
        while (low < high) {
            long middle = (low + high) >>> 1;
            IdIndex.Item<Direct> next = direct.after(middle);
            if (next != null && next.value().afterMsgId() < msgId) {
                low = next.id();
            } else {
                high = middle;
            }
        }
        return direct.after(low) == null ? lastOrder : low;
    }

    /** Returns the subjects whose snapshots follow an order, oldest first, or null if there are more than {@code limit}. */
    @Nullable
    List<Subject> changedAfter(long order, int limit) {
        List<Subject> changed = new ArrayList<>();
        for (Subject next = newest; next != null && next.snapshotOrder > order; next = next.olderSnapshot) {
            if (changed.size() == limit) {
                return null;
            }
            changed.add(next);
        }
        Collections.reverse(changed);
        return changed;
    }

    /** Records where a subject's new direct snapshot stands among the published messages. */
    void markDirect(Subject subject, long order, long afterMsgId) {
        subject.snapshotOrder = order;
        direct.put(order, new Direct(subject, afterMsgId));
    }

    /** Sets a subject's snapshot. It may be stored, in memory, or both. */
    void put(
            Subject subject,
            @Nullable StoredSnapshot stored,
            long receivedMillis,
            long expirationMillis,
            @Nullable Content content,
            LiveLimits limits) {
        // A snapshot only makes room for itself. After a limit was lowered, enforceLimits evicts the rest in batches.
        long maxCount = Math.max(inMemoryCount, limits.maxSnapshots());
        long maxBytes = Math.max(bytes, limits.maxSnapshotBytes());
        if (!subject.hasSnapshot()) {
            byTopic.put(subject.topic, subject);
        }
        unlink(subject);
        subject.isDeletionReported = false;
        subject.stored = stored;
        subject.snapshotMillis = receivedMillis;
        subject.snapshotExpirationMillis = expirationMillis;
        if (expirationMillis != 0) {
            byExpiration.add(subject);
        }
        if (content != null) {
            subject.content = content;
            inMemoryCount++;
            bytes += content.sizeBytes();
            chargedBytes += content.charge().bytes();
            unwrittenBytes += stored == null ? content.charge().bytes() : 0;
        }
        if (stored != null) {
            index(subject);
        }
        link(subject);
        evictWhile(() -> inMemoryCount > maxCount || bytes > maxBytes, Integer.MAX_VALUE);
    }

    private void index(Subject subject) {
        ids.put(subject.snapshotMsgId(), subject);
        if (subject.content != null) {
            cached.put(subject.snapshotMsgId(), subject);
        }
    }

    void markStored(Subject subject, Content content, StoredSnapshot stored, LiveLimits limits) {
        unwrittenBytes -= subject.stored == null ? content.charge().bytes() : 0;
        content.markStored(stored.msgId());
        // A write with an unknown outcome is repeated, so the snapshot may have an id already.
        ids.remove(subject.snapshotMsgId());
        cached.remove(subject.snapshotMsgId());
        subject.stored = stored;
        index(subject);
        if (exceedsLimits(limits)) {
            evictContent(subject, content);
        }
    }

    void remove(Subject subject) {
        byTopic.remove(subject.topic);
        unlink(subject);
    }

    /** Removes a batch of the snapshots that are older than the VPN's snapshot lifetime. Returns whether there may be more. */
    boolean expire(LiveLimits limits, long nowMillis, Consumer<Subject> onRemoved) {
        for (int i = 0; i < Subjects.EVICTION_BATCH; i++) {
            Subject next = oldest;
            if (next == null || !limits.isSnapshotExpired(next.snapshotMillis, nowMillis)) {
                return false;
            }
            remove(next);
            onRemoved.accept(next);
        }
        return true;
    }

    /** Returns the ids of stored snapshots whose time to live has ended, by subject. They stay until the log has removed them. */
    Map<String, Long> expired(long nowMillis, int limit) {
        Map<String, Long> expired = new HashMap<>();
        for (Subject subject : byExpiration) {
            if (!Expiry.hasPassed(subject.snapshotExpirationMillis, nowMillis) || expired.size() == limit) {
                break;
            }
            if (subject.stored != null) {
                expired.put(subject.topic, subject.snapshotMsgId());
            }
        }
        return expired;
    }

    /** Evicts a batch of the contents that exceed the limits. Returns whether there may be more. */
    boolean enforceLimits(LiveLimits limits) {
        return evictWhile(() -> exceedsLimits(limits), Subjects.EVICTION_BATCH);
    }

    /** Returns the heap of the contents that can be evicted. */
    long cachedBytes() {
        return chargedBytes - unwrittenBytes;
    }

    /** Evicts a batch of contents, towards a value of {@link #cachedBytes}. Returns whether there may be more. */
    boolean shrinkTo(long targetBytes) {
        return evictWhile(() -> cachedBytes() > targetBytes, Subjects.EVICTION_BATCH);
    }

    private boolean evictWhile(BooleanSupplier isTooLarge, int limit) {
        for (int i = 0; i < limit; i++) {
            Subject next = isTooLarge.getAsBoolean() ? cached.first() : null;
            if (next == null) {
                return false;
            }
            evictContent(next, requireNonNull(next.content));
        }
        return true;
    }

    private boolean exceedsLimits(LiveLimits limits) {
        return inMemoryCount > limits.maxSnapshots() || bytes > limits.maxSnapshotBytes();
    }

    private void evictContent(Subject subject, Content content) {
        cached.remove(subject.snapshotMsgId());
        subject.content = null;
        inMemoryCount--;
        bytes -= content.sizeBytes();
        chargedBytes -= content.charge().bytes();
        unwrittenBytes -= subject.stored == null ? content.charge().bytes() : 0;
    }

    private void link(Subject subject) {
        count++;
        subject.olderSnapshot = newest;
        subject.newerSnapshot = null;
        if (newest == null) {
            oldest = subject;
        } else {
            newest.newerSnapshot = subject;
        }
        newest = subject;
    }

    private void unlink(Subject subject) {
        if (!subject.hasSnapshot()) {
            return;
        }
        count--;
        direct.remove(subject.snapshotOrder);
        subject.snapshotOrder = 0;
        if (subject.snapshotExpirationMillis != 0) {
            byExpiration.remove(subject);
        }
        Subject older = subject.olderSnapshot;
        Subject newer = subject.newerSnapshot;
        if (older == null) {
            oldest = newer;
        } else {
            older.newerSnapshot = newer;
        }
        if (newer == null) {
            newest = older;
        } else {
            newer.olderSnapshot = older;
        }
        subject.olderSnapshot = null;
        subject.newerSnapshot = null;
        Content content = subject.content;
        if (content != null) {
            evictContent(subject, content);
        }
        if (subject.stored != null) {
            ids.remove(subject.snapshotMsgId());
            subject.stored = null;
        }
    }
}
