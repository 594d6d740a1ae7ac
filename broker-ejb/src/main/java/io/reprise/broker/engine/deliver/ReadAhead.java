package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.state.EntryIndex;

/**
 * How much to read on a cache miss. It depends on how much the preceding entries were used, so a dense backlog is read in
 * large steps and a sparse one message by message.
 *
 * @param entries at most so many, including the missing one
 * @param bytes no further entry is read after so many
 */
record ReadAhead(int entries, long bytes) {
    static final ReadAhead NONE = new ReadAhead(1, 0);

    /** A statement takes about as long as the transfer of so many bytes. */
    static final int STATEMENT_BYTES = 64 << 10;

    /** The same for each row of a result. */
    private static final int ROW_BYTES = 4 << 10;

    private static final int MAX_ENTRIES = 64;
    private static final long MAX_BYTES = 1 << 20;

    /** Finds the longest run of preceding entries that was cheaper to read whole than message by message. */
    static ReadAhead at(long commitNo, EntryIndex index, EntryCache cache) {
        long cost = 0;
        long benefit = 0;
        long budget = 0;
        for (EntryIndex.Location earlier : index.before(commitNo, MAX_ENTRIES)) {
            LoadedEntry cached = cache.get(earlier.commitNo());
            cost += earlier.bodyBytes() + ROW_BYTES;
            benefit += cached == null ? 0 : cached.reads() * STATEMENT_BYTES + cached.usedBytes();
            if (benefit >= cost) {
                budget = Math.min(benefit, MAX_BYTES);
            }
            if (budget == MAX_BYTES || cost >= MAX_BYTES) {
                break;
            }
        }
        return new ReadAhead((int) Math.min(MAX_ENTRIES, 1 + budget / ROW_BYTES), budget);
    }
}
