package io.reprise.broker.engine.log;

import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;

/**
 * What a replay stores if it follows the order of consumption [LOG.md L45].
 *
 * @param dropsSends whether a transaction that acknowledges only such copies publishes nothing
 * @param fedOrder the {@link WorkOrder} up to which its copies have been added
 */
public record Redo(Kind kind, boolean dropsSends, long fedOrder) {

    /** The ordinals are stored. */
    public enum Kind {
        PARALLEL_REPLAY,
        PARALLEL_RECOVERY,
        SERIAL_RECOVERY,
        /** A single replay in which the sessions of beans take turns. */
        ORDERED_REPLAY
    }

    /** Returns the start of a replay that belongs to no recovery. */
    public static Redo ofSingleReplay(boolean parallel) {
        return new Redo(parallel ? Kind.PARALLEL_REPLAY : Kind.ORDERED_REPLAY, false, 0);
    }

    public boolean isRecovery() {
        return kind == Kind.PARALLEL_RECOVERY || kind == Kind.SERIAL_RECOVERY;
    }

    /** Whether one transaction runs at a time. */
    public boolean isSerial() {
        return kind == Kind.SERIAL_RECOVERY;
    }

    public Redo fedThrough(long order) {
        return new Redo(kind, dropsSends, order);
    }

    void write(WireWriter out) {
        out.writeByte(kind.ordinal()).writeByte(dropsSends ? 1 : 0).writeVarLong(fedOrder);
    }

    static Redo read(WireReader in) {
        return new Redo(
                EntryCodec.readEnum(in, Kind.values(), "kind of redo"), EntryCodec.readBoolean(in), in.readVarLong());
    }
}
