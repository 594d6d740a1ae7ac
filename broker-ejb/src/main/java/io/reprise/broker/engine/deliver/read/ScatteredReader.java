package io.reprise.broker.engine.deliver.read;

import io.reprise.broker.engine.log.BodyLocation;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.index.EntryIndex;
import io.reprise.broker.engine.state.index.SizedReads;
import io.reprise.broker.engine.store.ContentRange;
import io.reprise.broker.engine.store.VpnStore;
import io.reprise.broker.model.store.LogEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads ahead in delivery order instead of log order. A backlog of several priorities is delivered in one pass through the log
 * for each priority, so reading whole log entries (all messages of a commit) would fetch every message that often. This fetches
 * only the messages that come next.
 *
 * <p>Messages and entry metadata go into the {@link EntryCache} under negative keys, and share its bound. Special cases, such as
 * a moved, large or corrupt message, are left to the {@link MessageReader}. Thread-safe; a cache miss blocks on the database.
 */
public final class ScatteredReader {
    public static final int MAX_MESSAGES = 256;

    private static final int MAX_BYTES = 1 << 20;

    /** An entry's decoded metadata takes about this many times its stored size. */
    private static final int HEAD_EXPANSION = 8;

    /** Cached for a message that is left to the {@link MessageReader}. */
    private static final LoadedEntry DECLINED = new LoadedEntry(List.of(), null, 0);

    private final VpnStore store;
    private final EntryIndex index;
    private final EntryCache cache;
    private final SingleFlight<Long, Long> loads = new SingleFlight<>();

    ScatteredReader(VpnStore store, EntryIndex index, EntryCache cache) {
        this.store = store;
        this.index = index;
        this.cache = cache;
    }

    /**
     * Returns null if the message must be read in the ordinary way.
     *
     * @param upcoming the messages that the endpoint is likely to deliver next, in order; asked only on a miss
     */
    public @Nullable StoredContent read(long endpointId, long msgId, Supplier<List<Long>> upcoming) {
        // Sessions that miss together share one load, which may have begun too early to include this message.
        for (int attempt = 0; attempt < 2 && isMissing(msgId); attempt++) {
            if (loads.load(endpointId, () -> load(msgId, upcoming.get())) == msgId) {
                break;
            }
        }
        LoadedEntry single = cache.get(messageKey(msgId));
        MessageSlot slot = single == null ? null : single.slot(msgId);
        byte[] content = single == null ? null : single.body();
        return slot == null || content == null ? null : new StoredContent(slot, content);
    }

    /**
     * Returns the content of a message whose location the caller knows, without reading any entry's metadata. Returns null if it must be
     * read in the ordinary way, for example because it has moved.
     *
     * @param upcoming the locations of the messages that the caller will read next, by id and in order; asked only on a miss
     */
    public byte @Nullable [] readAt(long msgId, BodyLocation location, Supplier<Map<Long, BodyLocation>> upcoming) {
        if (isSmall(location) && isMissing(msgId)) {
            loads.load(messageKey(msgId), () -> loadAt(msgId, location, upcoming.get()));
        }
        LoadedEntry single = cache.get(messageKey(msgId));
        return single == null ? null : single.body();
    }

    /** Returns {@code msgId}. */
    private long loadAt(long msgId, BodyLocation location, Map<Long, BodyLocation> upcoming) {
        Map<ContentRange, Long> wanted = new LinkedHashMap<>(Map.of(rangeOf(msgId, location), msgId));
        long leftBytes = Math.min(MAX_BYTES, cache.maxReadAheadBytes());
        for (Map.Entry<Long, BodyLocation> next : upcoming.entrySet()) {
            if (leftBytes > 0 && isSmall(next.getValue()) && isMissing(next.getKey())) {
                wanted.put(rangeOf(next.getKey(), next.getValue()), next.getKey());
                leftBytes -= next.getValue().length();
            }
        }
        Map<ContentRange, byte[]> contents = store.readRanges(
                wanted.keySet().stream().filter(ScatteredReader::exists).toList());
        wanted.forEach((range, id) -> keep(id, range.location(), List.of(), contents.get(range)));
        return msgId;
    }

