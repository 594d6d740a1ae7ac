package io.reprise.broker.engine.collection;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * A short list of numbers, stored as offsets from a base in as little space as their range needs. Equal numbers need no bytes.
 * Zero has its own code, so an unset value does not widen a column of timestamps. Not thread-safe.
 *
 * <p>A column of {@link PackedTable} uses whole bytes, so that values can be shifted. A column of {@link #zeros fixed size} can also
 * use 1, 2 or 4 bits.
 */
public final class PackedColumn {
    private static final VarHandle WORD = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final byte[] NO_BYTES = {};

    private final boolean fixedSize;
    private byte[] bytes = NO_BYTES;
    private long base;
    private byte widthBits;
    private int size;

    PackedColumn(long... values) {
        fixedSize = false;
        pack(values);
    }

    private PackedColumn(int size, boolean fixedSize) {
        this.size = size;
        this.fixedSize = fixedSize;
    }

    /** Returns a column of fixed size, filled with zeros. */
    public static PackedColumn zeros(int size) {
        return new PackedColumn(size, true);
    }

    int size() {
        return size;
    }

    public long get(int index) {
        if (widthBits == 0) {
            return base;
        }
        int bit = index * widthBits;
        long code = ((long) WORD.get(bytes, bit >>> 3) >>> (bit & 7)) & mask();
        return code == 0 ? 0 : base + code;
    }

    public int getInt(int index) {
        return (int) get(index);
    }

    public void set(int index, long value) {
        if (fits(value)) {
            write(index, value);
        } else if (fixedSize) {
            widenFor(value);
            write(index, value);
        } else {
            long[] values = toArray(0, size);
            values[index] = value;
            pack(values);
        }
    }

    void insert(int index, long value) {
        size++;
        if (widthBits > 0) {
            int widthBytes = widthBits / Byte.SIZE;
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
        if (widthBits > 0) {
            int widthBytes = widthBits / Byte.SIZE;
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
        if (widthBits == 0) {
            return value == base;
        }
        return value == 0 || Long.compareUnsigned(value - base - 1, mask()) < 0;
    }

    private void write(int index, long value) {
        if (widthBits > 0) {
            int bit = index * widthBits;
            long neighbours = (long) WORD.get(bytes, bit >>> 3) & ~(mask() << (bit & 7));
            WORD.set(bytes, bit >>> 3, neighbours | ((value == 0 ? 0 : value - base) << (bit & 7)));
        }
    }

    /** Always widens the column, even if a new base would do, so that a counter that keeps leaving the range causes only a few copies. */
    private void widenFor(long value) {
        long min = value;
        long max = value;
        for (int i = 0; i < size; i++) {
            if (get(i) != 0) {
                min = Math.min(min, get(i));
                max = Math.max(max, get(i));
            }
        }
        PackedColumn wider = zeros(size);
        wider.chooseEncoding(min, max, widthBits + 1);
        wider.bytes = new byte[wider.bytesFor(size)];
        for (int i = 0; i < size; i++) {
            wider.write(i, get(i));
        }
        bytes = wider.bytes;
        base = wider.base;
        widthBits = wider.widthBits;
    }

    private void pack(long[] values) {
        chooseEncoding(values);
        size = values.length;
        bytes = widthBits == 0 ? NO_BYTES : new byte[bytesFor(size)];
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
            widthBits = 0;
            base = values[0];
            return;
        }
        chooseEncoding(min, max, Byte.SIZE);
    }

    private void chooseEncoding(long min, long max, int leastBits) {
        long codes = max - min + 1;
        int bits = Math.max(leastBits, codes <= 0 ? Long.SIZE : Long.SIZE - Long.numberOfLeadingZeros(codes));
        widthBits = (byte) (bits < Byte.SIZE ? Integer.highestOneBit(2 * bits - 1) : (bits + 7) & ~7);
        // Spare codes on both sides let most later values fit without repacking.
        base = widthBits == Long.SIZE ? 0 : min - 1 - (mask() - codes) / 2;
    }

    private long mask() {
        return -1L >>> (Long.SIZE - widthBits);
    }

    private void resize() {
        bytes = Arrays.copyOf(bytes, bytesFor(size + size / 8 + 4));
    }

    /** Includes padding, because the last value is also accessed as a whole word. */
    private int bytesFor(int values) {
        return (values - 1) * widthBits / Byte.SIZE + Long.BYTES;
    }
}
