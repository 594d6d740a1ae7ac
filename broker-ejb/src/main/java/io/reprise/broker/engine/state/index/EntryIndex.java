package io.reprise.broker.engine.state.index;

import io.reprise.broker.engine.collection.IdRanges;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ObjIntConsumer;
import java.util.function.ToLongBiFunction;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/**
 * The index of the log: which entries (one row per commit) exist, which entry holds each message, and which
 * entries are no longer needed [LOG.md L15, L16]. The commit thread changes it, and delivery threads look up messages.
 * Guarded by its own monitor, which is held for one block or segment at a time.
 *
 * <p>Most of a large replay log is paged out, as {@link Segment}s [LOG.md L54]. No change waits for the database. A query that <em>may read</em>
 * does, and can then throw {@link io.reprise.broker.engine.store.StoreUnavailableException}.
 */
public final class EntryIndex {
    /** The unfinished block is checkpointed once its unsaved entries reach this size, so that they can be deleted. */
    private static final int MAX_UNSAVED_BYTES = 256 << 10;

    private static final int RELEASES_PER_STEP = 2_048;

    /** A message this close to the previous one is usually in the same block. */
    private static final int NEAR_IDS = 16;

    final Segments segments = new Segments();
    private final IndexDamage damage = new IndexDamage();
    final SegmentCache cache = new SegmentCache(this, segments, damage);
    final IndexBlocks blocks = new IndexBlocks(segments, this::onMerged);
    final UsageIndex usage;

    private final IndexScan scan = new IndexScan(blocks, segments, cache);
    private final CandidateBlocks reclaimable = new CandidateBlocks();
    private final LoggedIndex logged;

    private IndexBlock foundBlock = new IndexBlock(0);
    private int foundSlot;
    private boolean recounting;
    private long lastRetainedMsgId;

    /** Scattered ids that a recount adds at its end, in order. Each of many interleaved backlogs would otherwise visit every block. */
    private final Roaring64NavigableMap deferred = new Roaring64NavigableMap();

    private long entries;
    private long appendedBytes;
    private long unsavedBytes;
    private long nextMsgId = 1;

    public EntryIndex() {
        this(Comparator.naturalOrder());
    }

    /**
     * @param order the natural order of commit numbers; tests pass a comparator that counts its calls
     */
    public EntryIndex(Comparator<Long> order) {
        logged = new LoggedIndex(this, segments, cache, order);
        usage = new UsageIndex(logged);
    }

    /** Returns the replay log's part of the index. Safe to call from any thread. */
    public LoggedIndex logged() {
        return logged;
    }

    /** Returns the damaged rows that were found. Safe to call from any thread. */
    public IndexDamage damage() {
        return damage;
    }

    /** The commit number of an entry and the length of its body. */
    public record Location(long commitNo, int bodyBytes) {
        static final Location NONE = new Location(-1, 0);

        public boolean exists() {
            return commitNo >= 0;
        }
    }

    /** Returns a message's entry, for which {@code exists()} may be false. May read. Safe to call from any thread. */
    public Location find(long msgId) {
        Location known = findInMemory(msgId);
        return known.exists() ? known : cache.with(() -> segments.forMessage(msgId), () -> findInMemory(msgId));
    }

    /** Like {@link #find}, but misses a message for which it would have to read. */
    public synchronized Location findInMemory(long msgId) {
        if (locate(msgId)) {
            return foundBlock.location(foundSlot);
        }
        Segment segment = segments.forMessage(msgId);
        if (segment == null) {
            return Location.NONE;
        }
        SegmentSummary.HeldEntry held = segment.references.heldEntryOf(msgId);
        if (held != null) {
            return new Location(held.commitNo(), held.bodyBytes());
        }
        IndexBlocks cached = cache.get(segment);
        IndexBlock block = cached == null ? null : cached.forMessage(msgId);
        int slot = block == null ? -1 : block.slotOf(msgId);
        return block == null || slot < 0 ? Location.NONE : block.location(slot);
    }

    /** Returns up to {@code max} entries that precede an entry, nearest first. May read. Safe to call from any thread. */
    public List<Location> before(long commitNo, int max) {
        List<Location> found = new ArrayList<>();
        scan.descending(
                commitNo, IndexScan.READ_ALL, (block, slot) -> found.size() < max && found.add(block.location(slot)));
        return found;
    }

