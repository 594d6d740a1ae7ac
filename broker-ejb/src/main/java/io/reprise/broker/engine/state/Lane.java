package io.reprise.broker.engine.state;

import io.reprise.broker.engine.state.RowMarker.Change;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The sorted ids of a backlog's messages with the same priority, partition and range of time to live, stored in
 * {@link Chunk}s of one checkpoint row each [LOG.md L14]. Each change carries its commit number, so that recovery from
 * checkpoint rows of different ages applies nothing twice [LOG.md L15]. Not thread-safe.
 */
final class Lane {
    private final TreeMap<Long, Chunk> chunks = new TreeMap<>();
    private long size;

    /** Adds a chunk that was read from a checkpoint. */
    void load(Chunk chunk) {
        chunks.put(chunk.base, chunk);
        size += chunk.cardinality();
    }

    /** Adds an id. {@code markDirty} receives the base of each chunk whose checkpoint row is now stale. */
    void add(long id, long commitNo, ObjLongConsumer<Change> markDirty) {
        Map.Entry<Long, Chunk> floor = chunks.floorEntry(id);
        Chunk chunk = floor == null ? null : floor.getValue();
        if (chunk != null && chunk.covers(id)) {
            if (commitNo <= chunk.asOf) {
                return;
            }
            if (chunk.isFullFor(id)) {
                chunk.closeAt(id);
                markDirty.accept(Change.UPDATED, chunk.base);
                chunk = null;
            }
        } else {
            chunk = null;
        }
        Change change = chunk == null ? Change.CREATED : Change.UPDATED;
        if (chunk == null) {
            chunk = open(id);
        }
        if (chunk.add(id)) {
            size++;
        }
        markDirty.accept(change, chunk.base);
    }

    private Chunk open(long id) {
        Long next = chunks.higherKey(id);
        Chunk chunk = new Chunk(id, next == null ? 0 : next);
        chunks.put(id, chunk);
        return chunk;
    }

    /** Removes an id, and returns true unless it is absent or the chunk already reflects this commit. */
    boolean remove(long id, long commitNo, ObjLongConsumer<Change> markDirty) {
        Chunk chunk = chunkOf(id);
        if (chunk == null || commitNo <= chunk.asOf || !chunk.remove(id)) {
            return false;
        }
        size--;
        if (chunk.isEmpty()) {
            chunks.remove(chunk.base);
        }
        markDirty.accept(chunk.isEmpty() ? Change.DELETED : Change.UPDATED, chunk.base);
        return true;
    }

    boolean contains(long id) {
        Chunk chunk = chunkOf(id);
        return chunk != null && chunk.contains(id);
    }

    private @Nullable Chunk chunkOf(long id) {
        Map.Entry<Long, Chunk> floor = chunks.floorEntry(id);
        return floor == null ? null : floor.getValue();
    }

    long size() {
        return size;
    }

    /** Returns the lowest id. The lane must not be empty. */
    long first() {
        return chunks.firstEntry().getValue().first();
    }

    /** Returns the highest id. The lane must not be empty. */
    long last() {
        return chunks.lastEntry().getValue().last();
    }

    /** Returns the number of ids after one id, up to and including another. */
    long count(long afterId, long throughId) {
        long count = 0;
        Long start = chunks.floorKey(afterId);
        for (Chunk chunk : chunks.subMap(start == null ? afterId : start, true, throughId, true)
                .values()) {
            count += chunk.countThrough(throughId) - chunk.countThrough(afterId);
        }
        return count;
    }

    /** Returns the highest id that is at most this one, or 0. */
    long floor(long id) {
        for (Chunk chunk : chunks.headMap(id, true).descendingMap().values()) {
            long floor = chunk.floor(id);
            if (floor != 0) {
                return floor;
            }
        }
        return 0;
    }

    /** Visits the ids in ascending order, starting at {@code from}, until the visitor returns false. */
    void forEachFrom(long from, IdVisitor visitor) {
        Long start = chunks.floorKey(from);
        for (Chunk chunk : (start == null ? chunks : chunks.tailMap(start, true)).values()) {
            if (!chunk.forEachFrom(from, visitor)) {
                return;
            }
        }
    }

    @Nullable
    Chunk chunk(long base) {
        return chunks.get(base);
    }
}
