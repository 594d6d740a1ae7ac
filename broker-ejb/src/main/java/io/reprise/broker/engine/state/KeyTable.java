package io.reprise.broker.engine.state;

import io.reprise.broker.engine.collection.PackedTable;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import java.util.function.Consumer;

/**
 * Names one table of {@link StoredKeys}, and defines its checkpoint rows. The table's rows start with a message id, and
 * each checkpoint row holds a fixed range of ids.
 *
 * @param generation the number of the endpoint's backlog; 0 for a table of the whole VPN
 */
record KeyTable(Kind kind, long endpointId, int generation) {
    static final KeyTable DUPLICATE_IDS = new KeyTable(Kind.DUPLICATE_ID, 0, 0);
    static final KeyTable WITHDRAWN = new KeyTable(Kind.WITHDRAWN, 0, 0);
    static final KeyTable ERASED = new KeyTable(Kind.ERASED, 0, 0);
    /**
     * The schedule keys of logged messages, whether or not an endpoint still has them. It is named as a backlog that cannot exist, so a
     * broker without this table ignores its effects and deletes its rows.
     */
    static final KeyTable LOGGED_SCHEDULES = new KeyTable(Kind.REPLACEABLE, VpnState.SNAPSHOTS, 2);

    private static final int FORMAT = 1;

    /** The ordinals are stored. */
    enum Kind {
        /** Id and group. */
        GROUP(2, 1024, false),
        /** Id, digest (two columns), size, until when it can be replaced, whether it is logged, and id minus root id. */
        REPLACEABLE(7, 256, true),
        /** Id, digest (two columns) and time of arrival. */
        DUPLICATE_ID(4, 1024, true),
        /** Id. */
        WITHDRAWN(1, 4096, false),
        /** Id. */
        ERASED(1, 4096, false);

        private final int columns;
        private final int idsPerBlock;
        final boolean hasDigest;

        Kind(int columns, int idsPerBlock, boolean hasDigest) {
            this.columns = columns;
            this.idsPerBlock = idsPerBlock;
            this.hasDigest = hasDigest;
        }

        static Kind of(int ordinal) {
            if (ordinal < 0 || ordinal >= values().length) {
                throw new MalformedWireException("keys of kind " + ordinal + ", allowed 0-" + (values().length - 1));
            }
            return values()[ordinal];
        }
    }

    /** Returns the first id of the block that holds a message. */
    long baseOf(long msgId) {
        return msgId - msgId % kind.idsPerBlock;
    }

    /** Returns the last id of that block. */
    long lastOfBlock(long msgId) {
        return baseOf(msgId) + kind.idsPerBlock - 1;
    }

    /** Returns an empty array if the block has no rows. */
    byte[] encode(PackedTable rows, long base) {
        WireWriter out = new WireWriter(256).writeByte(FORMAT);
        rows.forEachIn(base, lastOfBlock(base), row -> {
            out.writeVarLong(row[0] - base);
            for (int column = 1; column < kind.columns; column++) {
                if (isDigest(column)) {
                    out.writeLong(row[column]);
                } else {
                    out.writeVarLong(row[column]);
                }
            }
        });
        return out.size() == 1 ? new byte[0] : out.toByteArray();
    }

    void decode(long base, byte[] content, Consumer<long[]> rows) {
        WireReader in = new WireReader(content);
        int format = in.readByte();
        if (format != FORMAT) {
            throw new MalformedWireException("keys of format " + format + ", known: " + FORMAT);
        }
        while (in.hasMore()) {
            long[] row = new long[kind.columns];
            row[0] = base + in.readVarLong();
            for (int column = 1; column < kind.columns; column++) {
                row[column] = isDigest(column) ? in.readLong() : in.readVarLong();
            }
            rows.accept(row);
        }
    }

    private boolean isDigest(int column) {
        return kind.hasDigest && column <= 2;
    }
}
