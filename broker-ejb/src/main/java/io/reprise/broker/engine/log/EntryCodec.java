package io.reprise.broker.engine.log;

import io.reprise.broker.engine.log.Effect.AttemptsCounted;
import io.reprise.broker.engine.log.Effect.BranchDecided;
import io.reprise.broker.engine.log.Effect.BranchForgotten;
import io.reprise.broker.engine.log.Effect.BranchPrepared;
import io.reprise.broker.engine.log.Effect.BranchResolved;
import io.reprise.broker.engine.log.Effect.BytesCorrected;
import io.reprise.broker.engine.log.Effect.Delayed;
import io.reprise.broker.engine.log.Effect.EndpointCreated;
import io.reprise.broker.engine.log.Effect.EndpointDeleted;
import io.reprise.broker.engine.log.Effect.EpochOpened;
import io.reprise.broker.engine.log.Effect.Horizon;
import io.reprise.broker.engine.log.Effect.PreparedWork;
import io.reprise.broker.engine.log.Effect.Presented;
import io.reprise.broker.engine.log.Effect.PublisherAccepted;
import io.reprise.broker.engine.log.Effect.Quiesced;
import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.engine.log.Effect.Removed;
import io.reprise.broker.engine.log.Effect.ReplayEnded;
import io.reprise.broker.engine.log.Effect.ReplayFed;
import io.reprise.broker.engine.log.Effect.ReplayJoined;
import io.reprise.broker.engine.log.Effect.ReplaySkipped;
import io.reprise.broker.engine.log.Effect.ReplayStarted;
import io.reprise.broker.engine.log.Effect.Trimmed;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.session.SessionChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.zip.CRC32C;

/**
 * Encodes and decodes the metadata column (head) of a log entry, the database row of one commit. It holds a format
 * version, the content, and a CRC-32C in the last four bytes [LOG.md L11, L12]. An unknown effect tag comes from a
 * newer broker and is rejected, because skipping it would produce a wrong state. Stateless.
 */
public final class EntryCodec {
    private static final int VERSION = 1;
    private static final int CHECKSUM_BYTES = 4;

    private static final int EPOCH_OPENED = 1;
    private static final int REMOVED = 2;
    private static final int COUNTED = 3;
    private static final int PUBLISHER_ACCEPTED = 4;
    private static final int BRANCH_PREPARED = 5;
    private static final int BRANCH_DECIDED = 6;
    private static final int ENDPOINT_CREATED = 7;
    private static final int ENDPOINT_DELETED = 8;
    private static final int SESSION_CHANGED = 30;
    private static final int PRESENTED = 9;
    private static final int HORIZON = 10;
    private static final int TRIMMED = 13;
    private static final int TRIMMED_WITH_TIME = 47;
    // Tags 11 and 16 are unused. They were reserved for retained messages [LOG.md L27].
    private static final int REPLAY_STARTED = 12;
    private static final int REPLAY_ENDED = 14;
    private static final int REPLAY_FED = 15;
    private static final int COUNTED_AND_DELAYED = 17;
    private static final int DELAYED = 18;
    private static final int QUIESCED = 19;
    private static final int DOUBTED = 40;
    private static final int REPLAY_JOINED = 20;
    private static final int BRANCH_RESOLVED = 21;
    private static final int BRANCH_FORGOTTEN = 22;
    private static final int BYTES_CORRECTED = 23;
    private static final int REPLAY_SKIPPED = 24;
    private static final int SCOPED_REPLAY_STARTED = 25;
    private static final int ACKS_RECORDED = 26;
    private static final int CONSUMED = 27;
    private static final int REDO_ADVANCED = 28;
    private static final int REPLAY_UNCONSUMED = 39;
    private static final int REPLAY_DISCARDED = 44;
    private static final int PUBLISHER_FORGOTTEN = 50;
    private static final int GROUPED = 60;
    private static final int REPLACEABLE = 61;
    private static final int WITHDRAWN = 62;
    private static final int DUPLICATE_IDS_FORGOTTEN = 63;
    private static final int ERASED = 64;
    private static final int HISTORY_NOTES = 70;

