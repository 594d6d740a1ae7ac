package io.reprise.broker.engine.log;

import io.reprise.broker.model.management.TransactionState;
import io.reprise.broker.model.management.TransactionView;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;

/** Encodes and decodes the heuristic outcome of an XA branch, for the log and checkpoint rows. */
public final class HeuristicCodec {

    private HeuristicCodec() {}

    public static byte[] encode(TransactionView outcome) {
        return EntryCodec.writeBranch(new WireWriter(128), outcome.xid())
                .writeByte(outcome.state() == TransactionState.HEURISTICALLY_COMMITTED ? 1 : 0)
                .writeString(outcome.node())
                .writeVarLong(outcome.preparedTimeMillis())
                .writeVarInt(outcome.publishedMsgs())
                .writeVarInt(outcome.consumedMsgs())
                .toByteArray();
    }

    /** Decodes the output of {@link #encode}, or throws a {@code MalformedWireException}. */
    public static TransactionView decode(byte[] encoded) {
        WireReader in = new WireReader(encoded);
        TransactionView outcome = new TransactionView(
                EntryCodec.readBranch(in),
                EntryCodec.readBoolean(in)
                        ? TransactionState.HEURISTICALLY_COMMITTED
                        : TransactionState.HEURISTICALLY_ROLLED_BACK,
                in.readString(),
                in.readVarLong(),
                in.readVarInt(),
                in.readVarInt());
        in.requireEnd();
        return outcome;
    }
}
