package io.reprise.broker.engine.live;

import io.reprise.broker.engine.deliver.read.MessageReader;
import io.reprise.broker.engine.deliver.read.StoredContent;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.model.live.LiveMessage;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageCodec;
import io.reprise.broker.model.spi.ArrivedMessage;
import io.reprise.broker.model.spi.memory.MessageMemory;
import io.reprise.broker.model.spi.memory.SharedBytes;
import java.util.Arrays;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The content of a message for live subscribers (topic subscribers without a queue). All subscribers share it, and the first to
 * receive it decodes it.
 *
 * <p>Thread-safe. The monitor may be held during a database read, because any thread that waits for it needs the same bytes.
 */
final class Content {
    /** The estimated heap overhead per message. */
    private static final int OVERHEAD_BYTES = 400;

    private final SharedBytes charge;
    private final boolean guaranteed;
    private final SubjectPosition position;
    private final long receivedMillis;
    private final long expirationMillis;
    private final int sizeBytes;
    private volatile long msgId;
    private byte @Nullable [] encoded;
    private volatile @Nullable Message message;

    private Content(
            long msgId,
            boolean guaranteed,
            SubjectPosition position,
            long receivedMillis,
            long expirationMillis,
            int sizeBytes,
            int contentBytes,
            byte @Nullable [] encoded,
            @Nullable Message message) {
        this.msgId = msgId;
        this.guaranteed = guaranteed;
        this.position = position;
        this.receivedMillis = receivedMillis;
        this.expirationMillis = expirationMillis;
        this.sizeBytes = sizeBytes;
        this.encoded = encoded;
        this.message = message;
        this.charge = new SharedBytes((long) contentBytes + OVERHEAD_BYTES);
    }

    /** Returns the memory that counts against the budget while any subscriber holds this content. */
    SharedBytes charge() {
        return charge;
    }

    /** Creates the content of a committed message. {@code body} holds all messages of its commit, or is null if not in memory. */
    static Content committed(MessageSlot slot, byte @Nullable [] body) {
        int from = slot.body().offset();
        int to = from + slot.body().length();
        boolean inEntryBody = body != null && slot.body().upload() == null && to > from && to <= body.length;
        return stored(slot, inEntryBody ? Arrays.copyOfRange(body, from, to) : null);
    }

    /** Creates the content of a direct message, which is not stored yet. */
    static Content direct(Message message, SubjectPosition position, long receivedMillis, long expirationMillis) {
        return new Content(
                0,
                false,
                position,
                receivedMillis,
                expirationMillis,
                message.sizeBytes(),
                MessageMemory.bytes(message),
                null,
                message);
    }

    private static Content stored(MessageSlot slot, byte @Nullable [] encoded) {
        return new Content(
                slot.msgId(),
                !slot.direct(),
                slot.subject(),
                slot.spooledTimeMillis(),
                slot.senderExpirationMillis(),
                slot.sizeBytes(),
                slot.body().length(),
                encoded,
                null);
    }

    static @Nullable Content of(@Nullable StoredContent stored) {
        return stored == null ? null : stored(stored.slot(), stored.content());
    }

    static Content of(Selected.Snapshot snapshot, StoredSnapshot stored, byte[] encoded) {
        return new Content(
                stored.msgId(),
                !stored.direct(),
                stored.position(),
                snapshot.receivedMillis(),
                snapshot.expirationMillis(),
                encoded.length,
                encoded.length,
                encoded,
                null);
    }

    boolean isGuaranteed() {
        return guaranteed;
    }

    SubjectPosition position() {
        return position;
    }

    long receivedMillis() {
        return receivedMillis;
    }

    /** Returns the expiration time, or 0 if the message never expires. */
    long expirationMillis() {
        return expirationMillis;
    }

    /** Returns the size that counts against quotas. */
    int sizeBytes() {
        return sizeBytes;
    }

    /** Returns the id of the stored message, or 0 if it is not stored. */
    long msgId() {
        return msgId;
    }

    /** Records the id under which the message was stored. Called only by the {@link LiveLoop}. */
    void markStored(long id) {
        msgId = id;
    }

    /** Returns whether the message is available without a database read. */
    synchronized boolean isInMemory() {
        return encoded != null || message != null;
    }

    /** Returns the message, read from the log if necessary; null if it is gone. Throws if it is unreadable. */
    @Nullable
    Message message(MessageReader reader) {
        Message cached = message;
        return cached != null ? cached : readAndDecode(reader);
    }

    private synchronized @Nullable Message readAndDecode(MessageReader reader) {
        if (message != null) {
            return message;
        }
        byte[] bytes = encoded;
        if (bytes == null) {
            StoredContent stored = reader.read(msgId);
            if (stored == null) {
                return null;
            }
            bytes = stored.content();
        }
        message = MessageCodec.decode(bytes);
        encoded = null;
        return message;
    }

    LiveMessage toLiveMessage(Message decoded, SubjectPosition head) {
        // The time to live runs from the arrival, which is earlier than receivedMillis after a delay or an XA prepare.
        long arrivalMillis = expirationMillis == 0
                ? receivedMillis
                : Math.min(receivedMillis, expirationMillis - decoded.ttlMillis());
        return new LiveMessage(decoded, guaranteed, position, head, arrivalMillis);
    }

    /** Returns whether this is a direct message that deletes its topic's retained message. */
    boolean deletesSnapshot() {
        Message cached = message;
        return cached != null && cached.deletesSnapshot();
    }

    /** Returns whether this is a direct message that is in memory and meets the condition. */
    boolean isDirectAnd(Predicate<ArrivedMessage> condition) {
        Message cached = message;
        return !guaranteed && cached != null && condition.test(new ArrivedMessage(cached, receivedMillis));
    }
}
