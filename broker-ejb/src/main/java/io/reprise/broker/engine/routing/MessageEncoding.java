package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.EncodedMessage;
import io.reprise.broker.engine.log.UploadRef;
import io.reprise.broker.engine.store.VpnStore;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.message.Message;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A work unit's messages, prepared for a commit on the publisher's thread. They are encoded and measured, and stored in
 * separate rows (uploaded) first if their total size is large [LOG.md L3, L4].
 *
 * @param messages the encoded messages, in order
 * @param upload their upload; null if there is none
 */
record MessageEncoding(
        List<EncodedMessage> messages, @Nullable UploadRef upload) {
    /** Above this total size, the bodies are uploaded first as chunk rows [LOG.md L4]. */
    static final int UPLOAD_THRESHOLD_BYTES = 256 * 1024;

    /**
     * Encodes the messages.
     *
     * @throws BrokerException if a message is direct, or too large for any endpoint or for the database; nothing is
     *     then stored
     */
    static MessageEncoding of(List<Message> messages, VpnStore store) {
        List<EncodedMessage> encoded = new ArrayList<>(messages.size());
        long contentBytes = 0;
        for (Message message : messages) {
            check(message);
            requireDurable(message, store);
            EncodedMessage next = EncodedMessage.of(message);
            encoded.add(next);
            contentBytes += next.content().length;
        }
        MessageEncoding result = contentBytes > UPLOAD_THRESHOLD_BYTES
                ? uploaded(encoded, contentBytes, store)
                : new MessageEncoding(encoded, null);
        result.checkEntry(store);
        return result;
    }

    /**
     * Rejects a persistent message while the database's settings are unsafe. The store would reject it too, but along
     * with the rest of its commit [LOG.md L9].
     */
    private static void requireDurable(Message message, VpnStore store) {
        String unsafeSettings = store.status().unsafeSettings();
        if (!unsafeSettings.isEmpty() && message.deliveryMode() == DeliveryMode.PERSISTENT) {
            throw new BrokerException(ErrorCode.NOT_STORED, "not stored: " + unsafeSettings);
        }
    }

    private static void check(Message message) {
        if (message.deliveryMode() == DeliveryMode.DIRECT) {
            throw new BrokerException(
                    ErrorCode.NOT_SUPPORTED,
                    "message on '" + message.topic() + "' is DIRECT; allowed here: PERSISTENT and NON_PERSISTENT");
        }
        boolean inChunks = message.largeBody() != null;
        if (inChunks && !message.topic().isQueueTopic()) {
            throw new BrokerException(
                    ErrorCode.NOT_SUPPORTED,
                    "A body that was uploaded for a queue cannot be sent to '" + message.topic() + "'");
        }
        if (message.sizeBytes() - (inChunks ? message.bodyLength() : 0) > LargeBody.MAX_WHOLE_BYTES) {
            throw BrokerException.refused(
                    ErrorCode.MESSAGE_TOO_BIG,
                    "message on '" + message.topic() + "'",
                    message.sizeBytes() + " B",
                    "at most " + LargeBody.MAX_WHOLE_BYTES
                            + " B; only the body of a message for a queue may be larger");
        }
    }

    private static MessageEncoding uploaded(List<EncodedMessage> encoded, long contentBytes, VpnStore store) {
        if (contentBytes > Integer.MAX_VALUE / 2) {
            throw BrokerException.refused(
                    ErrorCode.MESSAGE_TOO_BIG,
                    "transaction of " + encoded.size() + " messages",
                    contentBytes + " B",
                    "at most " + Integer.MAX_VALUE / 2 + " B");
        }
        UploadRef upload = new UploadRef(store.epoch(), store.upload(joined(encoded, (int) contentBytes)));
        List<EncodedMessage> withUpload = new ArrayList<>(encoded.size());
        int offset = 0;
        for (EncodedMessage message : encoded) {
            withUpload.add(message.uploaded(upload, offset));
            offset += message.content().length;
        }
        return new MessageEncoding(withUpload, upload);
    }

    private static byte[] joined(List<EncodedMessage> encoded, int contentBytes) {
        if (encoded.size() == 1) {
            return encoded.get(0).content();
        }
        ByteBuffer all = ByteBuffer.allocate(contentBytes);
        encoded.forEach(message -> all.put(message.content()));
        return all.array();
    }

    private void checkEntry(VpnStore store) {
        long entryBytes = 0;
        for (EncodedMessage message : messages) {
            entryBytes += message.entryBytes();
        }
        if (entryBytes > store.maxRowBytes() / 2) {
            if (upload != null) {
                store.deleteUploads(List.of(upload));
            }
            throw BrokerException.refused(
                    ErrorCode.MESSAGE_TOO_BIG,
                    "transaction of " + messages.size() + " messages",
                    entryBytes + " B in the log's entry",
                    "at most " + store.maxRowBytes() / 2 + " B, half of the database's max_allowed_packet");
        }
    }
}
