package io.reprise.broker.engine.deliver.order;

import io.reprise.broker.engine.collection.CompactingBitmap;
import io.reprise.broker.engine.collection.LaneBounds;
import io.reprise.broker.engine.collection.PackedMap;
import io.reprise.broker.engine.collection.PackedTable;
import io.reprise.broker.engine.deliver.order.Claimant.Flow;
import io.reprise.broker.engine.log.Lanes;
import io.reprise.broker.model.message.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.longlong.LongIterator;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * The messages of a backlog that are ready for delivery (<em>free</em>), ordered by priority and then by id, and
 * grouped by partition on a partitioned queue. A message's <em>lane</em> encodes its priority and partition. It is
 * remembered for a taken message until it is put back or removed. Guarded by the {@code DispatchMonitor}.
 */
public final class FreeMessages {
    public static final long NONE = -1;

    /** Merging a range costs as much as the block of 65,536 ids that it falls in, however short the range is. */
    private static final int MIN_MERGED_RANGE = 4_096;

    // The values in the table of parked messages.
    private static final long WAITS_FOR_KEY = 0;
    private static final long SKIPPED = 1;
    private static final long HIDDEN = 2;

    /** By partition, then by priority. All endpoints have a partition 0. */
    private final List<Roaring64Bitmap[]> partitions = new ArrayList<>(List.<Roaring64Bitmap[]>of(empty()));
    /**
     * The lanes of the messages that are not free. The usual lane, the default priority in partition 0, is not stored.
     */
    private final PackedMap lanes = new PackedMap();

    private final SelectorRouter router = new SelectorRouter(this);

    /** Free messages that no session may take yet; see {@link BlockedKeys} and {@link GroupOrder}. Their lanes are in {@link #lanes}. */
    private final PackedMap parked = new PackedMap();

    private final HiddenCopies hiddenCopies = new HiddenCopies(this);
    private final Partitions owners;

    // Maintained only on a partitioned queue. The partition count changes only while the queue is empty.
    private final PartitionHeads<Flow> heads;
    private final LaneBounds bounds = new LaneBounds();

    private @Nullable IdIndex index;
    private volatile boolean hasPriorities;

    public FreeMessages(Partitions owners) {
        this.owners = owners;
        this.heads = new PartitionHeads<>(owners::owner);
    }

    public void reassignPartitions() {
        heads.reassign();
    }

    /** Returns the endpoint's index, creating it on first use. */
    public IdIndex index() {
        if (index == null) {
            index = new IdIndex(this, IdIndex.MAX_MESSAGES);
        }
        return index;
    }

    /** Must be called before messages are added out of id order, which the index does not expect. */
    public void dropIndex() {
        index = null;
    }

    private static Roaring64Bitmap[] empty() {
        Roaring64Bitmap[] free = new Roaring64Bitmap[Lanes.PRIORITIES];
        for (int priority = 0; priority < free.length; priority++) {
            free[priority] = new CompactingBitmap();
        }
        return free;
    }

    public void addScan(SelectorScan scan) {
        router.add(scan);
    }

    public void removeScan(SelectorScan scan) {
        router.remove(scan);
    }

    public boolean hasScans() {
        return router.isUsed();
    }

    public SelectorRouter router() {
        return router;
    }

    /** Returns the lower of two ids, either of which may be {@link #NONE}. */
    static long earlier(long first, long second) {
        return first == NONE || (second != NONE && second < first) ? second : first;
    }

    /** Returns the first free message of a priority in a table of priorities and ids, and removes the rows before it. */
    long firstFreeOf(PackedTable table, int priority) {
        while (!table.isEmpty()) {
            long[] row = table.higher(priority, NONE);
            if (row == null || row[0] != priority) {
                break;
            }
            if (contains(priority, row[1])) {
                return row[1];
            }
            table.remove(row);
        }
        return NONE;
    }

