package io.reprise.broker.engine.deliver.order;

import io.reprise.broker.engine.collection.PackedTable;
import io.reprise.broker.engine.log.Lanes;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the order of a key on a partitioned queue while one of its messages waits for redelivery or is held by a
 * prepared transaction [ADR 10]. That message starts a queue for its key, and later messages of the key join it as
 * sessions read them. They are parked, so that other keys continue, and are offered again one at a time. The first
 * message of a key queue is never parked.
 *
 * <p>Holds at most three packed rows per message, and is rebuilt after a restart. Guarded by the {@code DispatchMonitor}.
 */
public final class BlockedKeys {
    private static final long BEFORE_ALL = -1;

    private final Partitions partitions;
    private final FreeMessages free;

    /** Partition and id of messages that block their key. The key is in the body, and is read only when the partition is served. */
    private final PackedTable unidentified = new PackedTable(2);

    /** Rows of key queue, priority rank and message id, so that each key queue is in delivery order. */
    private final PackedTable keyQueues = new PackedTable(3);

    /** Rows of message id, key queue and priority rank. */
    private final PackedTable byId = new PackedTable(1);

    /** Rows of message id and key queue, for a first message that has left its queue to be delivered again. */
    private final PackedTable redelivered = new PackedTable(1);

    public BlockedKeys(Partitions partitions, FreeMessages free) {
        this.partitions = partitions;
        this.free = free;
    }

    /** Makes later messages of its key wait until this one is redelivered or removed. It must not be deliverable. */
    public void block(long msgId) {
        if (partitions.areUsed() && byId.get(msgId) == null) {
            unidentified.put(free.partitionOf(msgId), msgId);
        }
    }

    /** Returns a blocking message whose key must be read before this one can be delivered; {@link FreeMessages#NONE} if there is none. */
    public long nextUnidentified(long claimedMsgId) {
        int partition = free.partitionOf(claimedMsgId);
        long[] row = unidentified.isEmpty() ? null : unidentified.higher(partition, BEFORE_ALL);
        return row != null && row[0] == partition ? row[1] : FreeMessages.NONE;
    }

    /** @param keyHash null if the message has no key or cannot be read; it then blocks nothing */
    public void identify(long msgId, @Nullable Integer keyHash) {
        int lane = free.lane(msgId);
        if (unidentified.remove(Lanes.partition(lane), msgId) != null && keyHash != null) {
            join(msgId, lane, keyHash);
        }
    }

    /** Returns false if a claimed message has joined its key's queue instead, and the caller must park it. */
    public boolean admit(long claimedMsgId, int keyHash) {
        if (keyQueues.isEmpty()) {
            return true;
        }
        int lane = free.lane(claimedMsgId);
        long keyQueue = join(claimedMsgId, lane, keyHash);
        boolean first = firstOf(keyQueue) == claimedMsgId;
        if (first) {
            remove(claimedMsgId);
            if (firstOf(keyQueue) != FreeMessages.NONE) {
                redelivered.put(claimedMsgId, keyQueue);
            }
        }
        return first;
    }

    /** Stops a message from blocking its key. Must be called before {@link FreeMessages} forgets the message. */
    public void remove(long msgId) {
        if (!redelivered.isEmpty()) {
            redelivered.remove(msgId);
        }
        if (!unidentified.isEmpty()) {
            unidentified.remove(Lanes.partition(free.lane(msgId)), msgId);
        }
        long[] row = byId.isEmpty() ? null : byId.remove(msgId);
        if (row != null) {
            keyQueues.remove(row[1], row[2], msgId);
            long next = firstOf(row[1]);
            if (next != FreeMessages.NONE) {
                free.unpark(next);
            }
        }
    }

    /** Returns whether a session has found another message of its key that must wait for it. */
    public boolean holdsUpOthers(long msgId) {
        long[] queued = byId.get(msgId);
        long[] row = queued == null ? redelivered.get(msgId) : queued;
        if (row == null) {
            return false;
        }
        long[] next = queued == null
                ? keyQueues.higher(row[1], BEFORE_ALL, BEFORE_ALL)
                : keyQueues.higher(row[1], row[2], msgId);
        return next != null && next[0] == row[1];
    }

    /** As {@link GroupOrder#updateRank}. */
    public void updateRank(long copyMsgId) {
        long[] row = byId.get(copyMsgId);
        if (row != null) {
            long rank = free.hiddenCopies().rank(copyMsgId, usualRank(free.lane(copyMsgId)));
            keyQueues.remove(row[1], row[2], copyMsgId);
            keyQueues.put(row[1], rank, copyMsgId);
            byId.put(copyMsgId, row[1], rank);
            free.unpark(firstOf(row[1]));
        }
    }

    private static int usualRank(int lane) {
        return Lanes.PRIORITIES - Lanes.priority(lane);
    }

    private long join(long msgId, int lane, int keyHash) {
        long keyQueue = ((long) Lanes.partition(lane) << Integer.SIZE) | Integer.toUnsignedLong(keyHash);
        long[] queued = byId.get(msgId);
        long rank = queued == null ? free.hiddenCopies().rank(msgId, usualRank(lane)) : queued[2];
        keyQueues.put(keyQueue, rank, msgId);
        byId.put(msgId, keyQueue, rank);
        return keyQueue;
    }

    private long firstOf(long keyQueue) {
        long[] row = keyQueues.higher(keyQueue, BEFORE_ALL, BEFORE_ALL);
        return row != null && row[0] == keyQueue ? row[2] : FreeMessages.NONE;
    }
}
