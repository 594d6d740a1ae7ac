package io.reprise.broker.engine.state;

import io.reprise.broker.engine.collection.LaneBounds;
import io.reprise.broker.engine.collection.LaneVisitor;
import io.reprise.broker.engine.log.Lanes;
import io.reprise.broker.engine.state.CheckpointKey.ChunkKey;
import io.reprise.broker.engine.state.CheckpointKey.NoteKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/**
 * A group of an endpoint's messages that a replay sets aside, restores or drops as a whole. It holds their ids in
 * {@link Lane}s, and a {@link Note} for each message that has delivery state. An endpoint has a single backlog until it
 * is replayed. The backlog's number is its generation, which appears in checkpoint rows and acknowledgements and is
 * never reused [LOG.md L14, L22]. Used only by the committer thread.
 */
final class Backlog {
    /** Up to this many lanes are searched one by one. A partitioned queue has a lane per partition. */
    private static final int MAX_LANES_FOR_LINEAR_SEARCH = 8;

    final int number;
    final long endpointId;
    private final TreeMap<Integer, Lane> lanes = new TreeMap<>();

    /** The lanes that were created first, up to {@link #MAX_LANES_FOR_LINEAR_SEARCH}. */
    private final List<Lane> firstLanes = new ArrayList<>(1);

    /** The ids of all later lanes, so that {@link #contains} need not search a thousand partitions. Null while there is no such lane. */
    private @Nullable Roaring64NavigableMap inLaterLanes;

    private final Notes notes;
    private final RowMarker dirty;
    private @Nullable LaneBounds bounds;
    private long messages;
    private long expiringMessages;

    Backlog(long endpointId, int number, RowMarker dirty) {
        this.endpointId = endpointId;
        this.number = number;
        this.dirty = dirty;
        this.notes = new Notes((change, msgId) -> dirty.mark(new NoteKey(endpointId, number, msgId), change));
    }

    long messages() {
        return messages;
    }

    long expiringMessages() {
        return expiringMessages;
    }

    /** Returns how many lanes there are beyond the first few. Empty lanes are kept, and count only up to the number of messages. */
    long laterLanes() {
        return Math.min(lanes.size() - firstLanes.size(), messages);
    }

    boolean contains(long msgId) {
        if (inLaterLanes != null && inLaterLanes.contains(msgId)) {
            return true;
        }
        for (int i = 0; i < firstLanes.size(); i++) {
            if (firstLanes.get(i).contains(msgId)) {
                return true;
            }
        }
        return false;
    }

    /** May try every lane, unless the id is near an end of its own. */
    private int laneOf(long msgId) {
        if (bounds != null) {
            return bounds.find(msgId, lane -> lane(lane).contains(msgId));
        }
        for (Map.Entry<Integer, Lane> lane : lanes.entrySet()) {
            if (lane.getValue().contains(msgId)) {
                return lane.getKey();
            }
        }
        return LaneBounds.NONE;
    }

    /** Returns the lowest id, or 0 if the backlog is empty. */
    long firstMsgId() {
        if (bounds != null) {
            return Math.max(0, bounds.first());
        }
        long first = Long.MAX_VALUE;
        for (Lane lane : lanes.values()) {
            first = lane.size() == 0 ? first : Math.min(first, lane.first());
        }
        return first == Long.MAX_VALUE ? 0 : first;
    }

    /** Returns the highest id, or 0 if the backlog is empty. */
    long lastMsgId() {
        if (bounds != null) {
            return Math.max(0, bounds.last());
        }
        long last = 0;
        for (Lane lane : lanes.values()) {
            last = lane.size() == 0 ? last : Math.max(last, lane.last());
        }
        return last;
    }

    /** Returns the number of ids after one id, up to and including another. */
    long count(long afterMsgId, long throughMsgId) {
        return lanes.values().stream()
                .mapToLong(lane -> lane.count(afterMsgId, throughMsgId))
                .sum();
    }

    /** Returns the highest id that is at most this one, or 0. */
    long floor(long msgId) {
        long last = lastMsgId();
        return last <= msgId
                ? last
                : lanes.values().stream()
                        .mapToLong(lane -> lane.floor(msgId))
                        .max()
                        .orElse(0);
    }

    /** Returns the lowest id above this one, or {@link Long#MAX_VALUE}. */
    long higher(long msgId) {
        long first = firstMsgId();
        return first > msgId ? first : forEachIn(msgId + 1, msgId, (lane, id) -> {});
    }

