package io.reprise.broker.engine.state;

import io.reprise.broker.model.message.MalformedWireException;
import java.util.Arrays;

/**
 * Tracks a publisher's accepted sequence numbers for duplicate detection: the highest, and a bitmap of the 1,024 below
 * it. Not thread-safe.
 */
public final class PublisherWindow {
    /** The number of sequences below the highest that are tracked individually. */
    public static final int WIDTH = 1024;

    private static final int WORDS = WIDTH / Long.SIZE;

    /** Shared by all windows with no bits set, so that a publisher id that is used once stays small. Never modified. */
    private static final long[] EMPTY = new long[WORDS];

    /** Bit {@code s % WIDTH} is set if sequence {@code s} was accepted, for the WIDTH sequences below the highest. */
    private long[] accepted;

    private long highest;
    final long asOf;

    PublisherWindow() {
        this(-1, EMPTY, 0);
    }

    private PublisherWindow(long highest, long[] accepted, long asOf) {
        this.highest = highest;
        this.accepted = accepted;
        this.asOf = asOf;
    }

    static PublisherWindow load(long highest, byte[] window, long asOf) {
        if (window.length > WIDTH / Byte.SIZE) {
            throw new MalformedWireException("publisher window of " + window.length + " bytes");
        }
        long[] words = new long[WORDS];
        for (int i = 0; i < window.length; i++) {
            words[i / Long.BYTES] |= (window[i] & 0xFFL) << 8 * (i % Long.BYTES);
        }
        return new PublisherWindow(highest, Arrays.equals(words, EMPTY) ? EMPTY : words, asOf);
    }

    public enum SequenceStatus {
        NEW,
        ACCEPTED,
        /** Below the window, so it is no longer known whether it was accepted. */
        BELOW_WINDOW
    }

    public SequenceStatus statusOf(long sequence) {
        if (sequence >= highest) {
            return sequence == highest ? SequenceStatus.ACCEPTED : SequenceStatus.NEW;
        }
        if (sequence < highest - WIDTH) {
            return SequenceStatus.BELOW_WINDOW;
        }
        return isSet(sequence) ? SequenceStatus.ACCEPTED : SequenceStatus.NEW;
    }

    void accept(long sequence) {
        if (highest < 0) {
            highest = sequence;
            return;
        }
        if (accepted == EMPTY) {
            accepted = new long[WORDS];
        }
        if (sequence > highest) {
            advanceTo(sequence);
        } else if (sequence >= highest - WIDTH && sequence < highest) {
            accepted[word(sequence)] |= bit(sequence);
        }
    }

    private void advanceTo(long sequence) {
        // Avoid overflow here: Long.MAX_VALUE is a valid sequence.
        if (sequence - WIDTH > highest) {
            Arrays.fill(accepted, 0);
        } else {
            for (long skipped = highest; skipped < sequence; skipped++) {
                accepted[word(skipped)] &= ~bit(skipped);
            }
            accepted[word(highest)] |= bit(highest);
        }
        highest = sequence;
    }

    public long highest() {
        return highest;
    }

    byte[] serialize() {
        byte[] window = new byte[WIDTH / Byte.SIZE];
        for (int i = 0; i < window.length; i++) {
            window[i] = (byte) (accepted[i / Long.BYTES] >>> 8 * (i % Long.BYTES));
        }
        return window;
    }

    private boolean isSet(long sequence) {
        return (accepted[word(sequence)] & bit(sequence)) != 0;
    }

    private static int word(long sequence) {
        return (int) (sequence % WIDTH) / Long.SIZE;
    }

    private static long bit(long sequence) {
        return 1L << sequence % Long.SIZE;
    }
}
