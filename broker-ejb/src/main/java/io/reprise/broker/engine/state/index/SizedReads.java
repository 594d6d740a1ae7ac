package io.reprise.broker.engine.state.index;

import io.reprise.broker.engine.store.VpnStore;
import io.reprise.broker.model.store.LogEntry;
import java.util.List;
import java.util.OptionalLong;

/**
 * Reads log entries (one row per commit) up to a size. Where the index knows their sizes, the database is not asked for them, which saves
 * a statement. Thread-safe; blocks on the database.
 */
public record SizedReads(VpnStore store, EntryIndex index) {

    /** See {@link VpnStore#readHeads(List, long)}. */
    public List<LogEntry> heads(List<Long> commitNos, long maxBytes) {
        return read(commitNos, maxBytes, false);
    }

    /** See {@link VpnStore#readEntries}. */
    public List<LogEntry> entries(List<Long> commitNos, long maxBytes) {
        return read(commitNos, maxBytes, true);
    }

    /** An empty result means that none of the entries exists, so it continues after a part that has been deleted. */
    private List<LogEntry> read(List<Long> commitNos, long maxBytes, boolean withBodies) {
        List<LogEntry> rows = List.of();
        int end = 0;
        while (rows.isEmpty() && end < commitNos.size()) {
            int start = end;
            boolean allKnown = true;
            for (long bytes = 0; end < commitNos.size() && bytes <= maxBytes; end++) {
                OptionalLong size = index.rowBytes(commitNos.get(end), withBodies);
                allKnown &= size.isPresent();
                bytes += size.orElse(0);
            }
            List<Long> part = commitNos.subList(start, end);
            long limit = allKnown ? VpnStore.ANY_SIZE : maxBytes;
            rows = withBodies ? store.readEntries(part, limit) : store.readHeads(part, limit);
        }
        return rows;
    }
}
