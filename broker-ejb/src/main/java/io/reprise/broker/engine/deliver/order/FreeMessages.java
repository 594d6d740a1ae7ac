package io.reprise.broker.engine.deliver.order;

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
 * grouped by partition on a partitioned queue. A message's <em>lane</em> is one of the {@link FreeLanes}. It is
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

    private final FreeLanes byLane = new FreeLanes();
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

    /** Returns the first free message of a lane in a table of lanes and ids, and removes the rows before it. */
    long firstFreeOf(PackedTable table, int lane) {
        while (!table.isEmpty()) {
            long[] row = table.higher(lane, NONE);
            if (row == null || row[0] != lane) {
                break;
            }
            if (contains(lane, row[1])) {
                return row[1];
            }
            table.remove(row);
        }
        return NONE;
    }

    /** Returns the last free message of a lane, or {@link #NONE}. */
    long last(int lane) {
        return hasAny(lane) ? ids(lane).last() : NONE;
    }

    /**
     * @param lane only its priority and partition are used
     */
    public void add(int lane, long msgId) {
        addTo(FreeLanes.ordinary(lane), msgId);
    }

    private void addTo(int lane, long msgId) {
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

        int priority = Lanes.priority(lane);
        if (priority != Message.DEFAULT_PRIORITY && !hasPriorities) {
            hasPriorities = true;
        }
        byLane.getOrCreate(lane).addLong(msgId);
        updateLaneIndexes(lane);
        if (index != null && !FreeLanes.isRetries(lane)) {
            index.freed(priority, msgId);
        }
        router.freed(Lanes.withPartition(lane, 0), msgId);
        hiddenCopies.becameVisible(lane, msgId);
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
                byLane.getOrCreate(FreeLanes.ordinary(lane)).addRange(first, last + 1);
                add(lane, last); // updates the lane's bounds
            }
            first = last + 1;
        }
    }

    /** Records the lane of a message that is not free now, but may become free. */
    public void addTaken(int lane, long msgId) {
        remember(FreeLanes.ordinary(lane), msgId);
    }

    private void remember(int lane, long takenMsgId) {
        if (lane != Message.DEFAULT_PRIORITY) {
            lanes.put(takenMsgId, lane);
        }
    }

    /** Makes a taken message free again, at its original position. */
    public void putBack(long msgId) {
        putInto(FreeLanes.ordinary(laneOf(msgId)), msgId);
    }

    /** Makes a message free whose redelivery delay has ended. Its group or key must be blocked, because others may overtake it, except in a redo. */
    public void putBackAsRetry(long msgId) {
        int lane = laneOf(msgId);
        putInto(hiddenCopies.isUsed() ? FreeLanes.ordinary(lane) : FreeLanes.retries(lane), msgId);
    }

    private void putInto(int lane, long takenMsgId) {
        lanes.remove(takenMsgId);
        addTo(lane, takenMsgId);
    }

    public boolean wasDueRetry(long takenMsgId) {
        return FreeLanes.isRetries(laneOf(takenMsgId));
    }

    /** Makes a taken message available to expiry and administrators, but not to sessions until {@link #unpark}. */
    public void park(long takenMsgId) {
        parked.put(takenMsgId, WAITS_FOR_KEY);
    }

    /** Does nothing unless the message is parked. */
    void unpark(long msgId) {
        if (isParked(msgId) && parked.remove(msgId)) {
            putInto(laneOf(msgId), msgId);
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
            putInto(laneOf(msgId), msgId);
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

    /** Returns the next free id of a lane, or {@link #NONE}. */
    long after(int lane, long msgId) {
        // Ids are often consecutive, and positioning an iterator costs far more than this test.
        if (contains(lane, msgId + 1)) {
            return msgId + 1;
        }
        LongIterator ids = ids(lane).getLongIteratorFrom(msgId + 1);
        return ids.hasNext() ? ids.next() : NONE;
    }

    /** Visits each priority from its newest message, due retries last, while the visitor returns true. Only for endpoints without partitions. */
    public void visitFromNewest(LongPredicate visitor) {
        for (int priority = Lanes.PRIORITIES - 1; priority >= 0; priority--) {
            for (int lane : new int[] {priority, FreeLanes.retries(priority)}) {
                for (LongIterator ids = ids(lane).getReverseLongIterator(); ids.hasNext(); ) {
                    if (!visitor.test(ids.next())) {
                        return;
                    }
                }
            }
        }
    }

    /** Returns whether a non-default priority may have made delivery order differ from log order. Thread-safe. */
    public boolean hasPriorities() {
        return hasPriorities;
    }

    /** Returns about {@code max} free messages that follow one in its lane, in order, with an equal share for each partition. */
    public Stream<Long> following(long msgId, int max) {
        List<Roaring64Bitmap> used = byLane.inAllPartitions(lane(msgId));
        List<Long> found = new ArrayList<>();
        for (Roaring64Bitmap ids : used) {
            LongIterator next = ids.getLongIteratorFrom(msgId + 1);
            for (int remaining = Math.max(1, max / used.size()); remaining > 0 && next.hasNext(); remaining--) {
                found.add(next.next());
            }
        }
        return found.stream().sorted();
    }

    boolean contains(int lane, long msgId) {
        return ids(lane).contains(msgId);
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
        return owners.areUsed() ? bounds.find(msgId, lane -> contains(lane, msgId)) : byLane.find(msgId);
    }

    /** Takes the next message of an endpoint without partitions, other than a due retry; {@link #NONE} if there is none. */
    long takeNext() {
        int lane = byLane.highestOrdinary();
        return lane == LaneBounds.NONE ? NONE : takeHead(lane, ids(lane).first());
    }

    /** Takes the due retry that {@link #isRetryNext} has found. */
    long takeRetry() {
        int lane = byLane.highestWithRetries();
        return takeHead(lane, ids(lane).first());
    }

    /** Whether a due retry precedes the other free messages, and a taken one unless that is {@link #NONE}. Only for endpoints without partitions. */
    public boolean isRetryNext(RetryTurn turn, long takenMsgId) {
        int lane = byLane.highestWithRetries();
        if (lane == LaneBounds.NONE) {
            return false;
        }
        long retry = ids(lane).first();
        int other = byLane.highestOrdinary();
        return (other == LaneBounds.NONE
                        || turn.putsRetryFirst(lane, retry, other, ids(other).first()))
                && (takenMsgId == NONE || turn.putsRetryFirst(lane, retry, laneOf(takenMsgId), takenMsgId));
    }

    /** Takes a session's next message of a partitioned queue; {@link #NONE} if there is none. */
    public long takeNext(Claimant session, RetryTurn turn) {
        PartitionHeads.Head head = headFor(session, turn);
        return head == null ? NONE : takeHead(head.lane(), head.msgId());
    }

    /** Takes a partition's first message, unless the order of consumption puts another first. */
    private long takeHead(int lane, long msgId) {
        RevealedCopies.Copy copy = hiddenCopies.visible().first(lane);
        return copy == null ? take(lane, msgId) : take(copy.lane(), copy.msgId());
    }

    /** Whether a partitioned queue has a message for the session. */
    public boolean hasAnyFor(Claimant session) {
        return headFor(session, RetryTurn.BY_POSITION) != null;
    }

    private PartitionHeads.@Nullable Head headFor(Claimant session, RetryTurn turn) {
        return heads.next(session.flow(), turn, partition -> owners.mayTakeFrom(partition, session));
    }

    boolean hasOrdinary() {
        return byLane.highestOrdinary() != LaneBounds.NONE;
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
        for (int lane = 0; lane < FreeLanes.LIMIT; lane++) {
            oldest = hasAny(lane) ? earlier(oldest, ids(lane).first()) : oldest;
        }
        return oldest;
    }

    /** Returns whether a free message other than a due retry precedes a taken one. Only for endpoints without partitions. */
    public boolean hasBefore(long takenMsgId) {
        int priority = byLane.highestOrdinary();
        int takenPriority = Lanes.priority(laneOf(takenMsgId));
        return priority > takenPriority
                || (priority == takenPriority && ids(priority).first() < takenMsgId);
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
        remember(lane, msgId);
        return msgId;
    }

    private Roaring64Bitmap ids(int lane) {
        return byLane.get(lane);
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
        return byLane.size();
    }

    boolean isEmpty() {
        return owners.areUsed()
                ? bounds.first() == LaneBounds.NONE
                : !hasOrdinary() && byLane.highestWithRetries() == LaneBounds.NONE;
    }
}
