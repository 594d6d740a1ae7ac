package io.reprise.broker.engine.state;

import io.reprise.broker.engine.collection.LaneBounds;
import io.reprise.broker.engine.state.UnitKey.ChunkKey;
import io.reprise.broker.engine.state.UnitKey.NoteKey;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A group of an endpoint's messages that a replay sets aside, restores or drops as a whole. It holds their ids in
 * lanes, and notes for the messages that have delivery state. An endpoint has a single backlog until it is replayed.
 * The backlog's number is its generation, which appears in checkpoint rows and acknowledgements and is never reused
 * [LOG.md L14, L22]. Used only by the committer thread.
 */
final class Backlog {
    /** Up to this many lanes are searched one by one. A partitioned queue has a lane per partition. */
    private static final int FEW_LANES = 8;

    final int number;
    private final long endpointId;
    private final TreeMap<Integer, Lane> lanes = new TreeMap<>();
    private final Notes notes;
    private final Consumer<UnitKey> dirty;
    private @Nullable LaneBounds bounds;
    private long messages;

    Backlog(long endpointId, int number, Consumer<UnitKey> dirty) {
        this.endpointId = endpointId;
        this.number = number;
        this.dirty = dirty;
        this.notes = new Notes(msgId -> dirty.accept(new NoteKey(endpointId, number, msgId)));
    }

    long messages() {
        return messages;
    }

    boolean contains(long msgId) {
        return laneOf(msgId) != LaneBounds.NONE;
    }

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

    void forEach(LaneVisitor each) {
        lanes.forEach((number, lane) -> lane.forEachFrom(0, id -> {
            each.visit(number, id);
            return true;
        }));
    }

    /**
     * Visits a lane's ids in ascending order, starting at {@code from}, until the visitor returns false. Returns
     * whether it reached the end.
     */
    boolean forEachInLane(int lane, long from, IdVisitor each) {
        Lane found = lanes.get(lane);
        boolean[] goesOn = {true};
        if (found != null) {
            found.forEachFrom(from, id -> goesOn[0] = each.visit(id));
        }
        return goesOn[0];
    }

    /** Visits the number of every non-empty lane. */
    void forEachLane(Consumer<Integer> each) {
        lanes.forEach((number, lane) -> {
            if (lane.size() > 0) {
                each.accept(number);
            }
        });
    }

    /**
     * Adds a message, and returns the number added. That is 0 if it is already present, or a checkpoint shows that it
     * was removed later.
     */
    long place(int lane, long msgId, long commitNo) {
        Lane in = lane(lane);
        long before = in.size();
        in.add(msgId, commitNo, base -> dirtyChunk(lane, base));
        resized(lane, in.size() - before);
        return in.size() - before;
    }

    boolean remove(long msgId, long commitNo) {
        int lane = laneOf(msgId);
        boolean removed = lane != LaneBounds.NONE && lane(lane).remove(msgId, commitNo, base -> dirtyChunk(lane, base));
        if (removed) {
            resized(lane, -1);
        }
        notes.drop(msgId, commitNo);
        return removed;
    }

    Notes notes() {
        return notes;
    }

    /** Drops empty lanes. Must not be called while the lanes are being iterated. */
    void trimLanes() {
        lanes.values().removeIf(lane -> lane.size() == 0);
    }

    void loadChunk(int lane, Chunk chunk) {
        lane(lane).load(chunk);
        resized(lane, chunk.cardinality());
    }

    @Nullable
    Chunk chunk(int lane, long base) {
        Lane found = lanes.get(lane);
        return found == null ? null : found.chunk(base);
    }

    private void dirtyChunk(int lane, long base) {
        dirty.accept(new ChunkKey(endpointId, number, lane, base));
    }

    private Lane lane(int lane) {
        return lanes.computeIfAbsent(lane, none -> new Lane());
    }

    private void resized(int lane, long added) {
        messages += added;
        if (bounds != null) {
            updateBounds(bounds, lane);
        } else if (lanes.size() > FEW_LANES) {
            LaneBounds all = new LaneBounds();
            forEachLane(each -> updateBounds(all, each));
            bounds = all;
        }
    }

    private void updateBounds(LaneBounds all, int lane) {
        Lane ids = lane(lane);
        if (ids.size() == 0) {
            all.remove(lane);
        } else {
            all.put(lane, ids.first(), ids.last());
        }
    }
}
