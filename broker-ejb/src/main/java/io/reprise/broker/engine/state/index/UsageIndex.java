package io.reprise.broker.engine.state.index;

import java.util.List;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/**
 * Sums the bytes that log entries (one row per commit) store and need, and finds the entries that must be measured
 * again [LOG.md L16]. The index knows no message sizes, so it counts released references and assumes that each freed
 * the entry's largest message. Guarded by the monitor of the {@link EntryIndex} that it is part of.
 */
final class UsageIndex {
    private final LoggedIndex logged;
    private final CandidateBlocks due = new CandidateBlocks();
    private final CandidateBlocks changed = new CandidateBlocks();

    /** The messages found so far by a recount. */
    private final Roaring64NavigableMap recounted = new Roaring64NavigableMap();

    private long storedBytes;
    private long neededBytes;

    UsageIndex(LoggedIndex logged) {
        this.logged = logged;
    }

    long storedBytes() {
        return storedBytes;
    }

    long neededBytes() {
        return neededBytes;
    }

    /** Subtracts an entry from the sums before it changes. */
    void subtract(IndexBlock block, int slot) {
        storedBytes -= block.storedBytes(slot);
        neededBytes -= block.neededBytes(slot);
    }

    /** Adds a new or changed entry. */
    void add(IndexBlock block, int slot) {
        long stored = block.storedBytes(slot);
        storedBytes += stored;
        if (!block.isAlive(slot)) {
            return;
        }
        long waste = block.usage.wasteBytes.get(slot);
        neededBytes += stored - waste;
        if (waste == 0 && block.usage.releases.get(slot) == 0 && !block.has(slot, IndexBlock.UNMEASURED)) {
            return; // like most entries of a large backlog
        }
        if (isDue(block, slot)) {
            due.add(block);
        } else if (hasChanged(block, slot)) {
            changed.add(block);
        }
    }

    /** Returns whether the entry has, or may have, enough unneeded bytes to be compacted. */
    boolean isDue(IndexBlock block, int slot) {
        return block.isAlive(slot)
                && (block.has(slot, IndexBlock.UNMEASURED)
                        || EntryUsage.isWasteful(block.storedBytes(slot), block.neededBytes(slot))
                        || (block.usage.releases.get(slot) > block.usage.tolerance.get(slot)
                                && hasChanged(block, slot)));
    }

    /** Whether an entry may have shrunk. A referenced entry has lost no message if it had only one, or the replay log holds all. */
    private boolean hasChanged(IndexBlock block, int slot) {
        long messages = block.neededMessages(slot);
        return block.isAlive(slot)
                && block.usage.releases.get(slot) > 0
                && (block.has(slot, IndexBlock.PER_REFERENCE)
                        || (messages > 1 && logged.loggedMessages(block, slot) < messages));
    }

    /** An entry whose messages are all in the replay log has lost none, but may hold the work of a decided XA branch. */
    boolean isUnscrubbed(IndexBlock block, int slot) {
        if (!block.has(slot, IndexBlock.EXISTS) || block.usage.scrubbed.get(slot)) {
            return false;
        }
        return logged.loggedMessages(block, slot) < Math.max(1, block.messages.get(slot))
                || block.usage.wasteBytes.get(slot) > 0
                || block.has(slot, IndexBlock.PER_REFERENCE);
    }

    List<Long> dueForCompaction(long from, long before, int max) {
        return due.select(from, before, max, this::isDue);
    }

    List<Long> changedSinceMeasured(long before, int max) {
        return changed.select(0, before, max, (block, slot) -> hasChanged(block, slot) && !isDue(block, slot));
    }

    void replace(IndexBlock old, IndexBlock merged) {
        due.replace(old, merged);
        changed.replace(old, merged);
    }

    /** Forgets a block that is paged out. Its bytes stay in the sums. */
    void forget(IndexBlock block) {
        due.remove(block);
        changed.remove(block);
    }

    /** Adds a segment to the sums, or subtracts it with a sign of -1. */
    void add(Segment segment, int sign) {
        storedBytes += sign * segment.summary.usage().storedBytes();
        neededBytes += sign * segment.summary.usage().neededBytes();
    }

    int candidateBlocks() {
        return due.size() + changed.size();
    }

    /** Begins a recount by assuming that all of an entry's messages were released since it was measured. */
    void beginRecount(IndexBlock block, int slot) {
        long messages = block.neededMessages(slot);
        block.usage.releases.set(slot, messages > 1 ? messages : 0);
    }

    /** Records that a recount found references to an inclusive range of an entry's messages. */
    void onRecounted(IndexBlock block, int slot, long firstMsgId, long lastMsgId) {
        if (lastMsgId - firstMsgId + 1 == block.messages.get(slot)) {
            block.usage.releases.set(slot, 0);
        }
        for (long msgId = firstMsgId; msgId <= lastMsgId && block.usage.releases.get(slot) > 0; msgId++) {
            if (!recounted.contains(msgId)) {
                recounted.addLong(msgId);
                block.usage.addReleases(slot, -1);
            }
        }
    }

    /** Clears the sums, to which every entry must then be added. */
    void endRecount() {
        recounted.clear();
        storedBytes = 0;
        neededBytes = 0;
    }
}
