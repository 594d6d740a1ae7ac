package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.UploadRef;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageCodec;
import org.jspecify.annotations.Nullable;

/**
 * A message that the publisher's thread has encoded for a log entry (one commit's database row).
 *
 * @param message the decoded message, for routing
 * @param content the stored bytes, present even if they were uploaded
 * @param crc32c the checksum of the content
 * @param sizeBytes the size that counts towards quotas
 * @param upload the separate rows that already hold large content; null if the content goes into the entry
 * @param uploadOffset the content's offset in the upload
 */
public record EncodedMessage(
        Message message,
        byte[] content,
        int crc32c,
        int sizeBytes,
        @Nullable UploadRef upload,
        int uploadOffset) {
    /** The bytes that a message adds to an entry besides its content: its metadata and destinations. */
    private static final int OVERHEAD_BYTES = 96;

    public static EncodedMessage of(Message message) {
        byte[] content = MessageCodec.encode(message);
        return new EncodedMessage(
                message, content, EntryCodec.crc32c(content, 0, content.length), message.sizeBytes(), null, 0);
    }

    /** Returns a copy that refers to uploaded content. */
    public EncodedMessage uploaded(UploadRef uploadRef, int offset) {
        return new EncodedMessage(message, content, crc32c, sizeBytes, uploadRef, offset);
    }

    /** Estimates the number of bytes that the message adds to an entry. */
    public int entryBytes() {
        return OVERHEAD_BYTES + message.topic().text().length() + (upload == null ? content.length : 0);
    }
}
