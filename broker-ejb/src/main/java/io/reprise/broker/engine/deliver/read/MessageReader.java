package io.reprise.broker.engine.deliver.read;

import io.reprise.broker.engine.log.Alias;
import io.reprise.broker.engine.log.BodyLocation;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.UploadRef;
import io.reprise.broker.engine.state.index.EntryIndex;
import io.reprise.broker.engine.state.index.SizedReads;
import io.reprise.broker.engine.store.VpnStore;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageCodec;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.store.LogEntry;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads messages from the database through a bounded cache of log entries, each holding the messages of one commit.
 * Newly committed entries are cached, so a consumer that keeps up causes no reads, and a backlog of any size needs no
 * more memory than the cache. Thread-safe; a cache miss blocks on the database.
 */
public final class MessageReader {
    /** The released category, which logging configurations may name. */
    private static final System.Logger LOG = SafeLogger.of("io.reprise.broker.engine.deliver.MessageReader");

    static final byte[] NO_BODY = {};

    private final VpnStore store;
    private final EntryIndex index;
    private final EntryCache cache;
    private final EntryLoader loader;
    private final SingleFlight<Long, @Nullable LoadedEntry> bodyLoads = new SingleFlight<>();
    private final UploadBlocks uploads;
    private final ScatteredReader scattered;

    /**
     * @param cacheBytes the total size of the caches: three quarters for entries, and one quarter for large bodies,
     *     which are stored separately (uploaded)
     */
    public MessageReader(VpnStore store, EntryIndex index, long cacheBytes) {
        this.store = store;
        this.index = index;
        this.cache = new EntryCache(cacheBytes - cacheBytes / 4);
        this.loader = new EntryLoader(new SizedReads(store, index), cache);
        this.uploads = new UploadBlocks(store, cacheBytes / 4);
        this.scattered = new ScatteredReader(store, index, cache);
    }

    /** Returns the source of large bodies. */
    public LargeBody.Store bodies() {
        return new StoredBodies(store);
    }

    /** Decodes a message for a consumer, who may then read its large body. */
    public Message decode(StoredContent stored) {
        Message message = MessageCodec.decode(stored.content());
        return message.largeBody() == null ? message : message.receivedFrom(bodies());
    }

    public ScatteredReader scattered() {
        return scattered;
    }

    /** Counts the caches against a memory budget, until {@link #close}. Call it before the first read. */
    public void chargeTo(MemoryBudget budget) {
        cache.charge().open(budget);
        uploads.charge().open(budget);
    }

    /** Removes the caches from the memory budget. The reader remains usable. */
    public void close() {
        cache.charge().close();
        uploads.charge().close();
    }

    /** Forgets all that was read before this call, after waiting for the reads in progress. */
    public void clear() {
        loader.awaitRunning();
        bodyLoads.awaitRunning();
        scattered.awaitLoads();
        cache.charge().clear();
        uploads.clear();
    }

    /** Returns a message's metadata if that needs no database access. */
    public @Nullable MessageSlot cachedSlot(long msgId) {
        LoadedEntry entry = cache.get(index.findInMemory(msgId).commitNo());
        return entry == null ? null : entry.slot(msgId);
    }

    /** Returns a message if that needs no database access. Throws {@code CORRUPT_BODY} like {@link #read}. */
    public @Nullable StoredContent cached(long msgId) {
        LoadedEntry entry = cache.get(index.findInMemory(msgId).commitNo());
        MessageSlot slot = entry == null ? null : entry.slot(msgId);
        byte[] body = entry == null ? null : entry.body();
        return slot == null
                        || body == null
                        || slot.isErased()
                        || slot.alias() != null
                        || slot.body().upload() != null
                ? null
                : new StoredContent(slot, content(body, slot));
    }

    /**
     * Caches an entry that was just committed, because its messages are about to be read.
     *
     * @param uploaded the content of its messages that are stored in separate rows. It is cached too, unless it would displace much else
     */
    public void committed(long commitNo, List<MessageSlot> messages, byte[] body, Map<BodyLocation, byte[]> uploaded) {
        boolean keeps = !uploaded.isEmpty() && LoadedEntry.sizeBytes(uploaded) <= cache.maxReadAheadBytes();
        cache.put(commitNo, new LoadedEntry(messages, body, body.length, keeps ? uploaded : Map.of()));
    }

    /** Drops entries that nothing needs. Left to fill the cache, they would be copied by the garbage collector and lengthen its pauses. */
    public void forget(List<Long> commitNos) {
        cache.removeAll(commitNos);
    }

    /**
     * Reads a message.
     *
     * @return null if the log no longer has it, or its entry's metadata is corrupt
     * @throws BrokerException {@code CORRUPT_BODY} if its content is corrupt, which affects only this message
     *     [LOG.md L11]
     * @throws io.reprise.broker.engine.store.StoreUnavailableException if the database is unavailable
     */
    public @Nullable StoredContent read(long msgId) {
        return read(msgId, ReadAhead.FORWARD);
    }

    /** Like {@link #read(long)}, for random access: never reads ahead. */
    public @Nullable StoredContent readSingle(long msgId) {
        return read(msgId, ReadAhead.NONE);
    }

