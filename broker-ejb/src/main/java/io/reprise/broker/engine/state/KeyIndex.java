package io.reprise.broker.engine.state;

import io.reprise.broker.engine.collection.PackedTable;
import io.reprise.broker.engine.log.KeyDigest;
import io.reprise.broker.engine.state.CheckpointKey.KeyBlockKey;
import io.reprise.broker.engine.state.RowMarker.Change;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * The rows of all {@link KeyTable}s, by message id and by digest. Changes are absolute, so applying later commits to a
 * newer checkpoint row gives the same result [LOG.md L15]. Used only by the committer thread.
 */
final class KeyIndex {
    /** In place of an endpoint id: all endpoints. */
    static final long ANYWHERE = -1;

    private static final PackedTable NO_ROWS = new PackedTable(1);

    /** No table is empty. */
    private final Map<KeyTable, PackedTable> tables = new HashMap<>();

    /** Rows of digest prefix, endpoint id, generation and negated message id, so that the newest comes first. */
    private final PackedTable byDigest = new PackedTable(4);

    private final RowMarker dirty;

    KeyIndex(RowMarker dirty) {
        this.dirty = dirty;
    }

    boolean isEmpty() {
        return tables.isEmpty();
    }

    List<KeyTable> tables() {
        return List.copyOf(tables.keySet());
    }

    /** Returns a table's current rows, which the caller must not change. */
    PackedTable rows(KeyTable table) {
        return tables.getOrDefault(table, NO_ROWS);
    }

    void load(KeyTable table, long... row) {
        tables.computeIfAbsent(table, none -> new PackedTable(1)).put(row);
        if (table.kind().hasDigest) {
            byDigest.put(prefix(row[1]), table.endpointId(), table.generation(), -row[0]);
        }
    }

    void put(KeyTable table, long... row) {
        KeyBlockKey block = new KeyBlockKey(table, table.baseOf(row[0]));
        dirty.mark(block, hasRows(block) ? Change.UPDATED : Change.CREATED);
        load(table, row);
    }

    private boolean hasRows(KeyBlockKey block) {
        long[] first = rows(block.table()).higher(block.base() - 1);
        return first != null && block.table().baseOf(first[0]) == block.base();
    }

    void remove(KeyTable table, long msgId) {
        PackedTable rows = rows(table);
        long[] row = rows.remove(msgId);
        if (row == null) {
            return;
        }
        if (table.kind().hasDigest) {
            byDigest.remove(prefix(row[1]), table.endpointId(), table.generation(), -msgId);
        }
        if (rows.isEmpty()) {
            tables.remove(table);
        }
        KeyBlockKey block = new KeyBlockKey(table, table.baseOf(msgId));
        dirty.mark(block, hasRows(block) ? Change.UPDATED : Change.DELETED);
    }

    void removeThrough(KeyTable table, long lastMsgId) {
        PackedTable rows = rows(table);
        for (long[] row = rows.first(); row != null && row[0] <= lastMsgId; row = rows.first()) {
            remove(table, row[0]);
        }
    }

    /** Visits the newest row with a digest in each table of an endpoint, or of all endpoints. */
    void forNewest(KeyDigest digest, long endpointId, BiConsumer<KeyTable, long[]> visitor) {
        long prefix = prefix(digest.high());
        long[] hit = byDigest.higher(prefix, endpointId, -1, 0);
        while (hit != null && hit[0] == prefix && (endpointId == ANYWHERE || hit[1] == endpointId)) {
            KeyTable table = hit[2] == 0
                    ? KeyTable.DUPLICATE_IDS
                    : new KeyTable(KeyTable.Kind.REPLACEABLE, hit[1], (int) hit[2]);
            long[] row = rows(table).get(-hit[3]);
            if (row != null && row[1] == digest.high() && row[2] == digest.low()) {
                visitor.accept(table, row);
                hit[3] = 0; // skips the table's older rows
            }
            hit = byDigest.higher(hit);
        }
    }

    private static long prefix(long digestHigh) {
        return digestHigh >>> Integer.SIZE;
    }
}