    /** Returns the last free message of a priority, or {@link #NONE}. Only for endpoints without partitions. */
    long last(int priority) {
        return hasAny(priority) ? ids(priority).last() : NONE;
    }

    /**
     * @param lane only its priority and partition are used
     */
    public void add(int lane, long msgId) {
        if (hiddenCopies.hide(msgId)) {
            addTaken(lane, msgId);
            parked.put(msgId, HIDDEN);
        } else {
            addVisible(lane, msgId);
        }
    }

    public HiddenCopies hiddenCopies() {
        return hiddenCopies;
    }

    public boolean isHidden(long msgId) {
        return hiddenCopies.isUsed() && parked.getOrDefault(msgId, NONE) == HIDDEN;
    }

    void reveal(long hiddenMsgId) {
        int lane = laneOf(hiddenMsgId);
        parked.remove(hiddenMsgId);
        lanes.remove(hiddenMsgId);
        dropIndex();
        addVisible(lane, hiddenMsgId);
    }

    private void addVisible(int lane, long msgId) {
        int partition = Lanes.partition(lane);
        while (partitions.size() <= partition) {
            partitions.add(empty());
        }
        int priority = Lanes.priority(lane);
        if (priority != Message.DEFAULT_PRIORITY && !hasPriorities) {
            hasPriorities = true;
        }
        ids(lane).addLong(msgId);
        updateLaneIndexes(Lanes.withPartition(priority, partition));
        if (index != null) {
            index.freed(priority, msgId);
        }
        router.freed(priority, msgId);
        hiddenCopies.becameVisible(Lanes.withPartition(priority, partition), msgId);
    }

    /**
     * Adds an inclusive range. Each block of the bitmap begins with a single id, because a block that is created from a range is
     * run-length encoded, which makes later removals slow. A short range is added id by id.
     */
    public void addRange(int lane, long firstMsgId, long lastMsgId) {
        long first = firstMsgId;
        while (first <= lastMsgId) {
            boolean singly =
                    index != null || hiddenCopies.isUsed() || router.isUsed() || lastMsgId - first < MIN_MERGED_RANGE;
            long last = singly ? first : Math.min(lastMsgId, first | 0xFFFF);
            add(lane, first);
            if (last > first) {
                ids(lane).addRange(first, last + 1);
                add(lane, last); // updates the lane's bounds
            }
            first = last + 1;
        }
    }

    /** Records the lane of a message that is not free now, but may become free. */
    public void addTaken(int lane, long msgId) {
        int storedLane = Lanes.withPartition(Lanes.priority(lane), Lanes.partition(lane));
        if (storedLane != Message.DEFAULT_PRIORITY) {
            lanes.put(msgId, storedLane);
        }
    }

    /** Makes a taken message free again, at its original position. */
    public void putBack(long msgId) {
        int lane = laneOf(msgId);
        lanes.remove(msgId);
        add(lane, msgId);
    }

    /** Makes a taken message available to expiry and administrators, but not to sessions until {@link #unpark}. */
    public void park(long takenMsgId) {
        parked.put(takenMsgId, WAITS_FOR_KEY);
    }

    /** Does nothing unless the message is parked. */
    void unpark(long msgId) {
        if (isParked(msgId) && parked.remove(msgId)) {
            putBack(msgId);
        }
    }

    public boolean isParked(long msgId) {
        return parked.getOrDefault(msgId, NONE) == WAITS_FOR_KEY;
    }

    /** Like {@link #park}, but only {@link #unskip} offers the message again. */
    public void skip(long takenMsgId) {
        parked.put(takenMsgId, SKIPPED);
    }

    /** Does nothing unless the message is skipped. */
    public void unskip(long msgId) {
        if (isSkipped(msgId) && parked.remove(msgId)) {
            putBack(msgId);
        }
    }

    public boolean isSkipped(long msgId) {
        return parked.getOrDefault(msgId, NONE) == SKIPPED;
    }

