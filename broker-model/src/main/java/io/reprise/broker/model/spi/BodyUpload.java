package io.reprise.broker.model.spi;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicName;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Writes the body of one message, whose length need not be known. A guaranteed message for a queue goes to the database
 * chunk by chunk. Any other is collected in memory, up to {@link LargeBody#MAX_WHOLE_BYTES}.
 *
 * <p>Writes block, and throw a {@code BrokerException} if they fail. Always close an upload; that discards it unless it
 * was finished. Used by one thread at a time.
 */
public final class BodyUpload extends OutputStream {
    private final VpnSpi vpn;
    private final Message headers;
    private final boolean chunked;
    private final Function<BodyStoreSpi, LargeBody.Id> begin;
    private final CRC32C checksum = new CRC32C();
    private ByteArrayOutputStream buffer = new ByteArrayOutputStream();
    private @Nullable Chunks chunks;
    private int length;

    private record Chunks(BodyStoreSpi store, LargeBody.Id id) {}

    /** @param headers the message without its body, but with the body's kind */
    public BodyUpload(VpnSpi vpn, Message headers) {
        this(vpn, headers, store -> store.begin(headers.topic()));
    }

    private BodyUpload(VpnSpi vpn, Message headers, Function<BodyStoreSpi, LargeBody.Id> begin) {
        this.vpn = vpn;
        this.begin = begin;
        this.headers = headers;
        this.chunked = mayBeChunked(headers);
    }

    private static boolean mayBeChunked(Message message) {
        return message.topic().isQueueTopic() && message.deliveryMode().isGuaranteed();
    }

    /** Returns the message with the rest of the stream as its body. Does not close the stream. */
    public static Message read(VpnSpi vpn, Message headers, InputStream body) throws IOException {
        return read(new BodyUpload(vpn, headers), body);
    }

    /** Like {@link #read}, for a dead letter of another broker. Its topic names its source, but the limit is that of the given queue. */
    public static Message readDeadLetter(VpnSpi vpn, TopicName queue, Message headers, InputStream body)
            throws IOException {
        return read(new BodyUpload(vpn, headers, store -> store.beginDeadLetter(queue)), body);
    }

    private static Message read(BodyUpload upload, InputStream body) throws IOException {
        try (upload) {
            body.transferTo(upload);
            return upload.finish();
        }
    }

    /**
     * Uploads the bodies that a unit cannot be submitted with: those too large for one piece, and those that belong to
     * a received message. Returns the unit itself if it has none.
     */
    public static WorkUnit complete(VpnSpi vpn, WorkUnit unit) {
        for (Message message : unit.publishes()) {
            if (needsUpload(message)) {
                return unit.withPublishes(uploadAll(vpn, unit.publishes()));
            }
        }
        return unit;
    }

    private static List<Message> uploadAll(VpnSpi vpn, List<Message> messages) {
        List<Message> completed = new ArrayList<>();
        try {
            for (Message message : messages) {
                completed.add(needsUpload(message) ? read(vpn, message, message.openBody()) : message);
            }
            return completed;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            if (completed.size() < messages.size()) {
                completed.forEach(Message::discardUpload);
            }
        }
    }

    private static boolean needsUpload(Message message) {
        LargeBody largeBody = message.largeBody();
        return largeBody != null
                ? largeBody.isReceived()
                : message.bodyLength() > LargeBody.CHUNK_BYTES
                        && message.sizeBytes() > LargeBody.MAX_WHOLE_BYTES
                        && mayBeChunked(message);
    }

    /** Returns the bytes that the upload holds in memory, for the writer's memory account. */
    public int bufferedBytes() {
        return buffer.size();
    }

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes) {
        write(bytes, 0, bytes.length);
    }

    @Override
    public void write(byte[] bytes, int offset, int count) {
        requireRoom(count);
        checksum.update(bytes, offset, count);
        length += count;
        for (int written = 0; written < count; ) {
            if (chunked && buffer.size() == LargeBody.CHUNK_BYTES) {
                storeChunk();
            }
            int part = chunked ? Math.min(count - written, LargeBody.CHUNK_BYTES - buffer.size()) : count;
            buffer.write(bytes, offset + written, part);
            written += part;
        }
    }

    private void requireRoom(int count) {
        int maxBytes = chunked ? LargeBody.MAX_BYTES : LargeBody.MAX_WHOLE_BYTES;
        if (count > maxBytes - length) {
            throw BrokerException.refused(
                    ErrorCode.MESSAGE_TOO_BIG,
                    "message on '" + headers.topic() + "'",
                    "at least " + ((long) length + count) + " B",
                    "at most " + maxBytes + " B"
                            + (chunked ? "" : "; send a larger message to a queue, and not direct"));
        }
    }

    private void storeChunk() {
        Chunks target = chunks;
        if (target == null) {
            BodyStoreSpi store = vpn.bodies();
            target = new Chunks(store, begin.apply(store));
            chunks = target;
        }
        target.store().append(target.id(), buffer.toByteArray());
        buffer.reset();
    }

    /**
     * Returns the message with its body, which is an ordinary one if it fits in a chunk. Publish it once, in the same VPN,
     * or call {@link Message#discardUpload}. The broker frees the body of a rejected message itself.
     */
    public Message finish() {
        Chunks stored = chunks;
        if (stored == null) {
            return headers.withBody(buffer.toByteArray());
        }
        storeChunk();
        chunks = null;
        return headers.withBody(LargeBody.uploaded(stored.id(), length, (int) checksum.getValue(), stored.store()));
    }

    /** Does not block. */
    @Override
    public void close() {
        Chunks unfinished = chunks;
        chunks = null;
        buffer = new ByteArrayOutputStream(0);
        if (unfinished != null) {
            unfinished.store().discard(unfinished.id());
        }
    }
}
