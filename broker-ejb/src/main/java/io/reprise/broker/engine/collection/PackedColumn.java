package io.reprise.broker.engine.collection;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * A list of up to 32,767 numbers, stored as offsets from a base in as little space as their range needs. Equal numbers need no bytes.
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
    private short size;

    /** In a column of fixed size, all values from this index on are zero, so widening need not copy them. */
    private short used;

    PackedColumn(long... values) {
        fixedSize = false;
        pack(values);
    }

    private PackedColumn(int size, boolean fixedSize) {
        this.size = (short) size;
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
        return widthBits == 0 ? base : read(index);
    }

    private long read(int index) {
        int bit = index * widthBits;
        long word = widthBits <= Byte.SIZE ? bytes[bit >>> 3] : (long) WORD.get(bytes, bit >>> 3);
        long code = (word >>> (bit & 7)) & mask();
        return code == 0 ? 0 : base + code;
    }

    public int getInt(int index) {
        return (int) get(index);
    }

    public void set(int index, long value) {
        if (index >= used && value != 0) {
            used = (short) (index + 1);
        }
        if (fits(value)) {
            write(index, value);
            return;
        }
        long[] values = toArray(0, fixedSize ? used : size);
        values[index] = value;
        // A column of fixed size widens even if a new base would do, so that a counter that keeps leaving the range
        // causes few copies.
        pack(values, values.length, fixedSize ? widthBits + 1 : Byte.SIZE);
    }

    /** Replaces the content of a column of fixed size by the first {@code count} values, followed by zeros. */
    public void setAll(long[] values, int count) {
        used = (short) count;
        pack(values, count, 1);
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
        for (int i = from; i < to; i++) {
            values[i - from] = get(i);
        }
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
            long kept = ~(mask() << (bit & 7));
            long code = (value == 0 ? 0 : value - base) << (bit & 7);
            if (widthBits <= Byte.SIZE) {
                bytes[bit >>> 3] = (byte) ((bytes[bit >>> 3] & kept) | code);
            } else {
                WORD.set(bytes, bit >>> 3, ((long) WORD.get(bytes, bit >>> 3) & kept) | code);
            }
        }
    }

    private void pack(long[] values) {
        size = (short) values.length;
        pack(values, size, Byte.SIZE);
    }

    private void pack(long[] values, int count, int leastBits) {
        long first = count < size ? 0 : values[0];
        int equal = 0;
        while (equal < count && values[equal] == first) {
            equal++;
        }
        if (equal == count) {
            widthBits = 0;
            base = first;
            bytes = NO_BYTES;
            return;
        }
        long min = Long.MAX_VALUE;
        long max = Long.MIN_VALUE;
        for (int i = 0; i < count; i++) {
            if (values[i] != 0) {
                min = Math.min(min, values[i]);
                max = Math.max(max, values[i]);
            }
        }
        chooseEncoding(min, max, leastBits);
        bytes = encode(values, count);
    }

    private byte[] encode(long[] values, int count) {
        byte[] encoded = new byte[bytesFor(size)];
        int width = widthBits;
        for (int i = 0, bit = 0; i < count; i++, bit += width) {
            long code = values[i] == 0 ? 0 : values[i] - base;
            if (width <= Byte.SIZE) {
                encoded[bit >>> 3] |= (byte) (code << (bit & 7));
            } else {
                WORD.set(encoded, bit >>> 3, code); // also clears later values, which are yet to be written
            }
        }
        return encoded;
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