    private int laneOf(long takenMsgId) {
        return (int) lanes.getOrDefault(takenMsgId, Message.DEFAULT_PRIORITY);
    }

    /** Returns the partition of a taken message. */
    public int partitionOf(long takenMsgId) {
        return Lanes.partition(laneOf(takenMsgId));
    }

    /** Returns the next free id of a priority, or {@link #NONE}. Only for endpoints without partitions. */
    long after(int priority, long msgId) {
        // Ids are often consecutive, and positioning an iterator costs far more than this test.
        if (contains(priority, msgId + 1)) {
            return msgId + 1;
        }
        LongIterator ids = partitions.get(0)[priority].getLongIteratorFrom(msgId + 1);
        return ids.hasNext() ? ids.next() : NONE;
    }

    /** Visits each priority from its newest message, while the visitor returns true. Only for endpoints without partitions. */
    public void visitFromNewest(LongPredicate visitor) {
        for (int priority = Lanes.PRIORITIES - 1; priority >= 0; priority--) {
            for (LongIterator ids = ids(priority).getReverseLongIterator(); ids.hasNext(); ) {
                if (!visitor.test(ids.next())) {
                    return;
                }
            }
        }
    }

    /** Returns whether a non-default priority may have made delivery order differ from log order. Thread-safe. */
    public boolean hasPriorities() {
        return hasPriorities;
    }

    /** Returns about {@code max} free messages that follow one in its priority, in order, with an equal share for each partition. */
    public Stream<Long> following(long msgId, int max) {
        int priority = Lanes.priority(lane(msgId));
        List<Roaring64Bitmap> used = partitions.stream()
                .map(free -> free[priority])
                .filter(ids -> !ids.isEmpty())
                .toList();
        List<Long> found = new ArrayList<>();
        for (Roaring64Bitmap ids : used) {
            LongIterator next = ids.getLongIteratorFrom(msgId + 1);
            for (int remaining = Math.max(1, max / used.size()); remaining > 0 && next.hasNext(); remaining--) {
                found.add(next.next());
            }
        }
        return found.stream().sorted();
    }

    /** Whether the message is free in this lane. In partition 0, a priority is also a lane. */
    public boolean contains(int lane, long msgId) {
        return Lanes.partition(lane) < partitions.size() && ids(lane).contains(msgId);
    }

    /** Returns whether a message is free, in any priority and partition. */
    public boolean contains(long msgId) {
        return find(msgId) != LaneBounds.NONE || parked.containsKey(msgId);
    }

    /** Returns the lane of a message, whether it is free or taken. */
    public int lane(long msgId) {
        int lane = find(msgId);
        return lane == LaneBounds.NONE ? laneOf(msgId) : lane;
    }

    private int find(long msgId) {
        if (owners.areUsed()) {
            return bounds.find(msgId, lane -> contains(lane, msgId));
        }
        for (int priority = 0; priority < Lanes.PRIORITIES; priority++) {
            if (contains(priority, msgId)) {
                return priority;
            }
        }
        return LaneBounds.NONE;
    }

    /** Takes the next message of an endpoint without partitions; {@link #NONE} if there is none. */
    long takeNext() {
        for (int priority = Lanes.PRIORITIES - 1; priority >= 0; priority--) {
            if (hasAny(priority)) {
                return takeHead(priority, ids(priority).first());
            }
        }
        return NONE;
    }

    /** Takes a session's next message of a partitioned queue; {@link #NONE} if there is none. */
    public long takeNext(Claimant session) {
        PartitionHeads.Head head = headFor(session);
        return head == null ? NONE : takeHead(head.lane(), head.msgId());
    }

    /** Takes a partition's first message, unless the order of consumption puts another first. */
    private long takeHead(int lane, long msgId) {
        RevealedCopies.Copy copy = hiddenCopies.visible().first(lane);
        return copy == null ? take(lane, msgId) : take(copy.lane(), copy.msgId());
    }

