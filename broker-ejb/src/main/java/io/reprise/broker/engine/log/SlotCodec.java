package io.reprise.broker.engine.log;

import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes the per-message metadata ({@link MessageSlot}) of a commit. Stateless. */
final class SlotCodec {
    private static final int PERSISTENT = 1;
    private static final int LOGGED = 1 << 1;
    private static final int UPLOADED = 1 << 2;
    private static final int NOT_ELIGIBLE = 1 << 3;
    private static final int ALIAS = 1 << 4;
    private static final int DELIVERY_TIME = 1 << 5;
    private static final int EPOCH = 1 << 6;
    private static final int DIRECT = 1 << 7;
    private static final int KNOWN_FLAGS =
            PERSISTENT | LOGGED | UPLOADED | NOT_ELIGIBLE | ALIAS | DELIVERY_TIME | EPOCH | DIRECT;

    /** Added to the priority if the location of a large body follows that of the content. */
    private static final int CHUNKS = 1 << 6;

    /** The kinds of {@link Alias}, which links a moved message to its original. */
    private static final int RETRIED = 0;

    private static final int DEAD = 1;
    private static final int COPY = 2;
    private static final int DEAD_WITH_FAILURE = 3;

    /** Added to the kind if the ids of earlier endpoints follow. */
    private static final int HAS_EARLIER_SOURCES = 1 << 2;

    /** Added to the kind if the failure has a stack trace, causes or a webhook's answer. */
    private static final int HAS_FAILURE_DETAILS = 1 << 3;

    /** Added to the kind if the message was dead-lettered while a recovery was redoing it. */
    private static final int HAS_RECOVERY = 1 << 4;

    /** Added to the kind if the message was first dead-lettered from a topic endpoint. */
    private static final int ON_TOPIC_ENDPOINT = 1 << 5;

    /** Added to the priority if keys follow, because the byte of flags is full. */
    private static final int HAS_KEYS = 1 << 7;

    private SlotCodec() {}

    static void writeAll(WireWriter out, List<MessageSlot> slots) {
        out.writeVarInt(slots.size());
        long previousId = 0;
        long previousTime = 0;
        for (MessageSlot slot : slots) {
            out.writeVarLong(slot.msgId() - previousId).writeSigned(slot.spooledTimeMillis() - previousTime);
            previousId = slot.msgId();
            previousTime = slot.spooledTimeMillis();
            write(out, slot);
        }
    }

    static List<MessageSlot> readAll(WireReader in) {
        int count = in.readCount();
        List<MessageSlot> slots = new ArrayList<>(count);
        long msgId = 0;
        long timeMillis = 0;
        for (int i = 0; i < count; i++) {
            msgId += in.readVarLong();
            timeMillis += in.readSigned();
            slots.add(read(in, msgId, timeMillis));
        }
        return slots;
    }

    private static void write(WireWriter out, MessageSlot slot) {
        UploadRef upload = slot.body().upload();
        Alias alias = slot.alias();
        out.writeByte((slot.persistent() ? PERSISTENT : 0)
                | (slot.logged() ? LOGGED : 0)
                | (upload != null ? UPLOADED : 0)
                | (slot.dmqEligible() ? 0 : NOT_ELIGIBLE)
                | (alias != null ? ALIAS : 0)
                | (slot.deliveryTimeMillis() != 0 ? DELIVERY_TIME : 0)
                | (slot.subject().epoch() != 0 ? EPOCH : 0)
                | (slot.direct() ? DIRECT : 0));
        out.writeString(slot.topic())
                .writeVarInt(slot.sizeBytes())
                .writeByte(slot.priority()
                        | (slot.keys().isEmpty() ? 0 : HAS_KEYS)
                        | (slot.body().chunks() != null ? CHUNKS : 0));
        writeTime(out, slot.senderExpirationMillis(), slot.spooledTimeMillis());
        out.writeVarLong(slot.subject().seq());
        if (slot.subject().epoch() != 0) {
            out.writeSigned(slot.msgId() - slot.subject().epoch());
        }
        out.writeVarInt(slot.placements().size());
        for (Placement placement : slot.placements()) {
            out.writeVarLong(placement.endpointId()).writeVarInt(placement.lane());
            writeTime(out, placement.expirationMillis(), slot.spooledTimeMillis());
        }
        writeBody(out, slot.body(), upload);
        if (slot.deliveryTimeMillis() != 0) {
            writeTime(out, slot.deliveryTimeMillis(), slot.spooledTimeMillis());
        }
        if (alias != null) {
            write(out, alias);
        }
        if (!slot.keys().isEmpty()) {
            KeyCodec.write(out, slot.keys());
        }
    }

