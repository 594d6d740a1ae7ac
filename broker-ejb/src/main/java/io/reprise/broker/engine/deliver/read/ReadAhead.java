package io.reprise.broker.engine.deliver.read;

import io.reprise.broker.engine.state.index.EntryIndex;
import java.util.ArrayList;
import java.util.List;

/**
 * The direction in which a cache miss reads further log entries (the messages of one commit each). How many depends on how much the entries
 * behind the reader were used, so a dense backlog is read in large steps and a sparse one message by message.
 */
enum ReadAhead {
    NONE,
    FORWARD,
    BACKWARD;

    /** The overhead of one SQL statement, expressed as the bytes that could be transferred in the same time. */
    static final int STATEMENT_BYTES = 64 << 10;

    /** The overhead of one result row, in the same unit. */
    private static final int ROW_BYTES = 4 << 10;

    private static final int ENTRIES_BEHIND = 64;
    private static final long MAX_BYTES = 1 << 20;

    /** Finds the longest run of entries behind the reader that was cheaper to read whole than message by message, and returns its benefit. */
    long budgetBytes(long commitNo, EntryIndex index, EntryCache cache) {
        if (this == NONE) {
            return 0;
        }
        long cost = 0;
        long benefit = 0;
        long budget = 0;
        for (EntryIndex.Location behind : index.neighbours(commitNo, this == BACKWARD, ENTRIES_BEHIND)) {
            LoadedEntry cached = cache.get(behind.commitNo());
            cost += behind.bodyBytes() + ROW_BYTES;
            benefit += cached == null ? 0 : cached.reads() * STATEMENT_BYTES + cached.usedBytes();
            if (benefit >= cost) {
                budget = Math.min(benefit, MAX_BYTES);
            }
            if (budget == MAX_BYTES || cost >= MAX_BYTES) {
                break;
            }
        }
        return Math.min(budget, cache.maxReadAheadBytes());
    }

    /** Returns the entries with messages that a budget allows beyond the missing one, nearest first. */
    List<Long> entries(EntryIndex.Location missing, long budgetBytes, EntryIndex index) {
        List<Long> commitNos = new ArrayList<>();
        long bytes = missing.bodyBytes();
        for (EntryIndex.Location next :
                index.neighbours(missing.commitNo(), this == FORWARD, (int) (budgetBytes / ROW_BYTES))) {
            if (bytes <= budgetBytes && index.hasMessages(next.commitNo())) {
                commitNos.add(next.commitNo());
                bytes += next.bodyBytes();
            }
        }
        return commitNos;
    }
}
