package io.reprise.broker.engine.cluster.send;

import io.reprise.broker.engine.cluster.codec.ValueCodec;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Stored;

/** Encodes commit outcomes. The most common one is written directly, without reflection. */
final class OutcomeCodec {
    private static final ValueCodec<CommitOutcome> OTHERS = ValueCodec.of(CommitOutcome.class);

    private OutcomeCodec() {}

    static byte[] encode(CommitOutcome outcome) {
        WireWriter out = new WireWriter(24);
        if (outcome instanceof Stored stored) {
            return out.writeByte(0)
                    .writeVarLong(stored.firstMsgId())
                    .writeVarInt(stored.messages())
                    .writeVarInt(stored.discarded())
                    .toByteArray();
        }
        return OTHERS.write(out.writeByte(1), outcome).toByteArray();
    }

    static CommitOutcome read(WireReader in) {
        return in.readByte() == 0 ? new Stored(in.readVarLong(), in.readVarInt(), in.readVarInt()) : OTHERS.read(in);
    }
}
