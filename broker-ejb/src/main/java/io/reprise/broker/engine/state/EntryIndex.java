package io.reprise.broker.engine.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Which entries the log holds, in which of them a message lies, and which nobody needs any more [LOG.md L15, L16]. The
 * committer changes it; delivery threads look messages up. Guarded by its own monitor, held for microseconds.
 */
public final class EntryIndex {
    private final TreeMap<Long, IndexBlock> byCommit = new TreeMap<>();
    private final TreeMap<Long, IndexBlock> byMsgId = new TreeMap<>();
    private final CandidateBlocks reclaimable = new CandidateBlocks();
    private final CandidateBlocks compactable = new CandidateBlocks();

    private final LoggedIndex logged;

    private IndexBlock foundBlock = new IndexBlock(0);
    private int foundSlot;
    private boolean recounting;
    private long entries;
    private long nextMsgId = 1;

    EntryIndex() {
        this(Comparator.naturalOrder());
    }

    /** @param order of commit numbers, by which blocks with logged entries are found: the natural one, watched by whom it concerns */
    EntryIndex(Comparator<Long> order) {
        logged = new LoggedIndex(this, order);
    }

    /** What of it the replay log holds. Any thread. */
    public LoggedIndex logged() {
        return logged;
    }

    /**
     * An entry's place.
     *
     * @param commitNo its number
     * @param bodyBytes how long its body is
     */
    public record Location(long commitNo, int bodyBytes) {
        static final Location NONE = new Location(-1, 0);

        public boolean exists() {
            return commitNo >= 0;
        }
    }

    /** Where the message lies; {@code exists() == false} if no entry has it. Any thread. */
    public synchronized Location find(long msgId) {
        return locate(msgId)
                ? new Location(foundBlock.firstCommitNo + foundSlot, foundBlock.bodyBytes.getInt(foundSlot))
                : Location.NONE;
    }

    /** Returns up to {@code max} entries that precede an entry, nearest first. Any thread. */
    public synchronized List<Location> before(long commitNo, int max) {
        List<Location> found = new ArrayList<>(max);
        for (IndexBlock block :
                byCommit.headMap(commitNo, false).descendingMap().values()) {
            for (int slot = (int) Math.min(block.filled, commitNo - block.firstCommitNo) - 1; slot >= 0; slot--) {
                if (found.size() == max) {
                    return found;
                }
                if ((block.flags[slot] & IndexBlock.EXISTS) != 0) {
                    found.add(new Location(block.firstCommitNo + slot, block.bodyBytes.getInt(slot)));
                }
            }
        }
        return found;
    }

    /** How many entries the log holds. */
    public synchronized long entries() {
        return entries;
    }

    synchronized void load(IndexBlock block) {
        byCommit.put(block.firstCommitNo, block);
        // Blocks come in any order. One without a message begins at the same id as the next, which has it.
        byMsgId.merge(
                block.firstMsgId(0),
                block,
                (known, loaded) -> loaded.firstCommitNo > known.firstCommitNo ? loaded : known);
        entries += block.existing;
        nextMsgId = Math.max(
                nextMsgId, block.firstMsgId(IndexBlock.ENTRIES - 1) + block.messages.getInt(IndexBlock.ENTRIES - 1));
    }

    /** Notes a new entry, the next in order; whether it filled its block. One that is there already is left as it is. */
    synchronized boolean append(
            long commitNo,
            long firstMsgId,
            int messages,
            int bodyBytes,
            int references,
            int flags,
            LoggedPart loggedPart) {
        long blockStart = IndexBlock.firstCommitOfBlockWith(commitNo);
        IndexBlock block = byCommit.computeIfAbsent(blockStart, IndexBlock::new);
        int slot = block.slot(commitNo);
        if (slot < block.filled) {
            return false;
        }
        long first = messages > 0 ? firstMsgId : nextMsgId;
        while (block.filled < slot) {
            block.setFirstMsgId(block.filled++, nextMsgId);
        }
        if (slot == 0 || block.existing == 0) {
            byMsgId.put(block.filled == 0 ? first : block.firstMsgId(0), block);
        }
        block.setFirstMsgId(slot, first);
        block.messages.set(slot, messages);
        block.bodyBytes.set(slot, bodyBytes);
        block.references.set(slot, references);
        block.flags[slot] = (byte) (flags | IndexBlock.EXISTS);
        block.log(slot, loggedPart);
        logged.appended(block, loggedPart);
        block.filled = slot + 1;
        block.existing++;
        entries++;
        nextMsgId = first + messages;
        classify(block, slot);
        return block.isFull();
    }