    /** Precedes the work of a prepared batch. It cannot be a count of acknowledgements, with which other work begins. */
    private static final int BATCH_MARKER = Integer.MAX_VALUE;

    /** Likewise precedes the {@link PreparedWork#consumed} of work that has any, which come first. */
    private static final int CONSUMED_MARKER = BATCH_MARKER - 1;

    private EntryCodec() {}

    /** Returns the head of the entry that a takeover writes [LOG.md L7]. Its totals are 0, which leaves the VPN's totals unchanged. */
    public static byte[] openingHead(long epoch) {
        return encode(new EntryHead(0, 0, 0, 0, List.of(), List.of(new EpochOpened(epoch))));
    }

    /** Returns the head of an empty entry, which only occupies a commit number [LOG.md L2]. */
    public static byte[] emptyHead() {
        return encode(new EntryHead(0, 0, 0, 0, List.of(), List.of()));
    }

    public static byte[] encode(EntryHead head) {
        WireWriter out = new WireWriter(128 + head.messages().size() * 64);
        out.writeByte(VERSION);
        out.writeVarLong(head.lastMsgId()).writeVarLong(head.lastTimeMillis());
        out.writeVarLong(head.loggedCount()).writeVarLong(head.loggedBytes());
        SlotCodec.writeAll(out, head.messages());
        out.writeVarInt(head.effects().size());
        head.effects().forEach(effect -> write(out, effect));
        byte[] content = out.toByteArray();
        return out.writeInt(crc32c(content, 0, content.length)).toByteArray();
    }

    /** Decodes a head; throws {@link MalformedWireException} if it is corrupt or in a newer format. */
    public static EntryHead decode(byte[] encoded) {
        int length = encoded.length - CHECKSUM_BYTES;
        if (!isIntact(encoded)) {
            throw new MalformedWireException("entry head of " + encoded.length + " bytes: checksum does not match");
        }
        WireReader in = new WireReader(encoded, 0, length);
        int version = in.readByte();
        if (version != VERSION) {
            throw new MalformedWireException("entry head of format " + version + ", known: " + VERSION);
        }
        long lastMsgId = in.readVarLong();
        long lastTimeMillis = in.readVarLong();
        long loggedCount = in.readVarLong();
        long loggedBytes = in.readVarLong();
        List<MessageSlot> messages = SlotCodec.readAll(in);
        List<Effect> effects = readList(in, EntryCodec::readEffect);
        in.requireEnd();
        return new EntryHead(lastMsgId, lastTimeMillis, loggedCount, loggedBytes, messages, effects);
    }

    /** Returns whether a head matches its checksum. An intact head may still be of a newer format. */
    public static boolean isIntact(byte[] encoded) {
        int length = encoded.length - CHECKSUM_BYTES;
        return length > 0 && new WireReader(encoded, length, CHECKSUM_BYTES).readInt() == crc32c(encoded, 0, length);
    }

