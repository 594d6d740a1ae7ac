package io.reprise.broker.model.message;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A message body that is stored in chunks, apart from its message, and is read on demand; see docs/large-messages.md.
 * It can be read until its message is acknowledged or otherwise removed. Only the broker creates instances. Thread-safe.
 */
public final class LargeBody {
    /** The length of every chunk but the last. */
    public static final int CHUNK_BYTES = 1 << 20;

    /** The size of the largest message that a queue can accept. */
    public static final int MAX_BYTES = 2_000_000_000;

    /** The size of the largest message that the broker handles in one piece. */
    public static final int MAX_WHOLE_BYTES = 30_000_000;

    /**
     * Identifies the chunks within their VPN.
     *
     * @param epoch the ownership epoch in which they were stored
     * @param upload their number within that epoch
     */
    public record Id(long epoch, long upload) {}

    /** Holds the chunks. */
    public interface Store {
        /** Returns a chunk, which is empty if it does not exist. Blocks, and throws a {@code BrokerException} if that fails. */
        byte[] read(Id id, int chunkNo);

        /** Deletes the chunks soon, unless their message has been submitted. Neither blocks nor throws. */
        void discard(Id id);
    }

    private final Id id;
    private final int length;
    private final int crc32c;
    private volatile @Nullable Store store;
    private final boolean received;
    private volatile byte @Nullable [] loaded;

    private LargeBody(Id id, int length, int crc32c, @Nullable Store store, boolean received) {
        this.id = id;
        this.length = length;
        this.crc32c = crc32c;
        this.store = store;
        this.received = received;
    }

    /** Returns a body that has been uploaded for one message. */
    public static LargeBody uploaded(Id id, int length, int crc32c, Store store) {
        return new LargeBody(id, length, crc32c, store, false);
    }

    /** Returns a body that cannot be read before {@link #receivedFrom}. */
    static LargeBody decode(WireReader in) {
        return new LargeBody(new Id(in.readVarLong(), in.readVarLong()), in.readVarInt(), in.readInt(), null, false);
    }

    void encode(WireWriter out) {
        out.writeVarLong(id.epoch())
                .writeVarLong(id.upload())
                .writeVarInt(length)
                .writeInt(crc32c);
    }

    /** Returns the same body as part of a stored message, to be read from the given store. */
    public LargeBody receivedFrom(Store source) {
        return new LargeBody(id, length, crc32c, source, true);
    }

    /** Whether the chunks belong to a stored message. Sending such a body again copies them. */
    public boolean isReceived() {
        return received;
    }

    public Id id() {
        return id;
    }

    /** Returns the CRC-32C of the whole body. */
    public int crc32c() {
        return crc32c;
    }

    /** Returns the length in bytes. */
    public int length() {
        return length;
    }

    /**
     * Opens a stream that holds one chunk at a time and needs no closing. Its reads block, and throw a {@code
     * BrokerException} if they fail. It verifies the checksum before it returns any byte of the last chunk.
     */
    public InputStream open() {
        byte[] whole = loaded;
        return whole != null
                ? new ByteArrayInputStream(whole)
                : new ChunkStream(Objects.requireNonNull(store, "The body has no store"), id, length, crc32c);
    }

    /**
     * Reads the whole body into memory, and keeps it there.
     *
     * @throws BrokerException {@code MESSAGE_TOO_BIG} if it is longer than {@code maxBytes}, or as {@link #open}
     */
    public byte[] load(long maxBytes) {
        if (length > maxBytes) {
            throw new BrokerException(
                    ErrorCode.MESSAGE_TOO_BIG,
                    "The body has " + length + " bytes, and at most " + maxBytes
                            + " can be read in one piece. Stream it with Jakarta Messaging, or download its payload");
        }
        byte[] whole = loaded;
        if (whole == null) {
            whole = new byte[length];
            try {
                open().readNBytes(whole, 0, length);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            loaded = whole;
        }
        return whole;
    }

    /** Makes later reads use a complete copy of the chunks, which outlives the message. */
    public void useCopy(Store copy) {
        store = copy;
    }

    /** Whether the whole body is in memory. */
    public boolean isLoaded() {
        return loaded != null;
    }

    /** Frees an uploaded body whose message will not be sent. Has no effect on any other body. */
    public void discard() {
        Store target = store;
        if (target != null && !received) {
            target.discard(id);
        }
    }

    @Override
    public String toString() {
        return "body of " + length + " bytes in chunks";
    }
}
