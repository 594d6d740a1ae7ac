package io.reprise.broker.engine.log;

import io.reprise.broker.engine.log.Consumption.Commit;
import io.reprise.broker.engine.log.Consumption.Sends;
import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Encodes each {@link Consumption} by its difference from the previous one. An instance either writes or reads one stream. */
public final class ConsumptionCodec {

    private static final int OTHER_SOURCE = 1;
    private static final int OTHER_TRANSACTION = 1 << 1;
    private static final int DEAD_LETTER = 1 << 2;
    private static final int COMMIT = 1 << 3;
    private static final int COORDINATED = 1 << 4;
    private static final int CONCURRENT = 1 << 5;
    private static final int REMOTE = 1 << 6;
    private static final int SENDS = 1 << 7;

    /** Precedes the flags when {@link Commit#mapsUnordered} changes. As flags, this value would be invalid. */
    private static final int OTHER_DIGEST = SENDS;

    private boolean mapsUnordered;

    private Consumption last = new Consumption(0, 0, 0, 0, null);

    public void writeAll(WireWriter out, List<Consumption> all) {
        out.writeVarInt(all.size());
        all.forEach(next -> write(out, next));
    }

    private void write(WireWriter out, Consumption next) {
        if (next.commit() != null && next.commit().mapsUnordered() != mapsUnordered) {
            switchDigest(out);
        }
        boolean otherSource =
                next.endpointId() != last.endpointId() || next.recoveryCommitNo() != last.recoveryCommitNo();
        boolean otherTransaction = next.order() != WorkOrder.following(last.order());
        DeadLetter dead = next.deadLetter();
        out.writeByte((otherSource ? OTHER_SOURCE : 0)
                | (otherTransaction ? OTHER_TRANSACTION : 0)
                | (dead == null ? 0 : DEAD_LETTER)
                | flagsOf(next.commit())
                | (next.sends() == null ? 0 : SENDS));
        if (otherSource) {
            out.writeVarLong(next.endpointId()).writeVarLong(next.recoveryCommitNo());
        }
        out.writeSigned(next.msgId() - last.msgId());
        if (otherTransaction) {
            long commitNo = WorkOrder.commitNo(next.order());
            out.writeSigned(commitNo - WorkOrder.commitNo(last.order()));
            out.writeVarLong(next.order() - (commitNo << WorkOrder.COUNTER_BITS));
        }
        if (dead != null) {
            out.writeByte(dead.reason().ordinal()).writeString(dead.endpointName());
            out.writeVarLong(dead.timeMillis()).writeVarInt(dead.deliveryCount());
        }
        if (next.sends() != null) {
            writeSends(out, next.sends());
        }
        last = next;
    }

    private void switchDigest(WireWriter out) {
        out.writeByte(OTHER_DIGEST);
        mapsUnordered = !mapsUnordered;
    }

    private static int flagsOf(@Nullable Commit commit) {
        return commit == null
                ? 0
                : COMMIT
                        | (commit.coordinated() ? COORDINATED : 0)
                        | (commit.concurrent() ? CONCURRENT : 0)
                        | (commit.remote() ? REMOTE : 0);
    }

    private static void writeSends(WireWriter out, Sends sends) {
        SendsDigest digest = sends.digest();
        out.writeByte(sends.kind().ordinal()).writeVarInt(sends.acknowledgements());
        out.writeSigned(digest.messages()).writeInt(digest.content()).writeInt(digest.properties());
    }

    private static Sends readSends(WireReader in) {
        return new Sends(
                EntryCodec.readEnum(in, Sends.Kind.values(), "kind of sends"),
                in.readVarInt(),
                new SendsDigest((int) in.readSigned(), in.readInt(), in.readInt()));
    }

    public List<Consumption> readAll(WireReader in) {
        return EntryCodec.readList(in, this::read);
    }

    private Consumption read(WireReader in) {
        int flags = in.readByte();
        if (flags == OTHER_DIGEST) {
            mapsUnordered = !mapsUnordered;
            flags = in.readByte();
        }
        if ((flags & COMMIT) == 0 && (flags & (COORDINATED | CONCURRENT | REMOTE | SENDS)) != 0) {
            throw new MalformedWireException("flags " + flags + " of an acknowledgement are unknown");
        }
        long endpointId = (flags & OTHER_SOURCE) == 0 ? last.endpointId() : in.readVarLong();
        long recoveryCommitNo = (flags & OTHER_SOURCE) == 0 ? last.recoveryCommitNo() : in.readVarLong();
        long msgId = last.msgId() + in.readSigned();
        long order = (flags & OTHER_TRANSACTION) == 0
                ? WorkOrder.following(last.order())
                : ((WorkOrder.commitNo(last.order()) + in.readSigned()) << WorkOrder.COUNTER_BITS) + in.readVarLong();
        DeadLetter dead = (flags & DEAD_LETTER) == 0
                ? null
                : new DeadLetter(
                        EntryCodec.readEnum(in, DeathReason.values(), "dead-letter reason"),
                        in.readString(),
                        in.readVarLong(),
                        in.readVarInt());
        Commit commit = (flags & COMMIT) == 0
                ? null
                : new Commit(
                        (flags & COORDINATED) != 0, (flags & CONCURRENT) != 0, (flags & REMOTE) != 0, mapsUnordered);
        last = new Consumption(
                endpointId, msgId, order, recoveryCommitNo, dead, commit, (flags & SENDS) == 0 ? null : readSends(in));
        return last;
    }
}