    /** Returns up to {@code max} entries next to an entry, nearest first, as far as they are in memory. Safe to call from any thread. */
    public List<Location> neighbours(long commitNo, boolean later, int max) {
        List<Location> found = new ArrayList<>();
        CandidateBlocks.EntryTest collect = (block, slot) -> found.size() < max && found.add(block.location(slot));
        if (later) {
            scan.ascending(commitNo + 1, Long.MAX_VALUE, scan.whileCached(), collect);
        } else {
            scan.descending(commitNo, scan.whileCached(), collect);
        }
        return found;
    }

    /** Returns whether an entry is in memory and has assigned message ids. Safe to call from any thread. */
    public synchronized boolean hasMessages(long commitNo) {
        IndexBlock block = inMemory(commitNo);
        return block != null && block.messages.get(block.slot(commitNo)) > 0;
    }

    /** Returns null unless the entry exists, and its block is paged in or cached. */
    private @Nullable IndexBlock inMemory(long commitNo) {
        Segment segment = segments.covering(commitNo);
        IndexBlocks source = segment == null ? blocks : cache.get(segment);
        return source == null ? null : source.withEntry(commitNo);
    }

    /** Returns a number of an entry, or 0 if it does not exist. May read. */
    private long read(long commitNo, ToLongBiFunction<IndexBlock, Integer> number) {
        return cache.with(() -> segments.covering(commitNo), () -> {
            IndexBlock block = inMemory(commitNo);
            return block == null ? 0 : number.applyAsLong(block, block.slot(commitNo));
        });
    }

    /**
     * Returns the size of an entry's head, with or without its body. It is unknown for an entry with uploads, which are counted together with
     * the head, for one that is not in memory, and for one that an early release indexed, until it is measured.
     */
    synchronized OptionalLong rowBytes(long commitNo, boolean withBody) {
        IndexBlock block = inMemory(commitNo);
        if (block == null) {
            return OptionalLong.empty();
        }
        int slot = block.slot(commitNo);
        long headBytes = block.usage.otherBytes.get(slot);
        return headBytes == 0 || block.has(slot, IndexBlock.UPLOADS)
                ? OptionalLong.empty()
                : OptionalLong.of(headBytes + (withBody ? block.bodyBytes.get(slot) : 0));
    }

    /** Returns the first commit from {@code from} on that has messages and is referenced. May read. Safe to call from any thread. */
    public OptionalLong firstReferenced(long from) {
        OptionalLong[] found = {OptionalLong.empty()};
        IndexScan.Policy policy = IndexScan.reading(
                segment -> segment.lastLoggedMsgId() > logged.trimmedThroughMsgId() || !segment.references.isEmpty());
        scan.ascending(from, Long.MAX_VALUE, policy, (block, slot) -> {
            if (block.messages.get(slot) > 0 && otherReferences(block, slot) + logged.loggedMessages(block, slot) > 0) {
                found[0] = OptionalLong.of(block.commitNo(slot));
            }
            return found[0].isEmpty();
        });
        return found[0];
    }

    /** Returns an entry's references besides the replay log's. */
    private long otherReferences(IndexBlock block, int slot) {
        Segment segment = segments.covering(block.firstCommitNo);
        return segment == null
                ? block.references.get(slot) - logged.references(block, slot)
                : segment.references.of(block, slot);
    }

    /** Returns the first entries of an inclusive range, until they reach {@code max} or store {@code maxBytes}. May read. */
    public List<Long> page(long from, long through, int max, long maxBytes) {
        List<Long> found = new ArrayList<>();
        long[] bytes = {0};
        scan.ascending(from, through, IndexScan.READ_ALL, (block, slot) -> {
            boolean fits = found.size() < max && bytes[0] < maxBytes;
            bytes[0] += block.storedBytes(slot);
            return fits && found.add(block.commitNo(slot));
        });
        return found;
    }

    public synchronized long entries() {
        return entries;
    }

    synchronized void load(IndexBlock block) {
        entries += block.existing;
        nextMsgId = Math.max(nextMsgId, block.nextMsgId());
        blocks.load(block);
    }

