package io.reprise.broker.engine.state.index;

import io.reprise.broker.engine.collection.PackedColumn;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import java.util.BitSet;

/**
 * The last {@link EntryUsage} of each log entry (one commit's row) in an {@link IndexBlock}. Most values are zero and take no memory.
 * Guarded by {@link EntryIndex}.
 */
final class UsageColumns {
    /** The size of the entry's metadata and uploads. */
    final PackedColumn otherBytes = PackedColumn.zeros(IndexBlock.ENTRIES);

    final PackedColumn wasteBytes = PackedColumn.zeros(IndexBlock.ENTRIES);
    final PackedColumn deadMessages = PackedColumn.zeros(IndexBlock.ENTRIES);
    final PackedColumn tolerance = PackedColumn.zeros(IndexBlock.ENTRIES);

    /** References released since the measurement. Not stored: recovery derives it from the backlogs. */
    final PackedColumn releases = PackedColumn.zeros(IndexBlock.ENTRIES);

    /** The entries that have released no reference since they were scrubbed. Not stored. */
    final BitSet scrubbed = new BitSet(0);

    /**
     * @param ids the number of message ids that the entry assigned
     */
    void set(int slot, int ids, EntryUsage usage) {
        long waste = usage.storedBytes() - usage.neededBytes();
        otherBytes.set(slot, usage.storedBytes() - usage.bodyBytes());
        wasteBytes.set(slot, waste > EntryUsage.NEGLIGIBLE_BYTES ? waste : 0);
        deadMessages.set(slot, Math.max(0, ids - usage.messages()));
        tolerance.set(slot, usage.messages() > 1 || usage.perReference() ? usage.tolerance() : 0);
    }

    void copy(int slot, UsageColumns source, int sourceSlot) {
        otherBytes.set(slot, source.otherBytes.get(sourceSlot));
        wasteBytes.set(slot, source.wasteBytes.get(sourceSlot));
        deadMessages.set(slot, source.deadMessages.get(sourceSlot));
        tolerance.set(slot, source.tolerance.get(sourceSlot));
        releases.set(slot, source.releases.get(sourceSlot));
        scrubbed.set(slot, source.scrubbed.get(sourceSlot));
    }

    void addReleases(int slot, long count) {
        releases.set(slot, Math.max(0, releases.get(slot) + count));
    }

    void serialize(int slot, WireWriter out) {
        out.writeVarLong(otherBytes.get(slot)).writeVarLong(wasteBytes.get(slot));
        out.writeVarLong(deadMessages.get(slot)).writeVarLong(tolerance.get(slot));
    }

    /** Collects what {@link #serialize} wrote for each slot. */
    static final class Reader {
        private final long[] otherBytes = new long[IndexBlock.ENTRIES];
        private final long[] wasteBytes = new long[IndexBlock.ENTRIES];
        private final long[] deadMessages = new long[IndexBlock.ENTRIES];
        private final long[] tolerance = new long[IndexBlock.ENTRIES];

        void read(int slot, WireReader in) {
            otherBytes[slot] = in.readVarLong();
            wasteBytes[slot] = in.readVarLong();
            deadMessages[slot] = in.readVarLong();
            tolerance[slot] = in.readVarLong();
        }

        void packInto(UsageColumns columns, int slots) {
            columns.otherBytes.setAll(otherBytes, slots);
            columns.wasteBytes.setAll(wasteBytes, slots);
            columns.deadMessages.setAll(deadMessages, slots);
            columns.tolerance.setAll(tolerance, slots);
        }
    }
}
