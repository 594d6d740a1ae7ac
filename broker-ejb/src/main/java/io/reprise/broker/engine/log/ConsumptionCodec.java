package io.reprise.broker.engine.log;

import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.forwarding.SinceLevel;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import java.util.List;

/** Encodes each {@link Consumption} by its difference from the previous one. An instance either writes or reads one stream. */
@SinceLevel(3)
public final class ConsumptionCodec {

    private static final int OTHER_SOURCE = 1;
    private static final int OTHER_TRANSACTION = 1 << 1;
    private static final int DEAD_LETTER = 1 << 2;

    private Consumption last = new Consumption(0, 0, 0, 0, null);

    public void writeAll(WireWriter out, List<Consumption> all) {
        out.writeVarInt(all.size());
        all.forEach(next -> write(out, next));
    }

    private void write(WireWriter out, Consumption next) {
        boolean otherSource =
                next.endpointId() != last.endpointId() || next.recoveryCommitNo() != last.recoveryCommitNo();
        boolean otherTransaction = next.order() != WorkOrder.following(last.order());
        DeadLetter dead = next.deadLetter();
        out.writeByte((otherSource ? OTHER_SOURCE : 0)
                | (otherTransaction ? OTHER_TRANSACTION : 0)
                | (dead == null ? 0 : DEAD_LETTER));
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
        last = next;
    }

    public List<Consumption> readAll(WireReader in) {
        return EntryCodec.readList(in, this::read);
    }

    private Consumption read(WireReader in) {
        int flags = in.readByte();
        if ((flags & ~(OTHER_SOURCE | OTHER_TRANSACTION | DEAD_LETTER)) != 0) {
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
        last = new Consumption(endpointId, msgId, order, recoveryCommitNo, dead);
        return last;
    }
}
