package io.reprise.broker.engine.store;

import io.reprise.broker.engine.log.BodyLocation;
import io.reprise.broker.engine.log.UploadRef;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.store.EntryBlock;
import io.reprise.broker.model.store.LogEntry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The storage of one VPN for one period (epoch) in which this server owns it. A takeover creates it [LOG.md L7], and
 * its owner closes it. An <em>entry</em> is one commit's row in the log. Its <em>head</em> is its metadata column, and
 * its body holds the messages' content. Each method states which thread may call it.
 *
 * <p>Every method except {@link #append} may throw {@link StoreUnavailableException}, after which the call may be
 * retried, or {@link FencedException}, after which this owner must step down.
 */
public interface VpnStore extends AutoCloseable {
    /** The limit of a read whose caller has bounded its size. Any other limit costs a statement that asks for the sizes. */
    long ANY_SIZE = Long.MAX_VALUE;

    String vpn();

    /** Returns the ownership epoch, which increases with each takeover. */
    long epoch();

    /** Returns the commit number of the entry that this takeover wrote. The first append uses the next number. */
    long openingCommitNo();

    /** Returns the node that owned the VPN in an epoch, or an empty string if that is unknown. Any thread. */
    String nodeOf(long epoch);

    /** Returns the limit for a row's head plus body, derived from {@code max_allowed_packet} [LOG.md L3]. */
    long maxRowBytes();

    /**
     * Writes one entry with one autocommit statement on the committer's connection [LOG.md L1, L2, L9]. After any error
     * other than a duplicate key, it resends the same bytes over new connections until this entry or another is stored
     * under the commit number.
     *
     * <p>Blocks while the database is unavailable; {@link #interruptAppend()} ends the wait. Committer thread only.
     *
     * @return {@code COMMITTED}; {@code FENCED}; {@code REFUSED} if the database definitely rejected the entry, in
     *     which case an empty entry has taken its number so that it cannot appear later; or {@code ABANDONED} if the
     *     wait was interrupted and the outcome is unknown
     */
    AppendResult append(LogEntry entry);

    /** Makes a waiting {@link #append} return ABANDONED. Any thread. */
    void interruptAppend();

    /**
     * Writes configuration entities and then the entry, in one transaction [LOG.md L6]. Committer thread only.
     *
     * @param change writes the entities; an exception rolls the whole transaction back
     * @return the same results as {@link #append}
     */
    AppendResult appendWithConfiguration(LogEntry entry, Consumer<ConfigurationWrites> change);

    /** Reads the entries of an inclusive range, in order and without bodies. Any thread. */
    List<LogEntry> readHeads(long fromCommitNo, long toCommitNo);

    /**
     * Reads the given entries in the given order and without bodies, skipping those that do not exist. Stops once the
     * heads exceed {@code maxBytes}. Any thread.
     *
     * @param commitNos at most 1,024, without duplicates
     */
    List<LogEntry> readHeads(List<Long> commitNos, long maxBytes);

    /** Like {@link #readHeads(List, long)}, with the bodies, which count towards {@code maxBytes}. */
    List<LogEntry> readEntries(List<Long> commitNos, long maxBytes);

    /** Reads one complete entry. Any thread. */
    Optional<LogEntry> readEntry(long commitNo);

    /** Reads the complete entries of an inclusive range in order, with one statement. The caller bounds their size. Any thread. */
    List<LogEntry> scanEntries(long fromCommitNo, long toCommitNo);

    /** Reads a range of an entry's body. Returns null if the entry is gone, or its body no longer has {@code bodyBytes}. Any thread. */
    byte @Nullable [] readBody(long commitNo, int bodyBytes, int offset, int length);

    /**
     * Reads the content of several messages, as an optimisation. A range may be left out, and its bytes may be wrong if compaction has
     * moved it, so the caller must verify the checksums. Any thread.
     */
    default Map<ContentRange, byte[]> readRanges(List<ContentRange> ranges) {
        Map<ContentRange, byte[]> contents = new HashMap<>();
        for (ContentRange range : ranges) {
            BodyLocation location = range.location();
            UploadRef upload = location.upload();
            byte[] content = upload == null
                    ? readBody(range.commitNo(), range.bodyBytes(), location.offset(), location.length())
                    : readUpload(upload, location.offset(), location.length());
            if (content != null) {
                contents.put(range, content);
            }
        }
        return contents;
    }

    /**
     * Stores and commits a large body as chunk rows, ahead of its entry [LOG.md L4]. Runs on the caller's thread.
     *
     * @return the upload's id, unique in this epoch
     */
    long upload(byte[] content);

    /** Returns an id, unique in this epoch, for an upload that {@link #appendUpload} stores. Any thread; never blocks. */
    long newUpload();

    /**
     * Stores the next chunk of an upload of this epoch, and checks the owner's epoch [LOG.md L8, L32]. Runs on the
     * caller's thread.
     */
    void appendUpload(long upload, int chunkNo, byte[] chunk);

    /**
     * Reads {@code length} bytes of an upload from {@code offset}, or fewer if it ends earlier. Returns null if there
     * are none. Any thread.
     */
    byte @Nullable [] readUpload(UploadRef upload, int offset, int length);

    /** Returns an upload's length in bytes, or 0 if it does not exist. Any thread. */
    long uploadLength(UploadRef upload);

    /**
     * Deletes uploads that no entry refers to any more, and the chunks left by failed uploads and deletions. Checks the
     * owner's epoch [LOG.md L8]. Called by background tasks.
     */
    void deleteUploads(List<UploadRef> uploads);

    /**
     * Deletes entries whose messages are no longer needed, at most 100 per statement [LOG.md L18]. Checks the owner's
     * epoch. Called by background tasks.
     */
    void deleteEntries(List<Long> commitNos);

    /**
     * Replaces an entry with its compacted form, under the same commit number and nonce [LOG.md L16]. Checks the
     * owner's epoch. Called by background tasks.
     */
    default void rewriteEntry(LogEntry compacted) {
        rewriteEntries(List.of(compacted));
    }

    /** Rewrites several entries in one transaction; see {@link #rewriteEntry}. */
    void rewriteEntries(List<LogEntry> compacted);

    /**
     * Writes a checkpoint batch and the new {@code tail_from} in one transaction, which checks the owner's epoch
     * [LOG.md L8, L15]. Called by background tasks.
     */
    void writeCheckpoint(CheckpointBatch batch);

    /**
     * Streams all checkpoint rows to the consumer: backlogs, totals, delivery state, publisher sequences, client
     * sessions, prepared XA branches and the entry index. The index's segments come before its blocks, and the blocks
     * that they cover are left out [LOG.md L54]. Called by the recovering thread.
     */
    CheckpointHeader loadCheckpoint(Consumer<Object> rows);

    /** Reads the index blocks that start from one commit to before another, in order. The caller bounds their size. Any thread. */
    List<EntryBlock> readEntryBlocks(long fromCommitNo, long endCommitNo);

    /**
     * Loads the configuration entities: the VPN, its endpoints, subscriptions, replay log, replay log filters and
     * objects. Called by the recovering thread.
     */
    List<Object> loadConfiguration();

    /** Returns the blocks of the message history. Any thread; never blocks. */
    MessageHistoryTable messageHistory();

    /** Returns the stored record of acknowledgements. Any thread; never blocks. */
    AckTable acks();

    /** Any thread; never blocks. */
    ErasureTable erasures();

    /** Returns the database's epoch milliseconds, to confirm jumps of the clock [LOG.md L20]. Any thread. */
    long databaseMillis();

    /**
     * Returns whether this epoch still owns the VPN and the database still has all its writes. Updates {@link #status}
     * [LOG.md L9, L10]. Any thread.
     */
    boolean verifyOwnership();

    /** Returns the result of the latest database checks. Any thread; never blocks or throws. */
    default StoreStatus status() {
        return StoreStatus.UNMONITORED;
    }

    /** Deletes the uploads of former owners that are not in {@code referenced}, and returns their number. A background thread. */
    int sweepUploads(java.util.Set<UploadRef> referenced);

    /** Any thread; never blocks. */
    SlotStore slots();

    /** Returns the level whose formats may be written. It can rise at any time [LOG.md L37]. Any thread; never blocks. */
    FormatLevel formatLevel();

    @Override
    void close();
}