    /** Whether a partitioned queue has a message for the session. */
    public boolean hasAnyFor(Claimant session) {
        return headFor(session) != null;
    }

    private PartitionHeads.@Nullable Head headFor(Claimant session) {
        return heads.next(session.flow(), partition -> owners.mayTakeFrom(partition, session));
    }

    boolean hasAny(int lane) {
        return !ids(lane).isEmpty();
    }

    /** Returns the lowest id of all priorities, or {@link #NONE}. */
    public long oldest() {
        if (owners.areUsed()) {
            return earlier(bounds.first(), parked.firstKey().orElse(NONE));
        }
        long oldest = parked.firstKey().orElse(NONE);
        for (Roaring64Bitmap ids : partitions.get(0)) {
            if (!ids.isEmpty() && (oldest == NONE || ids.first() < oldest)) {
                oldest = ids.first();
            }
        }
        return oldest;
    }

    /** Returns whether a free message precedes a taken one in delivery order. Only for endpoints without partitions. */
    public boolean hasBefore(long takenMsgId) {
        Roaring64Bitmap[] free = partitions.get(0);
        int takenPriority = Lanes.priority(laneOf(takenMsgId));
        for (int priority = free.length - 1; priority > takenPriority; priority--) {
            if (!free[priority].isEmpty()) {
                return true;
            }
        }
        return !free[takenPriority].isEmpty() && free[takenPriority].first() < takenMsgId;
    }

    /** Takes the oldest message if its id is at most {@code lastMsgId}; otherwise returns {@link #NONE}. */
    public long takeUpTo(long lastMsgId) {
        long oldest = oldest();
        return oldest != NONE && oldest <= lastMsgId && take(oldest) ? oldest : NONE;
    }

    /** Takes the given message, and returns whether it was free. */
    public boolean take(long msgId) {
        int lane = find(msgId);
        if (lane != LaneBounds.NONE) {
            take(lane, msgId);
        } else {
            hiddenCopies.taken(msgId);
        }
        return lane != LaneBounds.NONE || parked.remove(msgId);
    }

    private long take(int lane, long msgId) {
        ids(lane).removeLong(msgId);
        hiddenCopies.takenFrom(lane, msgId);
        updateLaneIndexes(lane);
        addTaken(lane, msgId);
        return msgId;
    }

    private Roaring64Bitmap ids(int lane) {
        return partitions.get(Lanes.partition(lane))[Lanes.priority(lane)];
    }

    private void updateLaneIndexes(int lane) {
        if (!owners.areUsed()) {
            return;
        }
        if (hasAny(lane)) {
            long first = ids(lane).first();
            heads.put(lane, first);
            bounds.put(lane, first, ids(lane).last());
        } else {
            heads.remove(lane);
            bounds.remove(lane);
        }
    }

    /** Removes a message that has left the endpoint. {@code taken} means that it was not free. */
    public void forget(long msgId, boolean taken) {
        if (!taken) {
            take(msgId);
        }
        hiddenCopies.forget(msgId);
        if (index != null) {
            index.remove(Lanes.priority(laneOf(msgId)), msgId);
        }
        lanes.remove(msgId);
    }

    /** Returns the number of free messages. The cost grows with that number. */
    public long size() {
        long size = 0;
        for (Roaring64Bitmap[] free : partitions) {
            for (Roaring64Bitmap ids : free) {
                size += ids.getLongCardinality();
            }
        }
        return size;
    }

    boolean isEmpty() {
        return owners.areUsed() ? bounds.first() == LaneBounds.NONE : isEmpty(partitions.get(0));
    }

    private static boolean isEmpty(Roaring64Bitmap[] free) {
        for (Roaring64Bitmap ids : free) {
            if (!ids.isEmpty()) {
                return false;
            }
        }
        return true;
    }
}