    public static int crc32c(byte[] bytes, int offset, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, offset, length);
        return (int) crc.getValue();
    }

    /** Encodes a prepared XA branch's work for its checkpoint row. */
    public static byte[] encodeWork(PreparedWork work) {
        WireWriter out = new WireWriter(256);
        writeWork(out, work);
        return out.toByteArray();
    }

    /** Decodes the output of {@link #encodeWork}, or throws {@link MalformedWireException}. */
    public static PreparedWork decodeWork(byte[] encoded) {
        WireReader in = new WireReader(encoded);
        PreparedWork work = readWork(in);
        in.requireEnd();
        return work;
    }

    private static void write(WireWriter out, Effect effect) {
        if (effect instanceof Removed removed) {
            out.writeByte(REMOVED).writeVarLong(removed.endpointId()).writeVarInt(removed.generation());
            out.writeByte(removed.reason().ordinal()).writeVarLong(removed.sizeBytes());
            writeIds(out, removed.msgIds());
        } else if (effect instanceof AttemptsCounted counted) {
            writeCounted(out, counted);
        } else if (effect instanceof Presented presented) {
            out.writeByte(PRESENTED).writeVarLong(presented.endpointId()).writeVarInt(presented.generation());
            out.writeVarLong(presented.msgId()).writeVarInt(presented.attempt());
        } else if (effect instanceof Horizon horizon) {
            out.writeByte(HORIZON).writeVarLong(horizon.endpointId()).writeByte(horizon.priority());
            out.writeVarLong(horizon.msgId());
        } else if (effect instanceof Delayed delayed) {
            out.writeByte(DELAYED).writeVarLong(delayed.endpointId()).writeVarInt(delayed.generation());
            out.writeVarLong(delayed.msgId()).writeVarLong(delayed.untilMillis());
        } else if (effect instanceof Effect.Doubted doubted) {
            out.writeByte(DOUBTED).writeVarLong(doubted.endpointId()).writeVarInt(doubted.generation());
            out.writeVarLong(doubted.msgId()).writeVarInt(doubted.strikes());
        } else if (effect instanceof Quiesced) {
            out.writeByte(QUIESCED);
        } else if (effect instanceof PublisherAccepted accepted) {
            writePublisher(out.writeByte(PUBLISHER_ACCEPTED), accepted);
        } else if (effect instanceof Effect.PublisherForgotten forgotten) {
            out.writeByte(PUBLISHER_FORGOTTEN).writeString(forgotten.publisherId());
        } else if (effect instanceof BranchPrepared prepared) {
            writeBranch(out.writeByte(BRANCH_PREPARED), prepared.branch());
            writeWork(out, prepared.work());
        } else if (effect instanceof BranchDecided decided) {
            writeBranch(out.writeByte(BRANCH_DECIDED), decided.branch()).writeByte(decided.committed() ? 1 : 0);
        } else if (effect instanceof BranchResolved resolved) {
            out.writeByte(BRANCH_RESOLVED).writeBytes(HeuristicCodec.encode(resolved.outcome()));
        } else if (effect instanceof BranchForgotten forgotten) {
            writeBranch(out.writeByte(BRANCH_FORGOTTEN), forgotten.branch());
        } else if (effect instanceof BytesCorrected corrected) {
            out.writeByte(BYTES_CORRECTED).writeVarLong(corrected.endpointId()).writeVarInt(corrected.generation());
            out.writeSigned(corrected.addedBytes());
        } else if (effect instanceof EndpointCreated created) {
            out.writeByte(ENDPOINT_CREATED).writeVarLong(created.endpointId());
        } else if (effect instanceof Effect.SessionChanged changed) {
            writeSessionChange(out.writeByte(SESSION_CHANGED), changed.change());
        } else if (effect instanceof EndpointDeleted deleted) {
            out.writeByte(ENDPOINT_DELETED).writeVarLong(deleted.endpointId());
        } else if (effect instanceof Trimmed trimmed) {
            out.writeByte(trimmed.throughMillis() == 0 ? TRIMMED : TRIMMED_WITH_TIME)
                    .writeVarLong(trimmed.throughMsgId());
            out.writeVarLong(trimmed.trimmedCount()).writeVarLong(trimmed.trimmedBytes());
            if (trimmed.throughMillis() != 0) {
                out.writeVarLong(trimmed.throughMillis());
            }
        } else if (effect instanceof ReplayStarted started) {
            ReplayCodec.write(
                    out.writeByte(ReplayCodec.isScoped(started) ? SCOPED_REPLAY_STARTED : REPLAY_STARTED), started);
        } else if (effect instanceof ReplayFed fed) {
            ReplayCodec.write(out.writeByte(REPLAY_FED), fed);
        } else if (effect instanceof ReplaySkipped skipped) {
            ReplayCodec.write(out.writeByte(REPLAY_SKIPPED), skipped);
        } else if (effect instanceof Effect.ReplayUnconsumed unconsumed) {
            ReplayCodec.write(out, REPLAY_UNCONSUMED, unconsumed);
        } else if (effect instanceof Effect.ReplayDiscarded discarded) {
            ReplayCodec.write(out.writeByte(REPLAY_DISCARDED), discarded);
        } else if (effect instanceof ReplayJoined joined) {
            ReplayCodec.write(out.writeByte(REPLAY_JOINED), joined);
        } else if (effect instanceof ReplayEnded ended) {
            ReplayCodec.write(out.writeByte(REPLAY_ENDED), ended);
        } else if (effect instanceof Effect.Grouped grouped) {
            KeyCodec.write(out.writeByte(GROUPED), grouped);
        } else if (effect instanceof Effect.Replaceable replaceable) {
            KeyCodec.write(out.writeByte(REPLACEABLE), replaceable);
        } else if (effect instanceof Effect.Withdrawn withdrawn) {
            out.writeByte(WITHDRAWN).writeVarLong(withdrawn.msgId());
        } else if (effect instanceof Effect.DuplicateIdsForgotten forgotten) {
            out.writeByte(DUPLICATE_IDS_FORGOTTEN).writeVarLong(forgotten.throughMsgId());
        } else if (effect instanceof Effect.HistoryNotes notes) {
            HistoryNoteCodec.write(out.writeByte(HISTORY_NOTES), notes);
        } else if (effect instanceof Effect.AcksRecorded recorded) {
            writeRecorded(out, recorded);
        } else if (effect instanceof Effect.Consumed consumed) {
            writeConsumed(out, consumed);
        } else if (effect instanceof Effect.RedoAdvanced advanced) {
            ReplayCodec.writeAdvanced(out, REDO_ADVANCED, advanced);
        } else if (effect instanceof Effect.Erased erased) {
            writeErased(out, erased);
        } else if (effect instanceof EpochOpened opened) {
            out.writeByte(EPOCH_OPENED).writeVarLong(opened.epoch());
        } else {
            throw new AssertionError(effect);
        }
    }

    private static Effect readEffect(WireReader in) {
        int tag = in.readByte();
        return switch (tag) {
            case EPOCH_OPENED -> new EpochOpened(in.readVarLong());
            case REMOVED -> readRemoved(in);
            case COUNTED -> new AttemptsCounted(in.readVarLong(), in.readVarInt(), in.readVarLong(), in.readVarInt());
            case COUNTED_AND_DELAYED ->
                new AttemptsCounted(
                        in.readVarLong(), in.readVarInt(), in.readVarLong(), in.readVarInt(), in.readVarLong());
            case PRESENTED -> new Presented(in.readVarLong(), in.readVarInt(), in.readVarLong(), in.readVarInt());
            case HORIZON -> readHorizon(in);
            case DELAYED -> new Delayed(in.readVarLong(), in.readVarInt(), in.readVarLong(), in.readVarLong());
            case DOUBTED -> new Effect.Doubted(in.readVarLong(), in.readVarInt(), in.readVarLong(), in.readVarInt());
            case QUIESCED -> new Quiesced();
            case PUBLISHER_ACCEPTED -> readPublisher(in);
            case PUBLISHER_FORGOTTEN -> new Effect.PublisherForgotten(in.readString());
            case BRANCH_PREPARED -> new BranchPrepared(readBranch(in), readWork(in));
            case BRANCH_DECIDED -> new BranchDecided(readBranch(in), readBoolean(in));
            case BRANCH_RESOLVED -> new BranchResolved(HeuristicCodec.decode(in.readBytes()));
            case BRANCH_FORGOTTEN -> new BranchForgotten(readBranch(in));
            case BYTES_CORRECTED -> new BytesCorrected(in.readVarLong(), in.readVarInt(), in.readSigned());
            case ENDPOINT_CREATED -> new EndpointCreated(in.readVarLong());
            case SESSION_CHANGED -> new Effect.SessionChanged(readSessionChange(in));
            case ENDPOINT_DELETED -> new EndpointDeleted(in.readVarLong());
            case TRIMMED -> new Trimmed(in.readVarLong(), in.readVarLong(), in.readVarLong());
            case TRIMMED_WITH_TIME ->
                new Trimmed(in.readVarLong(), in.readVarLong(), in.readVarLong(), in.readVarLong());
            case REPLAY_STARTED -> ReplayCodec.readStarted(in, false);
            case SCOPED_REPLAY_STARTED -> ReplayCodec.readStarted(in, true);
            case REPLAY_FED -> ReplayCodec.readFed(in);
            case REPLAY_SKIPPED -> ReplayCodec.readSkipped(in);
            case REPLAY_UNCONSUMED -> ReplayCodec.readUnconsumed(in);
            case REPLAY_DISCARDED -> ReplayCodec.readDiscarded(in);
            case REPLAY_JOINED -> ReplayCodec.readJoined(in);
            case REPLAY_ENDED -> ReplayCodec.readEnded(in);
            case ACKS_RECORDED -> readRecorded(in);
            case CONSUMED -> new Effect.Consumed(in.readVarLong(), new ConsumptionCodec().readAll(in));
            case REDO_ADVANCED -> new Effect.RedoAdvanced(in.readVarLong(), in.readVarInt(), in.readVarLong());
            case GROUPED -> KeyCodec.readGrouped(in);
            case REPLACEABLE -> KeyCodec.readReplaceable(in);
            case WITHDRAWN -> new Effect.Withdrawn(in.readVarLong());
            case ERASED -> new Effect.Erased(readIds(in), readIds(in));
            case HISTORY_NOTES -> HistoryNoteCodec.read(in);
            case DUPLICATE_IDS_FORGOTTEN -> new Effect.DuplicateIdsForgotten(in.readVarLong());
            default -> throw new MalformedWireException("effect " + tag + " is unknown: written by a newer broker");
        };
    }

    private static void writeRecorded(WireWriter out, Effect.AcksRecorded recorded) {
        out.writeByte(ACKS_RECORDED)
                .writeVarLong(recorded.beginMillis())
                .writeVarInt(recorded.rootMsgIds().size());
        recorded.rootMsgIds().forEach((msgId, root) -> out.writeVarLong(msgId).writeVarLong(root));
    }

    private static void writeConsumed(WireWriter out, Effect.Consumed consumed) {
        out.writeByte(CONSUMED).writeVarLong(consumed.beginMillis());
        new ConsumptionCodec().writeAll(out, consumed.acknowledgements());
    }

    private static void writeConsumed(WireWriter out, PreparedWork work) {
        new ConsumptionCodec().writeAll(out.writeVarInt(CONSUMED_MARKER), work.consumed());
    }

    private static Effect readRecorded(WireReader in) {
        long beginMillis = in.readVarLong();
        Map<Long, Long> roots = new TreeMap<>();
        for (int left = in.readCount(); left > 0; left--) {
            roots.put(in.readVarLong(), in.readVarLong());
        }
        return new Effect.AcksRecorded(beginMillis, roots);
    }

    private static void writeErased(WireWriter out, Effect.Erased erased) {
        writeIds(out.writeByte(ERASED), erased.msgIds());
        writeIds(out, erased.loggedMsgIds());
    }

    private static void writeCounted(WireWriter out, AttemptsCounted counted) {
        boolean delayed = counted.delayedUntilMillis() != 0;
        out.writeByte(delayed ? COUNTED_AND_DELAYED : COUNTED);
        out.writeVarLong(counted.endpointId()).writeVarInt(counted.generation());
        out.writeVarLong(counted.msgId()).writeVarInt(counted.attempts());
        if (delayed) {
            out.writeVarLong(counted.delayedUntilMillis());
        }
    }

    private static void writeSessionChange(WireWriter out, SessionChange change) {
        byte[] value = change.value();
        out.writeString(change.sessionId()).writeString(change.key()).writeByte(value == null ? 0 : 1);
        if (value != null) {
            out.writeBytes(value);
        }
    }

    private static SessionChange readSessionChange(WireReader in) {
        try {
            String sessionId = in.readString();
            String key = in.readString();
            return readBoolean(in)
                    ? new SessionChange(sessionId, key, in.readBytes())
                    : SessionChange.remove(sessionId, key);
        } catch (IllegalArgumentException e) {
            throw new MalformedWireException("damaged session record: " + e.getMessage(), e);
        }
    }

    private static Horizon readHorizon(WireReader in) {
        long endpointId = in.readVarLong();
        int priority = in.readByte();
        if (priority >= Lanes.PRIORITIES) {
            throw new MalformedWireException("priority " + priority + " of a horizon, allowed 0-9");
        }
        return new Horizon(endpointId, priority, in.readVarLong());
    }

    static boolean readBoolean(WireReader in) {
        int stored = in.readByte();
        if (stored > 1) {
            throw new MalformedWireException("boolean value " + stored + ", allowed 0-1");
        }
        return stored == 1;
    }

    static <E> E readEnum(WireReader in, E[] values, String label) {
        int ordinal = in.readByte();
        if (ordinal >= values.length) {
            throw new MalformedWireException(label + " " + ordinal + ", allowed 0-" + (values.length - 1));
        }
        return values[ordinal];
    }

    static <T> List<T> readList(WireReader in, Function<WireReader, T> readElement) {
        int count = in.readCount();
        List<T> elements = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            elements.add(readElement.apply(in));
        }
        return elements;
    }

    private static Removed readRemoved(WireReader in) {
        long endpointId = in.readVarLong();
        int generation = in.readVarInt();
        Removal reason = readEnum(in, Removal.values(), "removal");
        long sizeBytes = in.readVarLong();
        return new Removed(endpointId, generation, reason, readIds(in), sizeBytes);
    }

    private static void writeWork(WireWriter out, PreparedWork work) {
        if (!work.consumed().isEmpty()) {
            writeConsumed(out, work);
        }
        if (work.batch()) {
            out.writeVarInt(BATCH_MARKER);
        }
        out.writeVarInt(work.acknowledgements().size());
        for (AckRef ack : work.acknowledgements()) {
            out.writeVarLong(ack.endpointId()).writeVarInt(ack.generation());
            out.writeVarLong(ack.msgId()).writeVarInt(ack.sizeBytes());
        }
        SlotCodec.writeAll(out, work.messages());
        out.writeVarInt(work.publishers().size());
        work.publishers().forEach(publisher -> writePublisher(out, publisher));
    }

    private static PreparedWork readWork(WireReader in) {
        int first = in.readVarInt();
        List<Consumption> consumed = List.of();
        if (first == CONSUMED_MARKER) {
            consumed = new ConsumptionCodec().readAll(in);
            first = in.readVarInt();
        }
        boolean batch = first == BATCH_MARKER;
        long ackCount = batch ? in.readCount() : Integer.toUnsignedLong(first);
        List<AckRef> acks = new ArrayList<>();
        for (long i = 0; i < ackCount; i++) {
            acks.add(new AckRef(in.readVarLong(), in.readVarInt(), in.readVarLong(), in.readVarInt()));
        }
        List<MessageSlot> messages = SlotCodec.readAll(in);
        return new PreparedWork(acks, messages, readList(in, EntryCodec::readPublisher), batch, consumed);
    }

    private static void writePublisher(WireWriter out, PublisherAccepted publisher) {
        out.writeString(publisher.publisherId()).writeVarLong(publisher.sequence());
    }

    private static PublisherAccepted readPublisher(WireReader in) {
        return new PublisherAccepted(in.readString(), in.readVarLong());
    }

    static WireWriter writeBranch(WireWriter out, BranchId branch) {
        return out.writeSigned(branch.getFormatId())
                .writeBytes(branch.getGlobalTransactionId())
                .writeBytes(branch.getBranchQualifier());
    }

    static BranchId readBranch(WireReader in) {
        return new BranchId((int) in.readSigned(), in.readBytes(), in.readBytes());
    }

    public static void writeIds(WireWriter out, long[] ascendingIds) {
        out.writeVarInt(ascendingIds.length);
        long previous = 0;
        for (long id : ascendingIds) {
            out.writeVarLong(id - previous);
            previous = id;
        }
    }

    public static long[] readIds(WireReader in) {
        long[] ids = new long[in.readCount()];
        long previous = 0;
        for (int i = 0; i < ids.length; i++) {
            previous += in.readVarLong();
            ids[i] = previous;
        }
        return ids;
    }
}
