package io.reprise.broker.model.spi;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * The optional end of a slot's content: a sealed receipt, its length, and the stamp with which the content begins. It can be cut out
 * without a key, so a backup tool need not send the slot's messages to the broker [LOG.md L40].
 */
@SuppressWarnings("ArrayRecordComponent")
public record SlotTrailer(long stamp, byte[] sealedReceipt) {

    private static final int FRAME_BYTES = Integer.BYTES + Long.BYTES;

    public static Optional<SlotTrailer> of(byte[] content) {
        int end = content.length - FRAME_BYTES;
        ByteBuffer buffer = ByteBuffer.wrap(content);
        if (end < Long.BYTES || buffer.getLong(end + Integer.BYTES) != buffer.getLong(0)) {
            return Optional.empty();
        }
        int length = buffer.getInt(end);
        return length <= 0 || length > end - Long.BYTES
                ? Optional.empty()
                : Optional.of(new SlotTrailer(buffer.getLong(0), Arrays.copyOfRange(content, end - length, end)));
    }

    public int sizeBytes() {
        return sealedReceipt.length + FRAME_BYTES;
    }

    public byte[] appendTo(byte[] sealedUnit) {
        return ByteBuffer.allocate(sealedUnit.length + sizeBytes())
                .put(sealedUnit)
                .put(sealedReceipt)
                .putInt(sealedReceipt.length)
                .putLong(stamp)
                .array();
    }
}