    /** Like {@link #read(long)}, for a reader that goes from newer to older messages. */
    @Nullable
    StoredContent readBackward(long msgId) {
        return read(msgId, ReadAhead.BACKWARD);
    }

    private @Nullable StoredContent read(long msgId, ReadAhead readAhead) {
        EntryIndex.Location location = index.find(msgId);
        return read(msgId, location.commitNo(), entryAt(location, readAhead));
    }

    private @Nullable StoredContent read(long msgId, long commitNo, @Nullable LoadedEntry entry) {
        MessageSlot slot = entry == null ? null : entry.slot(msgId);
        if (entry == null || slot == null || slot.isErased()) {
            return null;
        }
        Alias alias = slot.alias();
        if (alias != null) {
            StoredContent root = read(alias.rootMsgId());
            return root == null ? null : new StoredContent(slot, root.content());
        }
        if (slot.body().upload() != null) {
            byte[] kept = entry.uploaded(slot.body());
            return kept == null ? readUploaded(commitNo, slot) : new StoredContent(slot, kept);
        }
        byte[] body = entry.body();
        byte[] content = body == null ? readRange(commitNo, entry, slot.body()) : content(body, slot);
        return content != null
                ? new StoredContent(slot, content)
                : read(msgId, commitNo, bodyLoads.load(commitNo, () -> loadBody(commitNo, entry)));
    }

    /** Compaction may have moved the content since its location was cached. */
    private @Nullable StoredContent readUploaded(long commitNo, MessageSlot slot) {
        try {
            return new StoredContent(slot, content(NO_BODY, slot));
        } catch (BrokerException unreadable) {
            LoadedEntry current = loader.reload(commitNo);
            MessageSlot moved = current == null ? null : current.slot(slot.msgId());
            if (moved != null && moved.body().equals(slot.body())) {
                throw unreadable;
            }
            return read(slot.msgId(), commitNo, current);
        }
    }

    /** Returns null if the whole entry must be read: it is used often, was compacted meanwhile, or is damaged. */
    private byte @Nullable [] readRange(long commitNo, LoadedEntry head, BodyLocation range) {
        if (head.reads() * ReadAhead.STATEMENT_BYTES > head.bodyBytes()) {
            return null;
        }
        byte[] content = store.readBody(commitNo, head.bodyBytes(), range.offset(), range.length());
        return content != null && EntryCodec.crc32c(content, 0, content.length) == range.crc32c() ? content : null;
    }

    /** Reads only a message's metadata. */
    public @Nullable MessageSlot slot(long msgId) {
        LoadedEntry entry = entryAt(index.find(msgId), ReadAhead.FORWARD);
        return entry == null ? null : entry.slot(msgId);
    }

    /** Reads the metadata of all messages in a message's entry. */
    public List<MessageSlot> slotsBeside(long msgId) {
        LoadedEntry entry = entryAt(index.find(msgId), ReadAhead.NONE);
        return entry == null ? List.of() : entry.messages();
    }

    private @Nullable LoadedEntry entryAt(EntryIndex.Location location, ReadAhead readAhead) {
        if (!location.exists()) {
            return null;
        }
        LoadedEntry entry = cache.get(location.commitNo());
        if (entry == null) {
            entry = loader.load(location, readAhead);
        }
        if (entry != null) {
            entry.countReads(1);
        }
        return entry;
    }

    /** Returns a message's content, given its entry's body. Also works for prepared messages, which have no id. */
    public byte[] content(byte[] body, MessageSlot slot) {
        BodyLocation location = slot.body();
        byte[] content = unverifiedContent(body, location);
        if (content == null || EntryCodec.crc32c(content, 0, content.length) != location.crc32c()) {
            throw new BrokerException(
                    ErrorCode.CORRUPT_BODY,
                    "body of message " + slot.msgId() + " on '" + slot.topic() + "' in VPN '" + store.vpn()
                            + "' does not match its checksum");
        }
        return content;
    }

    /** Like {@link #content}, but ignores the checksum. Returns fewer bytes, or null, if they are missing. */
    public byte @Nullable [] unverifiedContent(byte[] body, BodyLocation location) {
        UploadRef upload = location.upload();
        return upload == null ? slice(body, location) : uploads.read(upload, location.offset(), location.length());
    }

    private static byte @Nullable [] slice(byte[] body, BodyLocation location) {
        int end = location.offset() + location.length();
        return end > body.length || location.offset() < 0 || end < location.offset()
                ? null
                : Arrays.copyOfRange(body, location.offset(), end);
    }

    private @Nullable LoadedEntry loadBody(long commitNo, LoadedEntry head) {
        LoadedEntry whole = loader.reload(commitNo);
        if (whole != null) {
            whole.countReads(head.reads());
        }
        return whole;
    }

    static List<MessageSlot> decodeSlots(LogEntry entry) {
        if (!EntryCodec.isIntact(entry.head())) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "Log entry " + entry.commitNo() + " of VPN '" + entry.vpn() + "' is damaged: messages "
                            + entry.firstMsgId() + " to " + entry.lastMsgId() + " cannot be read");
            return List.of();
        }
        return EntryCodec.decode(entry.head()).messages();
    }
}
