package io.reprise.broker.engine.state.index;

import io.reprise.broker.engine.collection.PackedTable;
import io.reprise.broker.engine.state.index.SegmentSummary.HeldEntry;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Counts the references to a {@link Segment}'s entries besides the replay log's, without its blocks [LOG.md L55]. A dead letter's entry is listed
 * in the summary, and counted there. A copy that a later replay makes is counted by its message id. Guarded by {@link EntryIndex}.
 */
final class SegmentReferences {
    /** Fewer released entries are not worth a new summary. */
    private static final int MIN_STALE_ENTRIES = 16;

    private final List<HeldEntry> held;
    private final int[] counts;

    /** The held entries that may need fewer bytes now. */
    private final BitSet shrunk = new BitSet(0);

    private int staleEntries;

    /** Rows of message id and count. Null while it would be empty. */
    private @Nullable PackedTable others;

    SegmentReferences(List<HeldEntry> held) {
        this.held = held;
        this.counts = new int[held.size()];
        Arrays.setAll(counts, i -> held.get(i).references());
    }

    @Nullable
    HeldEntry heldEntryOf(long msgId) {
        int index = indexOfMessage(msgId);
        return index < 0 ? null : held.get(index);
    }

    void adjustMessage(long msgId, int delta) {
        int index = indexOfMessage(msgId);
        if (index >= 0) {
            adjustHeld(index, delta);
            return;
        }
        PackedTable table = others == null ? new PackedTable(1) : others;
        long[] row = table.get(msgId);
        long count = delta + (row == null ? 0 : row[1]);
        if (count == 0) {
            table.remove(msgId);
        } else {
            table.put(msgId, count);
        }
        others = table.isEmpty() ? null : table;
    }

    /** Only a prepared branch refers to a whole entry, and has done so since before the summary. */
    void adjustEntry(long commitNo, int delta) {
        int index = indexOfCommit(commitNo);
        if (index >= 0) {
            adjustHeld(index, delta);
        }
    }

    private void adjustHeld(int index, int delta) {
        staleEntries -= counts[index] == 0 ? 1 : 0;
        counts[index] += delta;
        staleEntries += counts[index] == 0 ? 1 : 0;
        if (delta < 0 && held.get(index).canShrink()) {
            shrunk.set(index);
        }
    }

    /** Returns the count of an entry in one of the segment's blocks. */
    long of(IndexBlock block, int slot) {
        int index = indexOfCommit(block.commitNo(slot));
        long count = index < 0 ? 0 : counts[index];
        if (others != null) {
            for (long[] row = others.higher(block.firstMsgId(slot) - 1);
                    row != null && row[0] <= block.lastMsgId(slot);
                    row = others.higher(row[0])) {
                count += row[1];
            }
        }
        return count;
    }

    boolean isEmpty() {
        return others == null && staleEntries == held.size();
    }

    boolean hasShrunk(long commitNo) {
        int index = indexOfCommit(commitNo);
        return index >= 0 && shrunk.get(index);
    }

    /** Whether there may be bytes to free, or most of the summary's list is of no more use. */
    boolean outdatesSummary() {
        return !shrunk.isEmpty() || staleEntries >= Math.max(MIN_STALE_ENTRIES, held.size() / 2);
    }

    void beginRecount() {
        Arrays.fill(counts, 0);
        staleEntries = held.size();
        others = null;
    }

    /** Finds the releases on which a former owner had not acted. */
    void endRecount() {
        for (int i = 0; i < counts.length; i++) {
            shrunk.set(i, held.get(i).canShrink() && counts[i] != held.get(i).references());
        }
    }

    private int indexOfMessage(long msgId) {
        int index = floor(msgId, HeldEntry::firstMsgId);
        return index >= 0
                        && msgId
                                < held.get(index).firstMsgId() + held.get(index).messages()
                ? index
                : -1;
    }

    private int indexOfCommit(long commitNo) {
        int index = floor(commitNo, HeldEntry::commitNo);
        return index >= 0 && held.get(index).commitNo() == commitNo ? index : -1;
    }

    /** Returns the last index whose key is at most the target, or -1. */
    private int floor(long target, ToLongFunction<HeldEntry> key) {
        int low = 0;
        int high = held.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (key.applyAsLong(held.get(middle)) <= target) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low - 1;
    }
}
