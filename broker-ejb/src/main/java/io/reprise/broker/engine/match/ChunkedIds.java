package io.reprise.broker.engine.match;

import java.util.Arrays;

/**
 * A large set of ids, split into sorted, non-empty chunks of bounded length. Adding an id to a set of 100,000 copies
 * only a few kilobytes.
 */
final class ChunkedIds implements EndpointIds {
    /** The maximum chunk length. A chunk that would exceed it is split in half. */
    static final int CHUNK_MAX = 1024;

    private final long[][] chunks;
    private final int size;

    private ChunkedIds(long[][] chunks, int size) {
        this.chunks = chunks;
        this.size = size;
    }

    /** Splits a non-empty sorted array into chunks. */
    static ChunkedIds of(long[] ascending) {
        int half = CHUNK_MAX / 2;
        long[][] chunks = new long[(ascending.length + half - 1) / half][];
        for (int i = 0; i < chunks.length; i++) {
            chunks[i] = Arrays.copyOfRange(ascending, i * half, Math.min((i + 1) * half, ascending.length));
        }
        return new ChunkedIds(chunks, ascending.length);
    }

    @Override
    public int size() {
        return size;
    }

    /** Scans the chunks, so use {@link #forEach} to iterate. */
    @Override
    public long get(int index) {
        int remaining = index;
        int chunk = 0;
        while (remaining >= chunks[chunk].length) {
            remaining -= chunks[chunk++].length;
        }
        return chunks[chunk][remaining];
    }

    @Override
    public void forEach(java.util.function.LongConsumer action) {
        for (long[] chunk : chunks) {
            for (long id : chunk) {
                action.accept(id);
            }
        }
    }

    @Override
    public boolean contains(long endpointId) {
        return Arrays.binarySearch(chunks[chunkFor(endpointId)], endpointId) >= 0;
    }

    @Override
    public EndpointIds with(long endpointId) {
        int chunk = chunkFor(endpointId);
        int index = Arrays.binarySearch(chunks[chunk], endpointId);
        if (index >= 0) {
            return this;
        }
        long[] grown = ArrayIds.inserted(chunks[chunk], -index - 1, endpointId);
        return new ChunkedIds(grown.length > CHUNK_MAX ? split(chunk, grown) : replaced(chunk, grown), size + 1);
    }

    @Override
    public EndpointIds without(long endpointId) {
        int chunk = chunkFor(endpointId);
        int index = Arrays.binarySearch(chunks[chunk], endpointId);
        if (index < 0) {
            return this;
        }
        if (size <= CHUNK_MAX / 2) {
            return new ArrayIds(toArray()).without(endpointId);
        }
        long[] shrunk = ArrayIds.removed(chunks[chunk], index);
        return new ChunkedIds(shrunk.length == 0 ? dropped(chunk) : replaced(chunk, shrunk), size - 1);
    }

    /** Returns the index of the chunk for an id: the last chunk that starts at or below it, otherwise the first. */
    private int chunkFor(long endpointId) {
        int low = 0;
        int high = chunks.length - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (chunks[middle][0] <= endpointId) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    private long[][] replaced(int chunk, long[] replacement) {
        long[][] copy = chunks.clone();
        copy[chunk] = replacement;
        return copy;
    }

    private long[][] split(int chunk, long[] grown) {
        long[][] copy = new long[chunks.length + 1][];
        System.arraycopy(chunks, 0, copy, 0, chunk);
        copy[chunk] = Arrays.copyOfRange(grown, 0, grown.length / 2);
        copy[chunk + 1] = Arrays.copyOfRange(grown, grown.length / 2, grown.length);
        System.arraycopy(chunks, chunk + 1, copy, chunk + 2, chunks.length - chunk - 1);
        return copy;
    }

    private long[][] dropped(int chunk) {
        long[][] copy = new long[chunks.length - 1][];
        System.arraycopy(chunks, 0, copy, 0, chunk);
        System.arraycopy(chunks, chunk + 1, copy, chunk, copy.length - chunk);
        return copy;
    }

    @Override
    public void copyTo(long[] target, int offset) {
        int position = offset;
        for (long[] chunk : chunks) {
            System.arraycopy(chunk, 0, target, position, chunk.length);
            position += chunk.length;
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof EndpointIds that && Arrays.equals(toArray(), that.toArray());
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(toArray());
    }

    @Override
    public String toString() {
        return Arrays.toString(toArray());
    }
}
