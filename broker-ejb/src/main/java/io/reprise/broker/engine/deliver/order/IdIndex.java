package io.reprise.broker.engine.deliver.order;

import static io.reprise.broker.engine.deliver.order.FreeMessages.earlier;

import io.reprise.broker.engine.collection.PackedTable;
import io.reprise.broker.engine.log.Lanes;
import io.reprise.broker.model.message.Message;
import java.util.Arrays;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Hashes of the correlation ids and message ids on one endpoint. Selectors on these ids add the messages that they read, so
 * publishing pays nothing. The index only rules messages out: a hit, or a message that is not indexed, still has to be read and
 * tested. Guarded by the {@code DispatchMonitor}.
 */
public final class IdIndex {
    /** At about 20 B per message, this limits all indexes together to a tenth of the heap. */
    static final long MAX_MESSAGES = Runtime.getRuntime().maxMemory() / 200;

    private static final long NONE = FreeMessages.NONE;
    private static final int NO_ID = 0;

    /** The shared limit is checked whenever an index has grown by this many messages. */
    static final int GROWTH_MESSAGES = 1024;

    /** All indexes on this heap. Those of deleted endpoints and closed VPNs count until they are collected. */
    private static final Set<IdIndex> ALL = Collections.newSetFromMap(new WeakHashMap<>());

    private final FreeMessages free;
    private final long maxMessages;

    /** Rows of message id and the hashes of the message's two ids. */
    private final PackedTable hashesOf = new PackedTable(1);

    /** Rows of {@link #key} and message id. */
    private final PackedTable byHash = new PackedTable(2);

    /** Per priority: every deliverable (free) message up to this one is indexed or {@link #late}. */
    private final long[] freeIndexedTo = new long[Lanes.PRIORITIES];

    /** Priority and id of unindexed messages that became free behind {@link #freeIndexedTo}. */
    private final PackedTable late = new PackedTable(2);

    /** Per priority: every readable message up to this one is indexed, whether it is free or not. */
    private final long[] allIndexedTo = new long[Lanes.PRIORITIES];

    private volatile long size;

    IdIndex(FreeMessages free, long maxMessages) {
        this.free = free;
        this.maxMessages = maxMessages;
        synchronized (ALL) {
            ALL.add(this);
        }
    }

    /** Returns the sorted hashes that the look-ups take. */
    public static long[] hashes(Set<String> ids) {
        return ids.stream().mapToLong(IdIndex::hash).sorted().toArray();
    }

    /** Returns a hash that fits in three bytes. Among eight million ids, a look-up has one false hit on average. */
    private static long hash(@Nullable String id) {
        return id == null ? NO_ID : 1 + ((id.hashCode() * 0x9E3779B9) >>> 9);
    }

    /** Returns false if the message is not indexed, because the index is full. */
    public boolean add(int priority, long msgId, Message message) {
        if (contains(msgId)) {
            return true;
        }
        if (isFull()) {
            return false;
        }
        long[] row = {msgId, hash(message.correlationId()), hash(message.messageId())};
        hashesOf.put(row);
        size = hashesOf.size();
        for (int column = 1; column < row.length; column++) {
            if (row[column] != NO_ID) {
                byHash.put(key(priority, row[column]), msgId);
            }
        }
        late.remove(priority, msgId);
        skipIndexed(priority);
        return true;
    }

    private boolean isFull() {
        if (size == 0 || size % GROWTH_MESSAGES != 0) {
            return size >= maxMessages;
        }
        synchronized (ALL) {
            return ALL.stream().mapToLong(index -> index.size).sum() >= maxMessages;
        }
    }

    void remove(int priority, long msgId) {
        late.remove(priority, msgId);
        long[] row = hashesOf.remove(msgId);
        size = hashesOf.size();
        if (row != null) {
            byHash.remove(key(priority, row[1]), msgId);
            byHash.remove(key(priority, row[2]), msgId);
        }
    }

    void freed(int priority, long msgId) {
        if (msgId <= freeIndexedTo[priority] && !contains(msgId)) {
            late.put(priority, msgId);
        }
    }

    /** Whether the message is known to have none of the ids. */
    public boolean excludes(long[] hashes, long msgId) {
        long[] row = hashesOf.get(msgId);
        return row != null && Arrays.binarySearch(hashes, row[1]) < 0 && Arrays.binarySearch(hashes, row[2]) < 0;
    }

    /** Returns a later message such that no free message in between has one of the ids; {@link #NONE} if no later one has. */
    long nextCandidate(long[] hashes, int priority, long afterMsgId) {
        long unindexed = skipIndexed(priority);
        if (unindexed != NONE && unindexed <= afterMsgId) {
            unindexed = free.after(priority, afterMsgId);
        }
        if (unindexed == afterMsgId + 1) {
            return unindexed;
        }
        long[] row = late.higher(priority, afterMsgId);
        long returned = row != null && row[0] == priority ? row[1] : NONE;
        return earlier(nextHit(hashes, priority, afterMsgId), earlier(unindexed, returned));
    }

    /** Returns the next indexed message with one of the hashes, or {@link #NONE}. */
    public long nextHit(long[] hashes, int priority, long afterMsgId) {
        long next = NONE;
        for (long hash : hashes) {
            long[] row = byHash.higher(key(priority, hash), afterMsgId);
            if (row != null && row[0] == key(priority, hash)) {
                next = earlier(next, row[1]);
            }
        }
        return next;
    }

    public long allIndexedTo(int priority) {
        return allIndexedTo[priority];
    }

    /**
     * No unindexed message can appear below this id later: messages arrive in id order, and a new index begins when a replay starts or
     * its kept backlog returns.
     */
    public void markAllIndexedTo(int priority, long msgId) {
        allIndexedTo[priority] = Math.max(allIndexedTo[priority], msgId);
    }

    /** Advances {@link #freeIndexedTo}, and returns the first free message after it. */
    private long skipIndexed(int priority) {
        long next = free.after(priority, freeIndexedTo[priority]);
        while (next != NONE && contains(next)) {
            freeIndexedTo[priority] = next;
            next = free.after(priority, next);
        }
        return next;
    }

    private boolean contains(long msgId) {
        return hashesOf.get(msgId) != null;
    }

    private static long key(int priority, long hash) {
        return ((long) priority << 24) | hash;
    }
}
