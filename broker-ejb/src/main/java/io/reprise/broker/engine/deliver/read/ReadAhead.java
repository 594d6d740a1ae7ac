package io.reprise.broker.engine.deliver.read;

import io.reprise.broker.engine.state.EntryIndex;

/**
 * How much to read on a cache miss. It depends on how much the preceding log entries (the messages of one commit each)
 * were used, so a dense backlog is read in large steps and a sparse one message by message.
 *
 * @param entries the maximum number of entries, including the missing one
 * @param bytes the size after which no further entry is read
 */
record ReadAhead(int entries, long bytes) {
    static final ReadAhead NONE = new ReadAhead(1, 0);

    /** The overhead of one SQL statement, expressed as the bytes that could be transferred in the same time. */
    static final int STATEMENT_BYTES = 64 << 10;

    /** The overhead of one result row, in the same unit. */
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
