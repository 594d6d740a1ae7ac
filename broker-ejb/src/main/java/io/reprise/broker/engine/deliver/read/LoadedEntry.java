package io.reprise.broker.engine.deliver.read;

import io.reprise.broker.engine.log.BodyLocation;
import io.reprise.broker.engine.log.MessageSlot;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** A cached log entry (one commit's messages): their metadata, their content (body) if it was read, and a read count. Thread-safe. */
public final class LoadedEntry {
    private static final int SLOT_WEIGHT_BYTES = 200;

    private final List<MessageSlot> messages;
    private final byte @Nullable [] body;
    private final int bodyBytes;
    private final Map<BodyLocation, byte[]> uploaded;
    private final int uploadedBytes;
    private final AtomicLong reads = new AtomicLong();

    /** The messages must be in id order, and the body must not be changed afterwards. */
    public LoadedEntry(List<MessageSlot> messages, byte[] body) {
        this(messages, body, body.length);
    }

    LoadedEntry(List<MessageSlot> messages, byte @Nullable [] body, int bodyBytes) {
        this(messages, body, bodyBytes, Map.of());
    }

    /** @param uploaded the content of those messages that are stored in separate rows, as far as it is at hand */
    LoadedEntry(List<MessageSlot> messages, byte @Nullable [] body, int bodyBytes, Map<BodyLocation, byte[]> uploaded) {
        this.messages = messages;
        this.body = body;
        this.bodyBytes = bodyBytes;
        this.uploaded = uploaded;
        this.uploadedBytes = (int) sizeBytes(uploaded);
    }

    static long sizeBytes(Map<BodyLocation, byte[]> uploaded) {
        long bytes = 0;
        for (byte[] content : uploaded.values()) {
            bytes += content.length + SLOT_WEIGHT_BYTES;
        }
        return bytes;
    }

    byte @Nullable [] uploaded(BodyLocation location) {
        return uploaded.get(location);
    }

    List<MessageSlot> messages() {
        return messages;
    }

    byte @Nullable [] body() {
        return body;
    }

    /** Returns the length of the stored body, whether or not it was read. */
    int bodyBytes() {
        return bodyBytes;
    }

    void countReads(long count) {
        reads.addAndGet(count);
    }

    long reads() {
        return reads.get();
    }

    /** Estimates how much of the body has been used. */
    long usedBytes() {
        return reads() * (bodyBytes / Math.max(1, messages.size()));
    }

    /** Returns a message's metadata, or null if compaction has removed the message from the entry. */
    public @Nullable MessageSlot slot(long msgId) {
        int low = 0;
        int high = messages.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            long id = messages.get(middle).msgId();
            if (id == msgId) {
                return messages.get(middle);
            }
            if (id < msgId) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return null;
    }

    /** Estimates the entry's heap usage. */
    public int weightBytes() {
        return (body == null ? 0 : bodyBytes) + uploadedBytes + messages.size() * SLOT_WEIGHT_BYTES + SLOT_WEIGHT_BYTES;
    }
}