    /** Segments must be loaded before blocks, which would otherwise be merged across them. */
    synchronized void load(SegmentSummary summary) {
        SegmentSummary.Range range = summary.range();
        entries += summary.usage().entries();
        nextMsgId = Math.max(nextMsgId, range.endMsgId());
        segments.add(new Segment(summary, summary.usage().tidy() ? range.endCommitNo() : range.firstCommitNo()));
    }

    /** Returns the id after those of the entries before a block that is not loaded. */
    synchronized long nextMsgIdBefore(long firstCommitNo) {
        IndexBlock block = blocks.lastBefore(firstCommitNo);
        Segment segment = segments.before(firstCommitNo);
        int slot = block == null ? 0 : block.slot(firstCommitNo);
        return Math.max(
                block == null || slot == 0 ? 1 : block.lastMsgId(slot - 1) + 1,
                segment == null ? 1 : segment.summary.range().endMsgId());
    }

    /** Drops a block that a segment replaces. */
    void forget(IndexBlock block) {
        blocks.remove(block);
        reclaimable.remove(block);
        usage.forget(block);
        if (foundBlock == block) {
            foundBlock = new IndexBlock(0);
        }
    }

    private void onMerged(IndexBlock old, IndexBlock merged) {
        reclaimable.replace(old, merged);
        usage.replace(old, merged);
        logged.replace(old, merged);
        if (foundBlock == old) {
            foundBlock = merged;
        }
    }

    /** Adds the next entry, unless it is already indexed, and returns whether it filled its block. */
    public synchronized boolean append(
            long commitNo,
            long firstMsgId,
            int messages,
            int bodyBytes,
            int references,
            int flags,
            LoggedPart loggedPart) {
        IndexBlock known = blocks.covering(commitNo);
        IndexBlock block = known == null ? new IndexBlock(IndexBlock.firstCommitOfBlockWith(commitNo)) : known;
        if (commitNo < block.endCommitNo()) {
            return false;
        }
        int slot = (int) (commitNo - block.firstCommitNo);
        long first = messages > 0 ? firstMsgId : nextMsgId;
        while (block.filled < slot) {
            block.setFirstMsgId(block.filled++, nextMsgId);
        }
        block.setFirstMsgId(slot, first);
        if (known == null) {
            blocks.add(block);
        }
        block.messages.set(slot, messages);
        block.bodyBytes.set(slot, bodyBytes);
        block.references.set(slot, references);
        block.flags[slot] = (byte) (flags | IndexBlock.EXISTS);
        block.setLogged(slot, loggedPart);
        logged.appended(block, loggedPart);
        block.filled = slot + 1;
        block.existing++;
        entries++;
        nextMsgId = first + messages;
        classify(block, slot);
        return block.isFull();
    }

    /** Returns whether an entry was ever appended or loaded, even if it has been deleted since. */
    public synchronized boolean wasIndexed(long commitNo) {
        IndexBlock block = blocks.covering(commitNo);
        return block != null && commitNo < block.endCommitNo();
    }

    /** Sets the last entry's usage. Its {@code unreferenced} messages are needed at most by subscribers without a queue. */
    public synchronized void setEstimate(long commitNo, EntryUsage estimate, int unreferenced) {
        appendedBytes += estimate.storedBytes();
        update(commitNo, (block, slot) -> {
            block.setUsage(slot, estimate);
            block.usage.addReleases(slot, unreferenced);
            // An upload (bodies stored in separate rows) can be much larger than the part that its entry refers to.
            long bytes = block.has(slot, IndexBlock.UPLOADS) ? MAX_UNSAVED_BYTES : estimate.storedBytes();
            unsavedBytes = block.isFull() ? 0 : unsavedBytes + bytes;
        });
    }

    /** Adds a reference to the entry that holds a message. */
    public void retain(long msgId) {
        retain(msgId, msgId);
    }

    /** Adds a reference for each message of an inclusive range, in one step per entry. */
    public synchronized void retain(long firstMsgId, long lastMsgId) {
        boolean isScattered = firstMsgId == lastMsgId && Math.abs(firstMsgId - lastRetainedMsgId) > NEAR_IDS;
        lastRetainedMsgId = lastMsgId;
        if (recounting && isScattered && !deferred.contains(firstMsgId)) {
            deferred.addLong(firstMsgId);
        } else {
            addReferences(firstMsgId, lastMsgId);
        }
    }