    private static MessageSlot read(WireReader in, long msgId, long spooledTimeMillis) {
        int flags = in.readByte();
        if ((flags & ~KNOWN_FLAGS) != 0) {
            throw new MalformedWireException("message flags " + flags + " are unknown: written by a newer broker");
        }
        String topic = in.readString();
        int sizeBytes = in.readVarInt();
        int priority = in.readByte();
        long senderExpirationMillis = readTime(in, spooledTimeMillis);
        long subjectSeq = in.readVarLong();
        SubjectPosition subject = subject((flags & EPOCH) != 0 ? msgId - in.readSigned() : 0, subjectSeq);
        int count = in.readCount();
        List<Placement> placements = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            placements.add(new Placement(in.readVarLong(), in.readVarInt(), readTime(in, spooledTimeMillis)));
        }
        return new MessageSlot(
                msgId,
                topic,
                sizeBytes,
                priority & ~(HAS_KEYS | CHUNKS),
                (flags & PERSISTENT) != 0,
                (flags & LOGGED) != 0,
                spooledTimeMillis,
                senderExpirationMillis,
                subject,
                placements,
                readBody(in, (flags & UPLOADED) != 0).withChunks((priority & CHUNKS) != 0 ? readChunks(in) : null),
                (flags & NOT_ELIGIBLE) == 0,
                (flags & DELIVERY_TIME) != 0 ? readTime(in, spooledTimeMillis) : 0,
                (flags & DIRECT) != 0,
                (flags & ALIAS) != 0 ? readAlias(in) : null,
                (priority & HAS_KEYS) != 0 ? KeyCodec.readKeys(in) : MessageKeys.NONE);
    }

    private static SubjectPosition subject(long epoch, long seq) {
        if (epoch < 0 || seq < 0) {
            throw new MalformedWireException("epoch " + epoch + ", seq " + seq);
        }
        return epoch == 0 && seq == 0 ? SubjectPosition.NONE : new SubjectPosition(epoch, seq);
    }

    private static void write(WireWriter out, Alias alias) {
        DeadLetterEvent firstDeath = alias.firstDeath();
        DeliveryFailure failure = alias.dead() ? alias.failure() : null;
        int deadKind = failure == null ? DEAD : DEAD_WITH_FAILURE;
        int kind = firstDeath == null ? COPY : alias.dead() ? deadKind : RETRIED;
        boolean hasRecovery = firstDeath != null && firstDeath.recoveryCommitNo() != 0;
        List<Long> earlierSourceIds = alias.earlierSourceIds();
        out.writeVarLong(alias.rootMsgId())
                .writeByte(kind
                        | (earlierSourceIds.isEmpty() ? 0 : HAS_EARLIER_SOURCES)
                        | (hasRecovery ? HAS_RECOVERY : 0)
                        | (firstDeath != null && firstDeath.onTopicEndpoint() ? ON_TOPIC_ENDPOINT : 0)
                        | (kind == DEAD_WITH_FAILURE && failure != null && FailureCodec.hasDetails(failure)
                                ? HAS_FAILURE_DETAILS
                                : 0));
        if (!earlierSourceIds.isEmpty()) {
            out.writeVarInt(earlierSourceIds.size());
            earlierSourceIds.forEach(out::writeVarLong);
        }
        out.writeVarLong(alias.sourceId()).writeString(alias.sourceName());
        if (firstDeath == null) {
            return;
        }
        out.writeByte(firstDeath.reason().ordinal()).writeString(firstDeath.endpointName());
        out.writeVarLong(firstDeath.timeMillis()).writeVarInt(firstDeath.deliveries());
        if (hasRecovery) {
            writeRecovery(out, firstDeath);
        }
        if (failure != null) {
            FailureCodec.write(out, failure);
        }
    }

    private static void writeRecovery(WireWriter out, DeadLetterEvent death) {
        out.writeVarLong(death.recoveryCommitNo());
    }

    private static Alias readAlias(WireReader in) {
        long rootMsgId = in.readVarLong();
        int flags = in.readByte();
        int kind = flags & ~(HAS_EARLIER_SOURCES | HAS_FAILURE_DETAILS | HAS_RECOVERY | ON_TOPIC_ENDPOINT);
        List<Long> earlierSourceIds = new ArrayList<>(0);
        for (int left = (flags & HAS_EARLIER_SOURCES) == 0 ? 0 : in.readCount(); left > 0; left--) {
            earlierSourceIds.add(in.readVarLong());
        }
        long sourceId = in.readVarLong();
        String sourceName = in.readString();
        if (kind == COPY) {
            return new Alias(rootMsgId, false, sourceId, sourceName, null);
        }
        DeathReason reason = EntryCodec.readEnum(in, DeathReason.values(), "death reason");
        DeadLetterEvent firstDeath = new DeadLetterEvent(
                reason,
                in.readString(),
                in.readVarLong(),
                in.readVarInt(),
                (flags & HAS_RECOVERY) == 0 ? 0 : in.readVarLong(),
                (flags & ON_TOPIC_ENDPOINT) != 0);
        DeliveryFailure failure =
                kind == DEAD_WITH_FAILURE ? FailureCodec.read(in, (flags & HAS_FAILURE_DETAILS) != 0) : null;
        return new Alias(
                rootMsgId,
                kind == DEAD || failure != null,
                sourceId,
                sourceName,
                firstDeath,
                failure,
                List.copyOf(earlierSourceIds));
    }

    private static void writeBody(WireWriter out, BodyLocation body, @Nullable UploadRef upload) {
        if (upload != null) {
            out.writeVarLong(upload.epoch()).writeVarLong(upload.upload());
        }
        out.writeVarInt(body.offset()).writeVarInt(body.length()).writeInt(body.crc32c());
        BodyLocation.Chunks chunks = body.chunks();
        if (chunks != null) {
            out.writeVarLong(chunks.upload().epoch())
                    .writeVarLong(chunks.upload().upload())
                    .writeVarInt(chunks.length());
        }
    }

    private static BodyLocation.Chunks readChunks(WireReader in) {
        return new BodyLocation.Chunks(new UploadRef(in.readVarLong(), in.readVarLong()), in.readVarInt());
    }

    private static BodyLocation readBody(WireReader in, boolean uploaded) {
        UploadRef upload = uploaded ? new UploadRef(in.readVarLong(), in.readVarLong()) : null;
        return new BodyLocation(upload, in.readVarInt(), in.readVarInt(), in.readInt());
    }

    /** Writes 0 for never, and otherwise the zigzag-encoded difference from the base plus one. */
    private static void writeTime(WireWriter out, long instantMillis, long baseMillis) {
        if (instantMillis == 0) {
            out.writeVarLong(0);
            return;
        }
        long distance = instantMillis - baseMillis;
        out.writeVarLong(((distance << 1) ^ (distance >> 63)) + 1);
    }

    private static long readTime(WireReader in, long baseMillis) {
        long raw = in.readVarLong();
        if (raw == 0) {
            return 0;
        }
        long zigzag = raw - 1;
        return baseMillis + ((zigzag >>> 1) ^ -(zigzag & 1));
    }
}
