package io.reprise.broker.engine.log;

import org.jspecify.annotations.Nullable;

/**
 * The location and checksum of a message's stored bytes [LOG.md L4, L11].
 *
 * @param upload the separate rows that hold them; null if they are in the row of the message's commit (its log entry)
 * @param offset the position of the first byte
 * @param length in bytes; 0, with no upload, if the body is not stored
 * @param crc32c the CRC-32C of the bytes
 */
public record BodyLocation(@Nullable UploadRef upload, int offset, int length, int crc32c) {
    /** The location of a body that is not stored, because no endpoint or replay log needs it. */
    public static final BodyLocation NOT_STORED = new BodyLocation(null, 0, 0, 0);
}