    private void addReferences(long firstMsgId, long lastMsgId) {
        long first = firstMsgId;
        while (first <= lastMsgId) {
            long last = first;
            if (locate(first)) {
                last = Math.min(lastMsgId, foundBlock.lastMsgId(foundSlot));
                adjustReferences(foundBlock, foundSlot, (int) (last - first + 1));
                if (recounting) {
                    usage.onRecounted(foundBlock, foundSlot, first, last);
                }
            } else {
                segments.adjustMessage(first, 1);
            }
            first = last + 1;
        }
    }

    /** Releases a reference to the entry that holds a message. */
    public synchronized void release(long msgId) {
        if (locate(msgId)) {
            adjustReferences(foundBlock, foundSlot, -1);
        } else {
            segments.adjustMessage(msgId, -1);
        }
    }

    public synchronized void retainEntry(long commitNo) {
        adjustReferences(commitNo, 1);
    }

    public synchronized void releaseEntry(long commitNo) {
        adjustReferences(commitNo, -1);
    }

    /** Trims the replay log up to an id. A large trim leaves most of its references to {@link #releaseTrimmed}. */
    public synchronized void trim(long throughMsgId, long messages, long sizeBytes) {
        logged.trim(throughMsgId, messages, sizeBytes);
        releaseTrimmed();
    }

    /** Releases the references of some trimmed messages, and returns whether there were any [LOG.md L53]. */
    synchronized boolean releaseTrimmed() {
        return logged.releaseTrimmed(
                RELEASES_PER_STEP, (block, slot, released) -> adjustReferences(block, slot, (int) -released));
    }

    /** Points {@link #foundBlock} and {@link #foundSlot} at a message's entry. Lookups come in runs, so the last result is tried first. */
    private boolean locate(long msgId) {
        int near = foundBlock.slotNear(foundSlot, msgId);
        if (near >= 0) {
            foundSlot = near;
            return true;
        }
        IndexBlock block = blocks.forMessage(msgId);
        int slot = block == null ? -1 : block.slotOf(msgId);
        if (block == null || slot < 0) {
            return false;
        }
        foundBlock = block;
        foundSlot = slot;
        return true;
    }

    private void adjustReferences(long commitNo, int delta) {
        IndexBlock block = blocks.withEntry(commitNo);
        if (block != null) {
            adjustReferences(block, block.slot(commitNo), delta);
        } else {
            segments.adjustEntry(commitNo, delta);
        }
    }

    private void adjustReferences(IndexBlock block, int slot, int delta) {
        if ((block.flags[slot] & IndexBlock.EXISTS) == 0) {
            return;
        }
        if (recounting) { // A recount classifies all entries once, when it ends.
            block.references.set(slot, block.references.get(slot) + delta);
            return;
        }
        usage.subtract(block, slot);
        block.references.set(slot, block.references.get(slot) + delta);
        if (delta < 0) {
            block.usage.addReleases(slot, -delta);
            block.usage.scrubbed.clear(slot);
        }
        classify(block, slot);
    }

    void classify(IndexBlock block, int slot) {
        usage.add(block, slot);
        if (block.isReclaimable(slot)) {
            reclaimable.add(block);
        }
    }

    /** Returns an entry's reference count, which is 0 if it is unneeded or does not exist. May read. */
    int references(long commitNo) {
        return (int) read(commitNo, (block, slot) -> otherReferences(block, slot) + logged.references(block, slot));
    }

    /**
     * Starts the recount after a recovery, by clearing all references except those of the replay log, which follow from
     * its totals. {@link #endRecount} must follow.
     */
    public synchronized void beginRecount(LogTotals log) {
        recounting = true;
        segments.all().forEach(segment -> segment.references.beginRecount());
        logged.recount(blocks.all(), log.trimmedThroughMsgId(), log.messages(), log.sizeBytes());
        long[] references = new long[IndexBlock.ENTRIES];
        for (IndexBlock block : blocks.all()) {
            boolean untrimmed = block.firstMsgId(0) > log.trimmedThroughMsgId();
            for (int slot = 0; slot < block.filled; slot++) {
                references[slot] = untrimmed ? block.addedToLog(slot) : logged.loggedMessages(block, slot);
                usage.beginRecount(block, slot);
            }
            block.references.setAll(references, block.filled);
        }
    }

