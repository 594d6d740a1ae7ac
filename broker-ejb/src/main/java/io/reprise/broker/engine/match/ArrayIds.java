package io.reprise.broker.engine.match;

import java.util.Arrays;

/**
 * A set of ids in one sorted array. A match result may have any length, but adding to a large set converts it to {@link
 * ChunkedIds}.
 */
final class ArrayIds implements EndpointIds {
    static final ArrayIds NONE = new ArrayIds(new long[0]);

    private final long[] ids;

    ArrayIds(long[] ids) {
        this.ids = ids;
    }

    /** Sorts the first {@code size} ids, moves the distinct ones to the front, and returns their number. */
    static int sortDistinct(long[] ids, int size) {
        Arrays.sort(ids, 0, size);
        int distinct = Math.min(size, 1);
        for (int i = 1; i < size; i++) {
            if (ids[i] != ids[distinct - 1]) {
                ids[distinct++] = ids[i];
            }
        }
        return distinct;
    }

    static long[] inserted(long[] ids, int index, long id) {
        long[] copy = new long[ids.length + 1];
        System.arraycopy(ids, 0, copy, 0, index);
        copy[index] = id;
        System.arraycopy(ids, index, copy, index + 1, ids.length - index);
        return copy;
    }

    static long[] removed(long[] ids, int index) {
        long[] copy = new long[ids.length - 1];
        System.arraycopy(ids, 0, copy, 0, index);
        System.arraycopy(ids, index + 1, copy, index, copy.length - index);
        return copy;
    }

    @Override
    public int size() {
        return ids.length;
    }

    @Override
    public long get(int index) {
        return ids[index];
    }

    @Override
    public boolean contains(long endpointId) {
        return Arrays.binarySearch(ids, endpointId) >= 0;
    }

    @Override
    public EndpointIds with(long endpointId) {
        int index = Arrays.binarySearch(ids, endpointId);
        if (index >= 0) {
            return this;
        }
        if (ids.length >= ChunkedIds.CHUNK_MAX) {
            return ChunkedIds.of(ids).with(endpointId);
        }
        return new ArrayIds(inserted(ids, -index - 1, endpointId));
    }

    @Override
    public EndpointIds without(long endpointId) {
        int index = Arrays.binarySearch(ids, endpointId);
        if (index < 0) {
            return this;
        }
        return ids.length == 1 ? NONE : new ArrayIds(removed(ids, index));
    }

    @Override
    public void copyTo(long[] target, int offset) {
        System.arraycopy(ids, 0, target, offset, ids.length);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof EndpointIds that && Arrays.equals(ids, that.toArray());
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(ids);
    }

    @Override
    public String toString() {
        return Arrays.toString(ids);
    }
}
