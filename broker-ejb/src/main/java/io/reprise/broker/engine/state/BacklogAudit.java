package io.reprise.broker.engine.state;

import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.index.EntryIndex;
import io.reprise.broker.engine.store.VpnStore;
import io.reprise.broker.model.store.LogEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.roaringbitmap.longlong.LongIterator;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/** Compares a backlog with the stored message metadata, to find unreadable messages and the quota that they use. */
public final class BacklogAudit {
    private static final int HEADS_PER_READ = 128;

    private final Roaring64NavigableMap msgIds = new Roaring64NavigableMap();
    private final long countedBytes;

    /** Copies the ids of a backlog and of those that share its byte count. Call it on the thread that owns the state. */
    public BacklogAudit(EndpointState endpoint, int generation) {
        endpoint.generationsOfRole(generation)
                .forEach(sameRoleGeneration ->
                        endpoint.forEach(sameRoleGeneration, (lane, msgId) -> msgIds.addLong(msgId)));
        countedBytes = endpoint.bytesOfRole(generation);
    }

    /** The unreadable ids, ascending, and the backlog's byte count minus its readable messages' sizes. */
    public record Result(List<Long> unreadable, long unexplainedBytes) {
        /** Divides the quota usage that no readable message accounts for evenly among the unreadable ones. */
        public Map<Long, Integer> estimatedSizes() {
            Map<Long, Integer> sizes = new HashMap<>();
            long remaining = Math.max(0, unexplainedBytes);
            for (long msgId : unreadable) {
                int size = (int) Math.min(Integer.MAX_VALUE, remaining / (unreadable.size() - sizes.size()));
                sizes.put(msgId, size);
                remaining -= size;
            }
            return sizes;
        }
    }

    public boolean contains(long msgId) {
        return msgIds.contains(msgId);
    }

    /** Reads the metadata of every commit that holds one of the messages. Thread-safe; blocks on the database. */
    public Result run(VpnStore store, EntryIndex index) {
        List<Long> unreadable = new ArrayList<>();
        long unexplained = countedBytes;
        for (LongIterator ids = msgIds.getLongIterator(); ids.hasNext(); ) {
            Set<Long> page = new LinkedHashSet<>();
            Set<Long> commitNos = new LinkedHashSet<>();
            while (ids.hasNext() && commitNos.size() < HEADS_PER_READ) {
                long msgId = ids.next();
                page.add(msgId);
                commitNos.add(index.find(msgId).commitNo());
            }
            for (LogEntry entry : store.readHeads(List.copyOf(commitNos), VpnStore.ANY_SIZE)) {
                unexplained -= removeReadable(entry, page);
            }
            unreadable.addAll(page);
        }
        return new Result(unreadable, unexplained);
    }

    private static long removeReadable(LogEntry entry, Set<Long> page) {
        long bytes = 0;
        if (EntryCodec.isIntact(entry.head())) {
            for (MessageSlot slot : EntryCodec.decode(entry.head()).messages()) {
                bytes += page.remove(slot.msgId()) ? slot.sizeBytes() : 0;
            }
        }
        return bytes;
    }
}