    /** Returns the key of the checkpoint row that covers a commit. */
    public static long firstCommitOfBlockWith(long commitNo) {
        return IndexBlock.firstCommitOfBlockWith(commitNo);
    }

    public synchronized void endRecount() {
        IdRanges ranges = new IdRanges((lane, first, last) -> addReferences(first, last));
        deferred.forEach(msgId -> ranges.visit(0, msgId));
        ranges.flush();
        deferred.clear();
        recounting = false;
        usage.endRecount();
        for (IndexBlock block : blocks.all()) {
            for (int slot = 0; slot < block.filled; slot++) {
                if (block.has(slot, IndexBlock.PER_REFERENCE)) {
                    block.set(slot, IndexBlock.UNMEASURED, true);
                }
                classify(block, slot);
            }
        }
        segments.all().forEach(segment -> usage.add(segment, 1));
        segments.endRecount();
    }

    /** Returns up to {@code max} unreferenced entries below {@code tailFrom}, in ascending order. */
    public synchronized List<Long> unreferenced(long tailFrom, int max) {
        return reclaimable.select(0, tailFrom, max, IndexBlock::isReclaimable);
    }

    /** Returns whether an unreferenced entry has uploads, which must be deleted with it. */
    public synchronized boolean hasUploads(long commitNo) {
        IndexBlock block = blocks.withEntry(commitNo);
        return block != null && (block.flags[block.slot(commitNo)] & IndexBlock.UPLOADS) != 0;
    }

    /** Returns the entries that have uploads, in ascending order. May read. */
    public List<Long> withUploads() {
        List<Long> found = new ArrayList<>();
        scan.ascending(
                0,
                Long.MAX_VALUE,
                IndexScan.reading(segment -> segment.summary.usage().hasUploads()),
                (block, slot) -> !block.has(slot, IndexBlock.UPLOADS) || found.add(block.commitNo(slot)));
        return found;
    }

    /** Removes entries that were deleted from the database. Returns the first commit numbers of the changed checkpoint rows. */
    public synchronized Set<Long> removeEntries(List<Long> commitNos) {
        Set<Long> changed = new TreeSet<>();
        for (long commitNo : commitNos) {
            IndexBlock block = blocks.withEntry(commitNo);
            if (block != null) {
                int slot = block.slot(commitNo);
                usage.subtract(block, slot);
                changed.add(IndexBlock.firstCommitOfBlockWith(commitNo));
                block.flags[slot] = 0;
                block.existing--;
                entries--;
                blocks.removeIfSpent(block);
            }
        }
        changed.forEach(blocks::mergeAround);
        return changed;
    }

    /** Returns up to {@code max} entries of a range that are worth compacting, or may be [LOG.md L16]. */
    public synchronized List<Long> dueForCompaction(long from, long tailFrom, int max) {
        return usage.dueForCompaction(from, tailFrom, max);
    }

    /** Returns up to {@code max} entries that are not due for compaction, but may need fewer bytes now. */
    public synchronized List<Long> changedSinceMeasured(long tailFrom, int max) {
        return usage.changedSinceMeasured(tailFrom, max);
    }

    /** Returns up to {@code max} entries of an inclusive range that may hold any unneeded content, however little [LOG.md L16]. May read. */
    public List<Long> unscrubbed(long from, long through, int max) {
        List<Long> found = new ArrayList<>();
        IndexScan.Policy policy = IndexScan.reading(segment -> segment.firstUnscrubbedCommitNo < segment.endCommitNo()
                && segment.firstMsgId() > logged.trimmedThroughMsgId());
        scan.ascending(from, through, policy, (block, slot) -> {
            // Trimmed entries wait for their release, after which most are deleted.
            if (usage.isUnscrubbed(block, slot)
                    && !logged.awaitsRelease(block, slot)
                    && !segments.isScrubbed(block.commitNo(slot))) {
                found.add(block.commitNo(slot));
            }
            return found.size() < max;
        });
        return found;
    }

    /** Leaves an entry out of {@link #unscrubbed} until it releases a reference. Call it before the scrub, so that no release is missed. */
    public synchronized void markScrubbed(long commitNo) {
        update(commitNo, (block, slot) -> block.usage.scrubbed.set(slot));
    }

