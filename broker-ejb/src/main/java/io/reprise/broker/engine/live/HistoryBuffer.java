package io.reprise.broker.engine.live;

/** A circular buffer of one topic's newest messages, oldest first and without gaps. Used only by the {@link LiveLoop}. */
final class HistoryBuffer {
    /** The longs per message: id, time received, and size with the lifetime in the upper 32 bits. */
    private static final int COLUMNS = 3;
    /** In place of a lifetime: the message is erased, and only keeps its place in the sequence. */
    private static final long ERASED = 0xFFFF_FFFFL;

    private long[] cells = new long[COLUMNS];
    private int first;
    private int size;

    int size() {
        return size;
    }

    long msgId(int index) {
        return cells[offsetOf(index)];
    }

    long receivedMillis(int index) {
        return cells[offsetOf(index) + 1];
    }

    int sizeBytes(int index) {
        return (int) cells[offsetOf(index) + 2];
    }

    void add(long msgId, long receivedMillis, int sizeBytes) {
        if (size * COLUMNS == cells.length) {
            resize(size * 2);
        }
        size++;
        int offset = offsetOf(size - 1);
        cells[offset] = msgId;
        cells[offset + 1] = receivedMillis;
        cells[offset + 2] = sizeBytes;
    }

    /** Sets when the newest message expires; 0 if never. The lifetime is capped at an int, longer than any {@link History} lasts. */
    void expireNewestAt(long expirationMillis) {
        if (expirationMillis != 0) {
            long lifetimeMillis = Math.max(0, expirationMillis - receivedMillis(size - 1));
            cells[offsetOf(size - 1) + 2] |= (Math.min(lifetimeMillis, Integer.MAX_VALUE) + 1) << Integer.SIZE;
        }
    }

    boolean isExpired(int index, long nowMillis) {
        long lifetimePlusOne = cells[offsetOf(index) + 2] >>> Integer.SIZE;
        return lifetimePlusOne == ERASED
                || (lifetimePlusOne != 0 && nowMillis - receivedMillis(index) >= lifetimePlusOne - 1);
    }

    /** Makes a message count as expired, if it is here. */
    void erase(long msgId) {
        int index = indexOf(msgId);
        if (index >= 0) {
            cells[offsetOf(index) + 2] |= ERASED << Integer.SIZE;
        }
    }

    /** Returns -1 if the message is not here. */
    int indexOf(long msgId) {
        int index = indexAfter(msgId - 1);
        return index < size && msgId(index) == msgId ? index : -1;
    }

    /** Returns the index of the first message with a higher id, or the size if there is none. */
    int indexAfter(long msgId) {
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (msgId(middle) <= msgId) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    void removeFirst() {
        first = (first + 1) % capacity();
        size--;
        if (size >= 8 && size < capacity() / 4) {
            resize(size * 2);
        }
    }

    private int capacity() {
        return cells.length / COLUMNS;
    }

    private int offsetOf(int index) {
        return (first + index) % capacity() * COLUMNS;
    }

    private void resize(int newCapacity) {
        long[] resized = new long[newCapacity * COLUMNS];
        int untilEnd = Math.min(size, capacity() - first) * COLUMNS;
        System.arraycopy(cells, first * COLUMNS, resized, 0, untilEnd);
        System.arraycopy(cells, 0, resized, untilEnd, size * COLUMNS - untilEnd);
        cells = resized;
        first = 0;
    }
}
