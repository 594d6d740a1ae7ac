package io.reprise.broker.engine.log;

import io.reprise.broker.engine.log.Effect.ReplayEnded;
import io.reprise.broker.engine.log.Effect.ReplayFed;
import io.reprise.broker.engine.log.Effect.ReplayJoined;
import io.reprise.broker.engine.log.Effect.ReplaySkipped;
import io.reprise.broker.engine.log.Effect.ReplayStarted;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.replay.ReplayFailure;
import java.util.Arrays;
import java.util.List;

/** Encodes and decodes the {@link Effect}s of replays, without their tags. Stateless. */
final class ReplayCodec {
    private static final int SAME_LANE = 1;
    private static final int EXPIRING = 1 << 1;

    private ReplayCodec() {}

    static void write(WireWriter out, ReplayStarted started) {
        out.writeVarLong(started.endpointId()).writeVarInt(started.generation()).writeVarInt(started.postponed());
        out.writeVarLong(started.postponedFromMsgId())
                .writeVarInt(started.emptied().size());
        started.emptied().forEach(out::writeVarInt);
        out.writeString(started.replayId());
        out.writeVarLong(started.fromMsgId()).writeVarLong(started.throughMsgId());
        out.writeVarInt(started.ratePerSecond()).writeVarInt(started.filters().size());
        started.filters().forEach(out::writeString);
        out.writeVarLong(started.timeMillis());
        if (isScoped(started)) {
            started.scope().write(out);
        }
    }

    /** Returns whether a start is stored with its scope, under a tag of its own. */
    static boolean isScoped(ReplayStarted started) {
        return !started.scope().equals(ReplayScope.REPLACE);
    }

    static ReplayStarted readStarted(WireReader in, boolean isScoped) {
        long endpointId = in.readVarLong();
        int generation = in.readVarInt();
        int postponed = in.readVarInt();
        long postponedFromMsgId = in.readVarLong();
        List<Integer> emptied = EntryCodec.readList(in, WireReader::readVarInt);
        String replayId = in.readString();
        long fromMsgId = in.readVarLong();
        long throughMsgId = in.readVarLong();
        int ratePerSecond = in.readVarInt();
        List<String> filters = EntryCodec.readList(in, WireReader::readString);
        return new ReplayStarted(
                endpointId,
                generation,
                postponed,
                postponedFromMsgId,
                emptied,
                replayId,
                fromMsgId,
                throughMsgId,
                ratePerSecond,
                filters,
                in.readVarLong(),
                isScoped ? ReplayScope.read(in) : ReplayScope.REPLACE);
    }

    static void write(WireWriter out, ReplayFed fed) {
        int[] lanes = fed.lanes();
        boolean sameLane = lanes.length > 0 && Arrays.stream(lanes).allMatch(lane -> lane == lanes[0]);
        boolean expiring = Arrays.stream(fed.expirationMillis()).anyMatch(millis -> millis != 0);
        out.writeVarLong(fed.endpointId()).writeVarInt(fed.generation()).writeVarLong(fed.cursorMsgId());
        out.writeVarLong(fed.timeMillis()).writeVarLong(fed.sizeBytes());
        out.writeByte((sameLane ? SAME_LANE : 0) | (expiring ? EXPIRING : 0));
        EntryCodec.writeIds(out, fed.msgIds());
        if (sameLane) {
            out.writeVarInt(lanes[0]);
        } else {
            for (int lane : lanes) {
                out.writeVarInt(lane);
            }
        }
        if (expiring) {
            for (long millis : fed.expirationMillis()) {
                out.writeVarLong(millis);
            }
        }
    }

    static ReplayFed readFed(WireReader in) {
        long endpointId = in.readVarLong();
        int generation = in.readVarInt();
        long cursorMsgId = in.readVarLong();
        long timeMillis = in.readVarLong();
        long sizeBytes = in.readVarLong();
        int flags = in.readByte();
        if ((flags & ~(SAME_LANE | EXPIRING)) != 0) {
            throw new MalformedWireException("flags " + flags + " of replayed copies are unknown");
        }
        long[] msgIds = EntryCodec.readIds(in);
        int[] lanes = new int[msgIds.length];
        if ((flags & SAME_LANE) != 0) {
            Arrays.fill(lanes, in.readVarInt());
        } else {
            for (int i = 0; i < lanes.length; i++) {
                lanes[i] = in.readVarInt();
            }
        }
        long[] expirationMillis = new long[msgIds.length];
        for (int i = 0; (flags & EXPIRING) != 0 && i < lanes.length; i++) {
            expirationMillis[i] = in.readVarLong();
        }
        return new ReplayFed(
                endpointId, generation, cursorMsgId, msgIds, lanes, expirationMillis, sizeBytes, timeMillis);
    }

    static void write(WireWriter out, ReplayJoined joined) {
        out.writeVarLong(joined.endpointId()).writeVarInt(joined.generation());
    }

    static ReplayJoined readJoined(WireReader in) {
        return new ReplayJoined(in.readVarLong(), in.readVarInt());
    }

    static void write(WireWriter out, ReplayEnded ended) {
        out.writeVarLong(ended.endpointId()).writeVarInt(ended.generation());
        out.writeByte(ended.failure().ordinal()).writeVarLong(ended.timeMillis());
    }

    static ReplayEnded readEnded(WireReader in) {
        long endpointId = in.readVarLong();
        int generation = in.readVarInt();
        ReplayFailure failure = EntryCodec.readEnum(in, ReplayFailure.values(), "replay failure");
        return new ReplayEnded(endpointId, generation, failure, in.readVarLong());
    }

    static void write(WireWriter out, ReplaySkipped skipped) {
        out.writeVarLong(skipped.endpointId()).writeVarInt(skipped.generation());
        out.writeVarLong(skipped.firstMsgId()).writeVarLong(skipped.lastMsgId()).writeVarLong(skipped.messages());
    }

    static ReplaySkipped readSkipped(WireReader in) {
        return new ReplaySkipped(
                in.readVarLong(), in.readVarInt(), in.readVarLong(), in.readVarLong(), in.readVarLong());
    }

    static void write(WireWriter out, int tag, Effect.ReplayUnconsumed counts) {
        out.writeByte(tag).writeVarLong(counts.endpointId()).writeVarInt(counts.generation());
        out.writeVarLong(counts.deadLettered()).writeVarLong(counts.discarded());
    }

    static Effect.ReplayUnconsumed readUnconsumed(WireReader in) {
        return new Effect.ReplayUnconsumed(in.readVarLong(), in.readVarInt(), in.readVarLong(), in.readVarLong());
    }

    static void write(WireWriter out, Effect.ReplayDiscarded discarded) {
        out.writeVarLong(discarded.endpointId())
                .writeVarInt(discarded.generation())
                .writeVarLong(discarded.messages());
    }

    static Effect.ReplayDiscarded readDiscarded(WireReader in) {
        return new Effect.ReplayDiscarded(in.readVarLong(), in.readVarInt(), in.readVarLong());
    }

    static void writeAdvanced(WireWriter out, int tag, Effect.RedoAdvanced advanced) {
        out.writeByte(tag)
                .writeVarLong(advanced.endpointId())
                .writeVarInt(advanced.generation())
                .writeVarLong(advanced.fedOrder());
    }
}
