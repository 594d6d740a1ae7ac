package io.reprise.broker.engine.log;

import org.jspecify.annotations.Nullable;

/**
 * The location and checksum of a message's stored bytes [LOG.md L4, L11].
 *
 * @param upload the separate rows that hold them; null if they are in the row of the message's commit (its log entry)
 * @param offset the position of the first byte
 * @param length in bytes; 0, with no upload, if the body is not stored
 * @param crc32c the CRC-32C of the bytes
 * @param chunks the large body that the bytes refer to; null if they contain the body
 */
public record BodyLocation(
        @Nullable UploadRef upload,
        int offset,
        int length,
        int crc32c,
        @Nullable Chunks chunks) {
    /** The location of a body that is not stored, because no endpoint or replay log needs it. */
    public static final BodyLocation NOT_STORED = new BodyLocation(null, 0, 0, 0);

    /** The location of an erased body. An empty body would have the checksum 0. Written from format level 2 on. */
    static final BodyLocation ERASED = new BodyLocation(null, 0, 0, -1);

    /** An upload that holds exactly one large body. It never moves [LOG.md L32]. */
    public record Chunks(UploadRef upload, int length) {}

    public BodyLocation(@Nullable UploadRef upload, int offset, int length, int crc32c) {
        this(upload, offset, length, crc32c, null);
    }

    public BodyLocation withChunks(@Nullable Chunks largeBody) {
        return largeBody == null ? this : new BodyLocation(upload, offset, length, crc32c, largeBody);
    }

    public BodyLocation movedTo(@Nullable UploadRef newUpload, int newOffset) {
        return new BodyLocation(newUpload, newOffset, length, crc32c, chunks);
    }

    /** Returns the length of the large body, or 0 if there is none. */
    public long chunkBytes() {
        return chunks == null ? 0 : chunks.length();
    }
}