    private ContentRange rangeOf(long msgId, BodyLocation location) {
        EntryIndex.Location entry = index.find(msgId);
        return new ContentRange(entry.commitNo(), entry.bodyBytes(), location);
    }

    /** Compaction may have shortened the entry. */
    private static boolean exists(ContentRange range) {
        BodyLocation location = range.location();
        return location.upload() != null || location.offset() + location.length() <= range.bodyBytes();
    }

    private static boolean isSmall(BodyLocation location) {
        return location.length() > 0 && location.length() <= ReadAhead.STATEMENT_BYTES;
    }

    void awaitLoads() {
        loads.awaitRunning();
    }

    private boolean isMissing(long msgId) {
        if (cache.maxReadAheadBytes() == 0 || cache.get(messageKey(msgId)) != null) {
            return false;
        }
        EntryIndex.Location at = index.find(msgId);
        LoadedEntry entry = at.exists() ? cache.get(at.commitNo()) : null;
        MessageSlot slot = entry == null || entry.body() == null ? null : entry.slot(msgId);
        return at.exists() && (slot == null || slot.body().upload() != null);
    }

    /** Returns {@code msgId}. */
    private long load(long msgId, List<Long> upcoming) {
        Map<Long, Long> commitNos = new LinkedHashMap<>();
        commitNos.put(msgId, index.find(msgId).commitNo());
        upcoming.stream()
                .filter(this::isMissing)
                .forEach(next -> commitNos.put(next, index.find(next).commitNo()));
        long leftBytes = Math.min(MAX_BYTES, cache.maxReadAheadBytes());
        Map<Long, LoadedEntry> heads =
                heads(commitNos.values().stream().distinct().toList(), leftBytes);
        Map<ContentRange, MessageSlot> wanted = new LinkedHashMap<>();
        for (Map.Entry<Long, Long> message : commitNos.entrySet()) {
            LoadedEntry head = heads.get(message.getValue());
            if (head == null || leftBytes <= 0) {
                break;
            }
            MessageSlot slot = head.slot(message.getKey());
            if (slot == null || slot.alias() != null || slot.body().length() > ReadAhead.STATEMENT_BYTES) {
                cache.put(messageKey(message.getKey()), DECLINED);
            } else {
                wanted.put(new ContentRange(message.getValue(), head.bodyBytes(), slot.body()), slot);
                leftBytes -= slot.body().length();
            }
        }
        Map<ContentRange, byte[]> contents = store.readRanges(List.copyOf(wanted.keySet()));
        wanted.forEach((range, slot) -> keep(slot.msgId(), slot.body(), List.of(slot), contents.get(range)));
        return msgId;
    }

    private void keep(long msgId, BodyLocation location, List<MessageSlot> metadata, byte @Nullable [] content) {
        if (content != null && EntryCodec.crc32c(content, 0, content.length) == location.crc32c()) {
            cache.put(messageKey(msgId), new LoadedEntry(metadata, content));
        } else {
            cache.put(messageKey(msgId), DECLINED);
        }
    }

    private Map<Long, LoadedEntry> heads(List<Long> commitNos, long maxBytes) {
        Map<Long, LoadedEntry> heads = new HashMap<>();
        List<Long> missing = new ArrayList<>();
        for (long commitNo : commitNos) {
            LoadedEntry entry = cache.get(commitNo);
            LoadedEntry head = entry == null ? cache.get(headKey(commitNo)) : entry;
            if (head == null) {
                missing.add(commitNo);
            } else {
                heads.put(commitNo, head);
            }
        }
        for (LogEntry entry : new SizedReads(store, index).heads(missing, maxBytes / HEAD_EXPANSION)) {
            LoadedEntry head = new LoadedEntry(MessageReader.decodeSlots(entry), null, entry.bodyBytes());
            heads.put(entry.commitNo(), head);
            cache.put(headKey(entry.commitNo()), head);
        }
        return heads;
    }

    private static long messageKey(long msgId) {
        return -2 * msgId - 2;
    }

    private static long headKey(long commitNo) {
        return -2 * commitNo - 3;
    }
}