    void forEach(LaneVisitor visitor) {
        lanes.forEach((number, lane) -> lane.forEachFrom(0, id -> {
            visitor.visit(number, id);
            return true;
        }));
    }

    /** Visits an inclusive range, lane by lane. Returns the lowest id above it, or {@link Long#MAX_VALUE}. */
    long forEachIn(long fromMsgId, long throughMsgId, LaneVisitor visitor) {
        long[] next = {Long.MAX_VALUE};
        lanes.forEach((number, lane) -> lane.forEachFrom(fromMsgId, msgId -> {
            if (msgId > throughMsgId) {
                next[0] = Math.min(next[0], msgId);
                return false;
            }
            visitor.visit(number, msgId);
            return true;
        }));
        return next[0];
    }

    /** Visits ascending ids from {@code from}. Returns false if the visitor stopped it by returning false. */
    boolean forEachInLane(int lane, long from, IdVisitor visitor) {
        Lane found = lanes.get(lane);
        boolean[] reachedEnd = {true};
        if (found != null) {
            found.forEachFrom(from, id -> reachedEnd[0] = visitor.visit(id));
        }
        return reachedEnd[0];
    }

    /** Visits the number of every non-empty lane. */
    void forEachLane(Consumer<Integer> visitor) {
        lanes.forEach((number, lane) -> {
            if (lane.size() > 0) {
                visitor.accept(number);
            }
        });
    }

    /** Returns 1, or 0 if the message is present or a checkpoint shows that it was removed later. */
    long add(int lane, long msgId, long commitNo) {
        Lane target = lane(lane);
        long before = target.size();
        target.add(msgId, commitNo, chunkMarker(lane));
        if (inLaterLanes != null && target.size() > before && !firstLanes.contains(target)) {
            inLaterLanes.addLong(msgId);
        }
        resized(lane, target.size() - before);
        return target.size() - before;
    }

    boolean remove(long msgId, long commitNo) {
        int lane = laneOf(msgId);
        boolean removed = lane != LaneBounds.NONE && lane(lane).remove(msgId, commitNo, chunkMarker(lane));
        if (removed) {
            resized(lane, -1);
            if (inLaterLanes != null) {
                inLaterLanes.removeLong(msgId);
            }
        }
        notes.drop(msgId, commitNo);
        return removed;
    }

    Notes notes() {
        return notes;
    }

    void loadChunk(int lane, Chunk chunk) {
        Lane target = lane(lane);
        target.load(chunk);
        Roaring64NavigableMap later = inLaterLanes;
        if (later != null && !firstLanes.contains(target)) {
            chunk.forEachFrom(0, msgId -> {
                later.addLong(msgId);
                return true;
            });
        }
        resized(lane, chunk.cardinality());
    }

    @Nullable
    Chunk chunk(int lane, long base) {
        Lane found = lanes.get(lane);
        return found == null ? null : found.chunk(base);
    }

    private ObjLongConsumer<RowMarker.Change> chunkMarker(int lane) {
        return (change, base) -> dirty.mark(new ChunkKey(endpointId, number, lane, base), change);
    }

    private Lane lane(int lane) {
        return lanes.computeIfAbsent(lane, none -> newLane());
    }

    private Lane newLane() {
        Lane created = new Lane();
        if (firstLanes.size() < MAX_LANES_FOR_LINEAR_SEARCH) {
            firstLanes.add(created);
        } else if (inLaterLanes == null) {
            inLaterLanes = new Roaring64NavigableMap();
        }
        return created;
    }

    private void resized(int lane, long added) {
        messages += added;
        expiringMessages += Lanes.expires(lane) ? added : 0;
        if (bounds != null) {
            updateBounds(bounds, lane);
        } else if (lanes.size() > MAX_LANES_FOR_LINEAR_SEARCH) {
            LaneBounds laneBounds = new LaneBounds();
            forEachLane(laneNumber -> updateBounds(laneBounds, laneNumber));
            bounds = laneBounds;
        }
    }

    private void updateBounds(LaneBounds laneBounds, int lane) {
        Lane ids = lane(lane);
        if (ids.size() == 0) {
            laneBounds.remove(lane);
        } else {
            laneBounds.put(lane, ids.first(), ids.last());
        }
    }
}
