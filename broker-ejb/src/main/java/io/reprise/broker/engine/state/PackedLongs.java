package io.reprise.broker.engine.state;

/** An array of numbers, initially 0, that uses only as many bits for each as the largest one needs. Not thread-safe. */
final class PackedLongs {
    private static final long[] NONE = {};

    private final int size;
    private long[] words = NONE;

    /** Zero or a power of two, so that no value spans two words. Negative values need all 64. */
    private int bits;

    PackedLongs(int size) {
        this.size = size;
    }

    long get(int index) {
        int position = index * bits;
        return bits == 0 ? 0 : (words[position / Long.SIZE] >>> (position % Long.SIZE)) & mask();
    }

    int getInt(int index) {
        return (int) get(index);
    }

    void set(int index, long value) {
        int needed = Long.SIZE - Long.numberOfLeadingZeros(value);
        if (needed > bits) {
            widen(Integer.highestOneBit(2 * needed - 1));
        }
        if (bits > 0) {
            int word = index * bits / Long.SIZE;
            int shift = index * bits % Long.SIZE;
            words[word] = (words[word] & ~(mask() << shift)) | (value << shift);
        }
    }

    private long mask() {
        return -1L >>> (Long.SIZE - bits);
    }

    private void widen(int newBits) {
        PackedLongs wider = new PackedLongs(size);
        wider.bits = newBits;
        wider.words = new long[(size * newBits + Long.SIZE - 1) / Long.SIZE];
        for (int i = 0; bits > 0 && i < size; i++) {
            wider.set(i, get(i));
        }
        words = wider.words;
        bits = newBits;
    }
}
