package io.reprise.broker.engine.state;

import io.reprise.broker.model.message.MalformedWireException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.roaringbitmap.PeekableIntIterator;
import org.roaringbitmap.RoaringBitmap;

/**
 * A part of a {@link Lane}: a compressed set of message ids, starting at {@code base} [LOG.md L14]. Once it has
 * received {@link #CLOSE_ADDS} ids and spans {@link #CLOSE_SPAN}, the next id starts a new chunk. That keeps its row
 * within about 8 KB: a dense chunk is one bitmap container of at most 8 KB, and a sparse one has few values.
 *
 * <p>{@code asOf} is the commit that the loaded checkpoint row reflects, so changes up to it are already included
 * [LOG.md L15]. Not thread-safe.
 */
final class Chunk {
    static final int CLOSE_ADDS = 800;
    static final long CLOSE_SPAN = 1 << 16;

    /** The limit on an id's offset from the base, because the bitmap holds 32-bit values. */
    private static final long MAX_SPAN = 1L << 31;

    final long base;
    final long asOf;
    private final RoaringBitmap bits;
    private long endExclusive;
    private long adds;

    Chunk(long base, long endExclusive) {
        this(base, 0, endExclusive, 0, new RoaringBitmap());
    }

    private Chunk(long base, long asOf, long endExclusive, long adds, RoaringBitmap bits) {
        this.base = base;
        this.asOf = asOf;
        this.endExclusive = endExclusive;
        this.adds = adds;
        this.bits = bits;
    }

    /** Creates a chunk from its checkpoint row, or throws a {@link MalformedWireException} if the bitmap is corrupt. */
    static Chunk load(long base, long asOf, long endExclusive, long adds, long cardinality, byte[] serialized) {
        RoaringBitmap bits = new RoaringBitmap();
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(serialized))) {
            bits.deserialize(in);
        } catch (IOException | RuntimeException e) {
            throw new MalformedWireException("backlog from " + base + " on: " + e, e);
        }
        if (cardinality == 0 || bits.getCardinality() != cardinality) {
            throw new MalformedWireException(
                    "backlog from " + base + " on holds " + bits.getCardinality() + " messages, not " + cardinality);
        }
        return new Chunk(base, asOf, endExclusive, adds, bits);
    }

    /** Returns whether an id at or above {@code base} is within this chunk's range. */
    boolean covers(long id) {
        return endExclusive == 0 || id < endExclusive;
    }

    /**
     * Returns whether a new id within this chunk's range should start the next chunk instead. A chunk that recovery
     * opened below a loaded one may have a range that is too wide for its bitmap, so the offset is checked too.
     */
    boolean isFullFor(long id) {
        return id >= base + MAX_SPAN || endExclusive == 0 && adds >= CLOSE_ADDS && id >= base + CLOSE_SPAN;
    }

    void closeAt(long id) {
        endExclusive = id;
    }

    boolean add(long id) {
        adds++;
        return bits.checkedAdd((int) (id - base));
    }

    boolean remove(long id) {
        return id - base < MAX_SPAN && bits.checkedRemove((int) (id - base));
    }

    boolean contains(long id) {
        return id >= base && id - base < MAX_SPAN && bits.contains((int) (id - base));
    }

    boolean isEmpty() {
        return bits.isEmpty();
    }

    int cardinality() {
        return bits.getCardinality();
    }

    /** Returns how many ids are at most this one. */
    long countThrough(long id) {
        return id < base ? 0 : bits.rankLong((int) Math.min(id - base, MAX_SPAN - 1));
    }

    /** Returns the highest id that is at most this one, or 0. */
    long floor(long id) {
        long count = countThrough(id);
        return count == 0 ? 0 : base + bits.select((int) count - 1);
    }

    long first() {
        return base + bits.first();
    }

    long last() {
        return base + bits.last();
    }

    /** Visits ascending ids from {@code from}. Returns false if the visitor stopped it by returning false. */
    boolean forEachFrom(long from, IdVisitor visitor) {
        PeekableIntIterator iterator = bits.getIntIterator();
        if (from > base) {
            if (from - base >= MAX_SPAN) {
                return true;
            }
            iterator.advanceIfNeeded((int) (from - base));
        }
        while (iterator.hasNext()) {
            if (!visitor.visit(base + iterator.next())) {
                return false;
            }
        }
        return true;
    }

    long endExclusive() {
        return endExclusive;
    }

    long adds() {
        return adds;
    }

    byte[] serialize() {
        bits.runOptimize();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(bits.serializedSizeInBytes());
        try {
            bits.serialize(new DataOutputStream(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}