    /** One more reference to the entry a message lies in. */
    synchronized void refer(long msgId) {
        changeEntryOf(msgId, 1);
    }

    /** One reference fewer to the entry a message lies in. */
    synchronized void release(long msgId) {
        changeEntryOf(msgId, -1);
    }

    /** One more reference to an entry as such. */
    synchronized void referEntry(long commitNo) {
        change(commitNo, 1);
    }

    /** One reference fewer to an entry as such. */
    synchronized void releaseEntry(long commitNo) {
        change(commitNo, -1);
    }

    /**
     * The replay log gives up what it holds up to an id: a reference for each message.
     *
     * @param messages how many those are
     * @param sizeBytes their bytes
     */
    synchronized void trim(long throughMsgId, long messages, long sizeBytes) {
        logged.trim(throughMsgId, messages, sizeBytes, (block, slot, gone) -> change(block, slot, (int) -gone));
    }

    private void changeEntryOf(long msgId, int by) {
        if (locate(msgId)) {
            change(foundBlock, foundSlot, by);
        }
    }

    /** Points {@link #foundBlock} and {@link #foundSlot} at a message's entry. Lookups come in runs, so the last result is tried first. */
    private boolean locate(long msgId) {
        if (foundBlock.holds(foundSlot, msgId)) {
            return true;
        }
        if (foundBlock.holds(foundSlot + 1, msgId)) {
            foundSlot++;
            return true;
        }
        Map.Entry<Long, IndexBlock> floor = byMsgId.floorEntry(msgId);
        int slot = floor == null ? -1 : floor.getValue().slotOf(msgId);
        if (floor == null || slot < 0) {
            return false;
        }
        foundBlock = floor.getValue();
        foundSlot = slot;
        return true;
    }

    private void change(long commitNo, int by) {
        IndexBlock block = commitNo < 0 ? null : byCommit.get(IndexBlock.firstCommitOfBlockWith(commitNo));
        if (block != null) {
            change(block, block.slot(commitNo), by);
        }
    }

    private void change(IndexBlock block, int slot, int by) {
        if ((block.flags[slot] & IndexBlock.EXISTS) == 0) {
            return;
        }
        block.references.set(slot, block.references.get(slot) + by);
        // An entry that is referred to again can go from dead to mostly dead. A recount classifies at its end.
        if (!recounting) {
            classify(block, slot);
        }
    }

    private void classify(IndexBlock block, int slot) {
        if (block.isDead(slot)) {
            reclaimable.add(block);
        } else if (block.isMostlyDead(slot)) {
            compactable.add(block);
        }
    }

    /** What keeps an entry alive; 0 if it is dead or not there. */
    synchronized int references(long commitNo) {
        IndexBlock block = byCommit.get(IndexBlock.firstCommitOfBlockWith(commitNo));
        return block == null ? 0 : block.references.getInt(block.slot(commitNo));
    }

    /**
     * Forgets all references but the replay log's, which are those it has by these totals, to count them anew after a recovery; then
     * {@link #buryUnreferenced}.
     */
    synchronized void forgetReferences(LogTotals log) {
        recounting = true;
        logged.recount(byCommit.values(), log.trimmedThroughMsgId(), log.messages(), log.sizeBytes());
        for (IndexBlock block : byCommit.values()) {
            for (int slot = 0; slot < block.filled; slot++) {
                block.references.set(slot, (int) logged.held(block, slot));
            }
        }
    }

