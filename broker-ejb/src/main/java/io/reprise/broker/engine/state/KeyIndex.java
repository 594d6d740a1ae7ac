package io.reprise.broker.engine.state;

import io.reprise.broker.engine.collection.PackedTable;
import io.reprise.broker.engine.log.KeyDigest;
import io.reprise.broker.engine.state.CheckpointKey.KeyBlockKey;
import io.reprise.broker.engine.state.RowMarker.Change;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;

/**
 * The rows of all {@link KeyTable}s, by message id and by digest. Changes are absolute, so applying later commits to a
 * newer checkpoint row gives the same result [LOG.md L15]. Used only by the committer thread.
 */
final class KeyIndex {
    /** In place of an endpoint id: all endpoints. */
    static final long ANYWHERE = -1;

    /** About as many rows as a commit can remove in a few milliseconds. */
    private static final int SLICE_ROWS = 2_000;

    private static final PackedTable NO_ROWS = new PackedTable(1);

    /** No table is empty. */
    private final Map<KeyTable, PackedTable> tables = new HashMap<>();

    /** Rows of digest prefix, endpoint id, generation and negated message id, so that the newest comes first. */
    private final PackedTable byDigest = new PackedTable(4);

    /** For each table, the id up to which its rows wait for {@link #removeDiscarded}. */
    private final Map<KeyTable, Long> discarded = new LinkedHashMap<>();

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

    void load(KeyTable table, long base, byte[] content) {
        PackedTable rows = tables.getOrDefault(table, new PackedTable(1));
        table.decode(base, content, row -> {
            rows.append(row);
            addDigest(table, row);
        });
        if (!rows.isEmpty()) {
            tables.put(table, rows);
        }
    }

    private void addDigest(KeyTable table, long[] row) {
        if (table.kind().hasDigest) {
            byDigest.put(prefix(row[1]), table.endpointId(), table.generation(), -row[0]);
        }
    }

    private void removeDigest(KeyTable table, long[] row) {
        byDigest.remove(prefix(row[1]), table.endpointId(), table.generation(), -row[0]);
    }

    void put(KeyTable table, long... row) {
        KeyBlockKey block = new KeyBlockKey(table, table.baseOf(row[0]));
        dirty.mark(block, hasRows(block) ? Change.UPDATED : Change.CREATED);
        tables.computeIfAbsent(table, none -> new PackedTable(1)).put(row);
        addDigest(table, row);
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
            removeDigest(table, row);
        }
        onRemoved(table, msgId, dirty);
    }

    private void onRemoved(KeyTable table, long msgId, RowMarker marker) {
        if (rows(table).isEmpty()) {
            tables.remove(table);
        }
        KeyBlockKey block = new KeyBlockKey(table, table.baseOf(msgId));
        marker.mark(block, hasRows(block) ? Change.UPDATED : Change.DELETED);
    }

    /** The caller bounds the number of rows. */
    void removeThrough(KeyTable table, long lastMsgId) {
        while (hasRowsThrough(table, lastMsgId)) {
            removeFirstBlock(table, lastMsgId, dirty);
        }
    }

    /**
     * Gives up any number of rows, and leaves most of them to {@link #removeDiscarded}. No digest finds them meanwhile. A checkpoint may still
     * have them, so recovery must discard them again [LOG.md L56].
     */
    void discardThrough(KeyTable table, long lastMsgId) {
        if (hasRowsThrough(table, lastMsgId)) {
            boolean isFirst = discarded.isEmpty();
            discarded.merge(table, lastMsgId, Math::max);
            if (isFirst) {
                removeDiscarded(dirty);
            }
        }
    }

    private boolean isDiscarded(KeyTable table, long msgId) {
        return !discarded.isEmpty() && msgId <= discarded.getOrDefault(table, 0L);
    }

    /** Removes a slice of the discarded rows, and returns whether more remain. */
    boolean removeDiscarded(RowMarker marker) {
        for (int removed = 0; removed < SLICE_ROWS && !discarded.isEmpty(); ) {
            Map.Entry<KeyTable, Long> first = discarded.entrySet().iterator().next();
            if (hasRowsThrough(first.getKey(), first.getValue())) {
                removed += removeFirstBlock(first.getKey(), first.getValue(), marker);
            } else {
                discarded.remove(first.getKey());
            }
        }
        return !discarded.isEmpty();
    }

    private boolean hasRowsThrough(KeyTable table, long lastMsgId) {
        long[] first = rows(table).first();
        return first != null && first[0] <= lastMsgId;
    }

    /** Removes the rows up to an id that share a checkpoint row with the first, and returns their number. */
    private int removeFirstBlock(KeyTable table, long lastMsgId, RowMarker marker) {
        PackedTable rows = rows(table);
        int before = rows.size();
        long last = Math.min(lastMsgId, table.lastOfBlock(Objects.requireNonNull(rows.first())[0]));
        if (table.kind().hasDigest) {
            rows.forEachIn(0, last, row -> removeDigest(table, row));
        }
        rows.removeThrough(last);
        onRemoved(table, last, marker);
        return before - rows.size();
    }

    /** Visits the newest row with a digest in each table of an endpoint, or of all endpoints. */
    void forNewest(KeyDigest digest, long endpointId, BiConsumer<KeyTable, long[]> visitor) {
        long prefix = prefix(digest.high());
        long[] hit = byDigest.higher(prefix, endpointId, -1, 0);
        while (hit != null && hit[0] == prefix && (endpointId == ANYWHERE || hit[1] == endpointId)) {
            KeyTable table = hit[2] == 0
                    ? KeyTable.DUPLICATE_IDS
                    : new KeyTable(KeyTable.Kind.REPLACEABLE, hit[1], (int) hit[2]);
            long[] row = isDiscarded(table, -hit[3]) ? null : rows(table).get(-hit[3]);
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
