package io.reprise.broker.engine.deliver.read;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A size-bounded LRU cache of log entries, each holding the messages of one commit. Eviction is by recency, not
 * frequency, because a log is read sequentially: a frequency-based policy such as TinyLFU would keep consumed entries
 * and evict read-ahead entries before their use. Thread-safe; its monitor is held only briefly.
 */
final class EntryCache {
    private final long maxBytes;
    private final Map<Long, LoadedEntry> entries = new LinkedHashMap<>(256, 0.75f, true);
    private final CacheMemoryUsage charge = new CacheMemoryUsage(this::sizeBytes, this::shrinkTo);
    private long bytes;

    /**
     * @param maxBytes the size limit. Unless it is 0, a single larger entry stays until the memory budget needs its room
     */
    EntryCache(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Returns how much may be read ahead without evicting the entry that is needed first. */
    long maxReadAheadBytes() {
        return maxBytes / 4;
    }

    synchronized @Nullable LoadedEntry get(long commitNo) {
        return entries.get(commitNo);
    }

    CacheMemoryUsage charge() {
        return charge;
    }

    private synchronized long sizeBytes() {
        return bytes;
    }

    void put(long commitNo, LoadedEntry entry) {
        add(commitNo, entry);
        charge.grown();
    }

    private synchronized void add(long commitNo, LoadedEntry entry) {
        LoadedEntry previous = entries.put(commitNo, entry);
        bytes += entry.weightBytes() - (previous == null ? 0 : previous.weightBytes());
        shrinkTo(maxBytes > 0 ? Math.max(maxBytes, entry.weightBytes()) : 0);
    }

    void removeAll(List<Long> commitNos) {
        commitNos.forEach(this::remove);
        charge.shrunk();
    }

    private synchronized void remove(long commitNo) {
        LoadedEntry removed = entries.remove(commitNo);
        bytes -= removed == null ? 0 : removed.weightBytes();
    }

    private synchronized void shrinkTo(long limitBytes) {
        Iterator<LoadedEntry> eldest = entries.values().iterator();
        while (bytes > limitBytes) {
            bytes -= eldest.next().weightBytes();
            eldest.remove();
        }
    }
}