    synchronized void buryUnreferenced() {
        recounting = false;
        for (IndexBlock block : byCommit.values()) {
            for (int slot = 0; slot < block.filled; slot++) {
                classify(block, slot);
            }
        }
    }

    /** Entries below {@code tailFrom} that nobody needs, at most {@code max}, rising. */
    public synchronized List<Long> dead(long tailFrom, int max) {
        return reclaimable.select(tailFrom, max, IndexBlock::isDead);
    }

    /** Whether an entry has content in uploads, which go with it. */
    public synchronized boolean hasUploads(long commitNo) {
        IndexBlock block = byCommit.get(IndexBlock.firstCommitOfBlockWith(commitNo));
        return block != null && (block.flags[block.slot(commitNo)] & IndexBlock.UPLOADS) != 0;
    }

    /** The entries with content in uploads, rising. */
    public synchronized List<Long> withUploads() {
        List<Long> result = new ArrayList<>();
        for (IndexBlock block : byCommit.values()) {
            for (int slot = 0; slot < block.filled; slot++) {
                if ((block.flags[slot] & IndexBlock.EXISTS) != 0 && (block.flags[slot] & IndexBlock.UPLOADS) != 0) {
                    result.add(block.firstCommitNo + slot);
                }
            }
        }
        return result;
    }

    /** Entries were deleted from the database; the first commit numbers of blocks that are now empty and gone. */
    synchronized List<Long> forget(List<Long> commitNos) {
        List<Long> emptied = new ArrayList<>();
        for (long commitNo : commitNos) {

            IndexBlock block = byCommit.get(IndexBlock.firstCommitOfBlockWith(commitNo));
            int slot = block == null ? -1 : block.slot(commitNo);
            if (block == null || (block.flags[slot] & IndexBlock.EXISTS) == 0) {
                continue;
            }
            block.flags[slot] = 0;
            block.existing--;
            entries--;
            if (block.existing == 0 && block.isFull()) {
                byCommit.remove(block.firstCommitNo);
                byMsgId.remove(block.firstMsgId(0), block);
                emptied.add(block.firstCommitNo);
            }
        }
        return emptied;
    }

    /**
     * Returns up to {@code max} entries before {@code tailFrom} that are worth compacting [LOG.md L16].
     *
     * @param leastBodyBytes must be the same in every call, because smaller entries are not examined again
     */
    public synchronized List<Long> mostlyDead(long tailFrom, int leastBodyBytes, int max) {
        return compactable.select(
                tailFrom,
                max,
                (block, slot) -> block.bodyBytes.get(slot) >= leastBodyBytes && block.isMostlyDead(slot));
    }

    /** Returns how many blocks the next {@link #dead} and {@link #mostlyDead} examine at most. */
    synchronized int candidateBlocks() {
        return reclaimable.size() + compactable.size();
    }

    /** An entry was rewritten with a shorter body. */
    synchronized void shrunk(long commitNo, int bodyBytes) {
        IndexBlock block = byCommit.get(IndexBlock.firstCommitOfBlockWith(commitNo));
        if (block != null) {
            int slot = block.slot(commitNo);
            block.bodyBytes.set(slot, bodyBytes);
            block.referencesWhenCompacted.set(slot, block.references.get(slot));
        }
    }

    /** The bytes of a full block. */
    synchronized byte[] serialize(long firstCommitNo) {
        return Objects.requireNonNull(byCommit.get(firstCommitNo)).serialize();
    }

    synchronized boolean hasBlock(long firstCommitNo) {
        return byCommit.containsKey(firstCommitNo);
    }

    /** The first commit of the block that is still being filled: no checkpoint has it, so the fold must begin there at the latest. */
    synchronized long firstUnsavedCommitNo(long lastCommitNo) {
        long start = IndexBlock.firstCommitOfBlockWith(lastCommitNo);
        IndexBlock block = byCommit.get(start);
        return block != null && block.isFull() ? start + IndexBlock.ENTRIES : start;
    }
}
