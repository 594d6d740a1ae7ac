package io.reprise.broker.engine.deliver.read;

import io.reprise.broker.engine.state.index.EntryIndex;
import io.reprise.broker.engine.state.index.SizedReads;
import io.reprise.broker.model.store.LogEntry;
import io.reprise.broker.model.work.Uninterruptibly;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Fills the {@link EntryCache} with log entries (the messages of one commit each), and reads each only once.
 *
 * <p>For example, 15 sessions take the messages of entries 101 to 115 from a cold backlog. The first to miss claims its entry and those that
 * it will read ahead. The others find their entries claimed, and wait for that load. Thread-safe; its monitor is not held during a read.
 */
final class EntryLoader {
    private final SizedReads reads;
    private final EntryIndex index;
    private final EntryCache cache;

    /** The running loads, under each of their commit numbers. Guarded by this object's monitor. */
    private final Map<Long, Load> claims = new HashMap<>();

    /**
     * @param commitNos the missing entry, and then those to read ahead
     * @param result the entries that were read, which a small cache may have evicted already
     */
    private record Load(List<Long> commitNos, long maxBytes, CompletableFuture<Map<Long, LoadedEntry>> result) {}

    EntryLoader(SizedReads reads, EntryCache cache) {
        this.reads = reads;
        this.index = reads.index();
        this.cache = cache;
    }

    /** Returns an entry that was missing from the cache, perhaps without its body, or null if the log no longer has it. */
    @Nullable
    LoadedEntry load(EntryIndex.Location location, ReadAhead readAhead) {
        long commitNo = location.commitNo();
        while (true) {
            Load running;
            Load load;
            synchronized (this) {
                LoadedEntry cached = cache.get(commitNo);
                if (cached != null) {
                    return cached;
                }
                running = claims.get(commitNo);
                load = running == null ? claim(location, readAhead) : running;
            }
            if (running == null) {
                return run(load, location).get(commitNo);
            }
            // Another thread's load may reach its size limit before this entry.
            LoadedEntry entry = SingleFlight.await(running.result()).get(commitNo);
            if (entry != null) {
                return entry;
            }
        }
    }

    /** Reads an entry with its body, even if it is cached. */
    @Nullable
    LoadedEntry reload(long commitNo) {
        return cacheWhole(commitNo, reads.entries(List.of(commitNo), 0)).get(commitNo);
    }

    /** Waits until the loads that are in progress have ended, successfully or not. */
    void awaitRunning() {
        List<Load> running;
        synchronized (this) {
            running = List.copyOf(claims.values());
        }
        running.forEach(load -> Uninterruptibly.awaitDone(load.result(), Long.MAX_VALUE));
    }

    private Load claim(EntryIndex.Location missing, ReadAhead readAhead) {
        long budgetBytes = readAhead.budgetBytes(missing.commitNo(), index, cache);
        List<Long> commitNos = new ArrayList<>(List.of(missing.commitNo()));
        readAhead.entries(missing, budgetBytes, index).stream()
                .filter(commitNo -> !claims.containsKey(commitNo) && cache.get(commitNo) == null)
                .forEach(commitNos::add);
        Load load = new Load(commitNos, budgetBytes, new CompletableFuture<>());
        commitNos.forEach(commitNo -> claims.put(commitNo, load));
        return load;
    }

    private synchronized void release(Load load) {
        load.commitNos().forEach(claims::remove);
    }

    private Map<Long, LoadedEntry> run(Load load, EntryIndex.Location missing) {
        return SingleFlight.complete(load.result(), () -> {
            try {
                return load.maxBytes() > 0 || missing.bodyBytes() <= ReadAhead.STATEMENT_BYTES
                        ? cacheWhole(missing.commitNo(), reads.entries(load.commitNos(), load.maxBytes()))
                        : loadHead(missing.commitNo());
            } finally {
                release(load);
            }
        });
    }

    private Map<Long, LoadedEntry> loadHead(long commitNo) {
        List<LogEntry> rows = reads.heads(List.of(commitNo), 0);
        if (rows.isEmpty()) {
            return Map.of();
        }
        LoadedEntry head = new LoadedEntry(
                MessageReader.decodeSlots(rows.get(0)), null, rows.get(0).bodyBytes());
        cache.put(commitNo, head);
        return Map.of(commitNo, head);
    }

    /** Caches the missing entry last, so that the others cannot evict it. */
    private Map<Long, LoadedEntry> cacheWhole(long missingCommitNo, List<LogEntry> rows) {
        if (rows.isEmpty() || rows.get(0).commitNo() != missingCommitNo) {
            return Map.of();
        }
        LoadedEntry missing = decode(rows.get(0));
        Map<Long, LoadedEntry> loaded = new HashMap<>(Map.of(missingCommitNo, missing));
        long readAheadBytes = 0;
        for (LogEntry row : rows.subList(1, rows.size())) {
            LoadedEntry next = decode(row);
            readAheadBytes += next.weightBytes();
            if (readAheadBytes > cache.maxReadAheadBytes()) {
                break;
            }
            loaded.put(row.commitNo(), next);
            cache.put(row.commitNo(), next);
        }
        cache.put(missingCommitNo, missing);
        return loaded;
    }

    private static LoadedEntry decode(LogEntry row) {
        return new LoadedEntry(
                MessageReader.decodeSlots(row), Objects.requireNonNullElse(row.body(), MessageReader.NO_BODY));
    }
}
