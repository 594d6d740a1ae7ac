package io.reprise.broker.engine.collection;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * A short list of numbers, stored as offsets from a base in as few bytes as their range needs. Equal numbers need no bytes.
 * Zero has its own code, so an unset value does not widen a column of timestamps.
 */
final class PackedColumn {
    private static final VarHandle WORD = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final byte[] NO_BYTES = {};

    private byte[] bytes = NO_BYTES;
    private long base;
    private int widthBytes;
    private int size;

    PackedColumn(long... values) {
        pack(values);
    }

    int size() {
        return size;
    }

    long get(int index) {
        if (widthBytes == 0) {
            return base;
        }
        long code = (long) WORD.get(bytes, index * widthBytes) & mask();
        return code == 0 ? 0 : base + code;
    }

    void set(int index, long value) {
        if (fits(value)) {
            write(index, value);
        } else {
            long[] values = toArray(0, size);
            values[index] = value;
            pack(values);
        }
    }

    void insert(int index, long value) {
        size++;
        if (widthBytes > 0) {
            if (bytesFor(size) > bytes.length) {
                resize();
            }
            System.arraycopy(
                    bytes, index * widthBytes, bytes, (index + 1) * widthBytes, (size - 1 - index) * widthBytes);
        }
        set(index, value);
    }

    void remove(int index) {
        size--;
        if (widthBytes > 0) {
            System.arraycopy(bytes, (index + 1) * widthBytes, bytes, index * widthBytes, (size - index) * widthBytes);
            if (bytesFor(size + size / 4 + 16) < bytes.length) {
                resize();
            }
        }
    }

    /** Removes the upper half and returns it. */
    PackedColumn split() {
        PackedColumn upper = new PackedColumn(toArray(size / 2, size));
        pack(toArray(0, size / 2));
        return upper;
    }

    void append(PackedColumn other) {
        long[] values = new long[size + other.size];
        Arrays.setAll(values, i -> i < size ? get(i) : other.get(i - size));
        pack(values);
    }

    private long[] toArray(int from, int to) {
        long[] values = new long[to - from];
        Arrays.setAll(values, i -> get(from + i));
        return values;
    }

    private boolean fits(long value) {
        if (widthBytes == 0) {
            return value == base;
        }
        return value == 0 || Long.compareUnsigned(value - base - 1, mask()) < 0;
    }

    private void write(int index, long value) {
        if (widthBytes > 0) {
            long following = (long) WORD.get(bytes, index * widthBytes) & ~mask();
            WORD.set(bytes, index * widthBytes, following | (value == 0 ? 0 : value - base));
        }
    }

    private void pack(long[] values) {
        chooseEncoding(values);
        size = values.length;
        bytes = widthBytes == 0 ? NO_BYTES : new byte[bytesFor(size)];
        for (int i = 0; i < size; i++) {
            write(i, values[i]);
        }
    }

    private void chooseEncoding(long[] values) {
        long min = Long.MAX_VALUE;
        long max = Long.MIN_VALUE;
        boolean equal = true;
        for (long value : values) {
            equal &= value == values[0];
            if (value != 0) {
                min = Math.min(min, value);
                max = Math.max(max, value);
            }
        }
        if (equal) {
            widthBytes = 0;
            base = values[0];
            return;
        }
        long codes = max - min + 1;
        widthBytes = codes <= 0 ? Long.BYTES : Long.BYTES - Long.numberOfLeadingZeros(codes) / Byte.SIZE;
        // Spare codes on both sides let most later values fit without repacking.
        base = widthBytes == Long.BYTES ? 0 : min - 1 - (mask() - codes) / 2;
    }

    private long mask() {
        return -1L >>> (Long.SIZE - widthBytes * Byte.SIZE);
    }

    private void resize() {
        bytes = Arrays.copyOf(bytes, bytesFor(size + size / 8 + 4));
    }

    /** Includes padding, because the last value is also accessed as a whole word. */
    private int bytesFor(int values) {
        return (values - 1) * widthBytes + Long.BYTES;
    }
}
