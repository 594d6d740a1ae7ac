package io.reprise.broker.model.message;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.io.InputStream;
import java.util.Objects;
import java.util.zip.CRC32C;

/** Reads a {@link LargeBody} chunk by chunk. A failed read can be repeated. Not thread-safe. */
final class ChunkStream extends InputStream {
    private final LargeBody.Store store;
    private final LargeBody.Id id;
    private final int expectedCrc32c;
    private final CRC32C checksum = new CRC32C();
    private int unfetchedBytes;
    private int nextChunkNo;
    private byte[] chunk = {};
    private int position;
    private boolean corrupt;

    ChunkStream(LargeBody.Store store, LargeBody.Id id, int length, int expectedCrc32c) {
        this.store = store;
        this.id = id;
        this.unfetchedBytes = length;
        this.expectedCrc32c = expectedCrc32c;
    }

    @Override
    public int read() {
        return hasMore() ? chunk[position++] & 0xFF : -1;
    }

    @Override
    public int read(byte[] target, int offset, int length) {
        Objects.checkFromIndexSize(offset, length, target.length);
        if (length == 0) {
            return 0;
        }
        if (!hasMore()) {
            return -1;
        }
        int count = Math.min(length, chunk.length - position);
        System.arraycopy(chunk, position, target, offset, count);
        position += count;
        return count;
    }

    private boolean hasMore() {
        if (position == chunk.length && unfetchedBytes > 0) {
            fetch();
        }
        return position < chunk.length;
    }

    private void fetch() {
        byte[] next = store.read(id, nextChunkNo);
        if (next.length == 0) {
            throw new BrokerException(
                    ErrorCode.NOT_FOUND,
                    "The body is no longer stored. Read it before its message is acknowledged or removed");
        }
        checksum.update(next);
        corrupt |= next.length != Math.min(unfetchedBytes, LargeBody.CHUNK_BYTES)
                || (next.length == unfetchedBytes && (int) checksum.getValue() != expectedCrc32c);
        if (corrupt) {
            throw new BrokerException(ErrorCode.CORRUPT_BODY, "The body does not match its checksum");
        }
        chunk = next;
        position = 0;
        unfetchedBytes -= next.length;
        nextChunkNo++;
    }
}
