package io.reprise.broker.engine.erasure;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.read.StoredContent;
import io.reprise.broker.engine.log.BodyLocation;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.UploadRef;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageCodec;
import io.reprise.broker.model.store.LogEntry;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads headers and properties in log order. It avoids the caches, which a search would take from the consumers. Not thread-safe. */
final class ContentScanner {
    private final VpnCore core;
    private @Nullable UploadRef upload;
    /** The part of {@link #upload} that was read last: at most a chunk, or one message. */
    private byte[] window = {};

    private int windowOffset;

    ContentScanner(VpnCore core) {
        this.core = core;
    }

    /** Returns null if the message has left the log, and throws if it is damaged. The entry may lack its body. */
    @Nullable
    Message read(MessageSlot slot, LogEntry entry) {
        BodyLocation location = slot.body();
        UploadRef source = location.upload();
        Message message =
                source == null ? verified(entry.body(), location.offset(), location) : readUploaded(source, location);
        if (message != null) {
            return message;
        }
        // The reader follows a body that compaction has moved since the entry was read.
        StoredContent stored = core.reader().readSingle(slot.msgId());
        return stored == null ? null : MessageCodec.decode(stored.content());
    }

    private @Nullable Message readUploaded(UploadRef source, BodyLocation location) {
        int offset = location.offset();
        if (!source.equals(upload)
                || offset < windowOffset
                || offset + location.length() > windowOffset + window.length) {
            int length = Math.max(location.length(), LargeBody.CHUNK_BYTES - offset % LargeBody.CHUNK_BYTES);
            window = Objects.requireNonNullElse(core.store().readUpload(source, offset, length), new byte[0]);
            windowOffset = offset;
            upload = source;
        }
        return verified(window, offset - windowOffset, location);
    }

    private static @Nullable Message verified(byte @Nullable [] bytes, int offset, BodyLocation location) {
        int end = offset + location.length();
        return bytes != null
                        && end <= bytes.length
                        && EntryCodec.crc32c(bytes, offset, location.length()) == location.crc32c()
                ? MessageCodec.decodeWithoutBody(bytes, offset, location.length())
                : null;
    }
}