    /** Returns an upper bound on the blocks that the next searches to reclaim, compact or measure examine. */
    synchronized int candidateBlocks() {
        return reclaimable.size() + usage.candidateBlocks();
    }

    synchronized int blockCount() {
        return blocks.all().size();
    }

    /** Returns the stored and needed bytes. Safe to call from any thread. */
    public synchronized StorageUsage storage() {
        return new StorageUsage(usage.storedBytes(), usage.neededBytes(), appendedBytes);
    }

    /** Returns whether an entry is referenced, or was written by a takeover and so is never deleted. All in a segment count as alive. */
    public synchronized boolean isAlive(long commitNo) {
        IndexBlock block = blocks.withEntry(commitNo);
        return block == null ? isPagedOut(commitNo) : block.isAlive(block.slot(commitNo));
    }

    public synchronized boolean isPagedOut(long commitNo) {
        return segments.covering(commitNo) != null;
    }

    /** Returns the stored bytes of an entry and its uploads, or 0 if it does not exist. May read. */
    public long storedBytes(long commitNo) {
        return read(commitNo, IndexBlock::storedBytes);
    }

    /** Returns how many references to an entry were released since it was measured. */
    public synchronized long releases(long commitNo) {
        IndexBlock block = blocks.withEntry(commitNo);
        return block == null ? 0 : block.usage.releases.get(block.slot(commitNo));
    }

    /**
     * Records a measurement, and returns whether it is the entry's first.
     *
     * @param measured null if the entry is damaged, in which case all of it counts as needed
     * @param releases the {@link #releases} that the measurement reflects
     */
    public synchronized boolean recordMeasurement(long commitNo, @Nullable EntryUsage measured, long releases) {
        IndexBlock existing = blocks.withEntry(commitNo);
        boolean first = existing != null && existing.has(existing.slot(commitNo), IndexBlock.UNMEASURED);
        update(commitNo, (block, slot) -> {
            block.set(slot, IndexBlock.UNMEASURED, false);
            block.usage.addReleases(slot, -releases);
            if (measured == null) {
                block.usage.wasteBytes.set(slot, 0);
            } else {
                block.setUsage(slot, measured);
            }
        });
        return first;
    }

    public synchronized void recordRewrite(long commitNo, EntryUsage rewritten, boolean hasUploads) {
        update(commitNo, (block, slot) -> {
            block.set(slot, IndexBlock.UPLOADS, hasUploads);
            block.setUsage(slot, rewritten);
        });
    }

    /** If the entry is paged out, the change waits until it is paged in. */
    void update(long commitNo, ObjIntConsumer<IndexBlock> change) {
        IndexBlock block = blocks.withEntry(commitNo);
        if (block != null) {
            int slot = block.slot(commitNo);
            usage.subtract(block, slot);
            change.accept(block, slot);
            classify(block, slot);
        } else {
            segments.defer(commitNo, change);
        }
    }

    public synchronized byte[] serialize(long firstCommitNo) {
        return IndexBlockCodec.encode(Objects.requireNonNull(blocks.covering(firstCommitNo)), firstCommitNo);
    }

    /** Returns whether the last block should be checkpointed before it is full. */
    public synchronized boolean shouldSaveOpenBlock() {
        return unsavedBytes >= MAX_UNSAVED_BYTES;
    }

    /** Records that later checkpoints contain the last block's entries. Returns its first commit number. */
    public synchronized long saveOpenBlock() {
        IndexBlock open = blocks.last();
        open.saved = open.filled;
        unsavedBytes = 0;
        return IndexBlock.firstCommitOfBlockWith(open.endCommitNo() - 1);
    }

    public synchronized boolean hasBlock(long firstCommitNo) {
        IndexBlock block = blocks.covering(firstCommitNo);
        return block != null && (!block.isMerged() || block.existingIn(firstCommitNo) > 0);
    }

    /** Returns the last block's first commit that no checkpoint contains. Recovery must not start later. */
    public synchronized long firstUnsavedCommitNo(long lastCommitNo) {
        long start = IndexBlock.firstCommitOfBlockWith(lastCommitNo);
        IndexBlock block = blocks.covering(start);
        return block == null ? start : start + (block.isFull() ? IndexBlock.ENTRIES : block.saved);
    }
}
