package io.reprise.broker.engine.state.index;

import io.reprise.broker.model.store.EntrySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Replaces blocks of the {@link EntryIndex} by {@link Segment}s, and back [LOG.md L54]. A background thread prepares each step, and the commit
 * thread takes it:
 *
 * <ul>
 *   <li>{@link #nextGroup} finds blocks that no task has work for, and {@link #pageOut} replaces them by their summary;
 *   <li>{@link #prepareRelease} reads a segment that was trimmed or is out of date, and {@link #release} pages it in.
 * </ul>
 */
public final class IndexPaging {
    public static final int BLOCKS_PER_SEGMENT = 16;

    /** Blocks with more entries in backlogs stay in memory, where each costs less than in a summary. */
    private static final int MAX_HELD_ENTRIES = 512;

    /** Several seconds of trimming at the highest commit rates. */
    private static final int READ_AHEAD_ENTRIES = 20_000;

    private final EntryIndex index;
    private final IndexRows rows;
    private final LongSupplier lastCommitNo;

    /** Consecutive blocks in memory. The end is exclusive. */
    public record Group(long firstCommitNo, long endCommitNo, boolean isPageable) {}

    public IndexPaging(EntryIndex index, IndexRows rows, LongSupplier lastCommitNo) {
        this.index = index;
        this.rows = rows;
        this.lastCommitNo = lastCommitNo;
    }

    /** Returns the number of entries whose blocks are in memory. Any thread. */
    public long residentEntries() {
        synchronized (index) {
            return index.entries() - index.segments.entries();
        }
    }

    /** Returns the number of entries that the segments' summaries list, because backlogs need them. Any thread. */
    public long listedEntries() {
        synchronized (index) {
            return index.segments.heldEntries();
        }
    }

    /** Returns the number of segments. Any thread. */
    public int segments() {
        synchronized (index) {
            return index.segments.all().size();
        }
    }

    /**
     * Returns the next blocks from a commit on: {@code size} of them, or fewer if a segment follows. Any thread.
     *
     * @param tailFrom the first commit that recovery may apply, before which they must end
     */
    public Optional<Group> nextGroup(long from, long tailFrom, int size) {
        synchronized (index) {
            List<IndexBlock> blocks = blocksFrom(from, Long.MAX_VALUE, size);
            if (blocks.isEmpty()) {
                return Optional.empty();
            }
            IndexBlock last = blocks.get(blocks.size() - 1);
            return last == index.blocks.last() || last.endCommitNo() > tailFrom
                    ? Optional.empty()
                    : Optional.of(new Group(blocks.get(0).firstCommitNo, last.endCommitNo(), isPageable(blocks)));
        }
    }

    private List<IndexBlock> blocksFrom(long from, long end, int max) {
        List<IndexBlock> found = new ArrayList<>();
        IndexBlock block = index.blocks.firstFrom(from);
        long limit = block == null ? end : Math.min(end, index.segments.nextStart(block.firstCommitNo));
        while (block != null && block.endCommitNo() <= limit && found.size() < max) {
            found.add(block);
            block = index.blocks.firstFrom(block.endCommitNo());
        }
        return found;
    }

    private boolean isPageable(List<IndexBlock> blocks) {
        if (blocks.stream().allMatch(block -> block.logged == null)
                || !blocks.stream().allMatch(IndexBlock::isFull)
                || blocks.get(0).firstMsgId(0) <= index.logged().trimmedThroughMsgId()) {
            return false;
        }
        int held = 0;
        for (IndexBlock block : blocks) {
            for (int slot = 0; slot < block.filled; slot++) {
                held += SegmentSummary.isHeld(block, slot) ? 1 : 0;
                if (held > MAX_HELD_ENTRIES || block.isReclaimable(slot) || index.usage.isDue(block, slot)) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Returns false if the blocks have changed, or their rows are not written yet. Commit thread only. */
    public boolean pageOut(Group group) {
        synchronized (index) {
            List<IndexBlock> blocks = blocksFrom(group.firstCommitNo(), group.endCommitNo(), BLOCKS_PER_SEGMENT);
            if (!isPageable(blocks) || rows.hasUnwrittenBlock(blocks.get(0).firstCommitNo, group.endCommitNo())) {
                return false;
            }
            Segment segment = new Segment(SegmentSummary.of(blocks), firstUnscrubbed(blocks));
            LoggedColumns first = blocks.stream()
                    .filter(block -> block.logged != null)
                    .findFirst()
                    .orElseThrow()
                    .columns();
            segment.placeAfter(first.before(first.first()));
            blocks.forEach(index::forget);
            index.segments.add(segment);
            index.logged().pagedOut(blocks, segment);
            rows.markSegment(segment.firstCommitNo());
            return true;
        }
    }

    private long firstUnscrubbed(List<IndexBlock> blocks) {
        for (IndexBlock block : blocks) {
            for (int slot = 0; slot < block.filled; slot++) {
                if (index.usage.isUnscrubbed(block, slot)) {
                    return block.commitNo(slot);
                }
            }
        }
        return Long.MAX_VALUE;
    }

    /** Caches the segments that the next trims need, so that the commit thread does not read them. Blocks on the database. */
    public void readAhead() {
        List<Segment> next;
        synchronized (index) {
            next = index.logged().nextToTrim(READ_AHEAD_ENTRIES);
            index.cache.pin(next);
        }
        next.forEach(this::read);
    }

    /** Reads the rows of every segment, and rebuilds the damaged ones [LOG.md L57]. Blocks on the database. */
    public void checkSegments() {
        List<Segment> all;
        synchronized (index) {
            all = List.copyOf(index.segments.all());
        }
        all.forEach(index.cache::check);
    }

    private void read(Segment segment) {
        index.cache.with(() -> index.segments.contains(segment) ? segment : null, () -> true);
    }

    /** Reads what {@link #release} needs, and returns whether that has work to do. Blocks on the database. */
    public boolean prepareRelease() {
        boolean isOutdated = index.cache.with(this::firstOutdated, () -> firstOutdated() != null);
        return index.cache.with(
                index.logged()::trimmedSegment,
                () -> isOutdated
                        || index.logged().trimmedSegment() != null
                        || index.logged().hasTrimmedEntry());
    }

    /** A trimmed segment waits for its turn, because it could not be paged out again. */
    private @Nullable Segment firstOutdated() {
        return index.segments.firstOutdatedAfter(index.logged().trimmedThroughMsgId());
    }

    /** Hands some more entries that may be unneeded to the reclaimer and the compactor, and returns whether it has paged a segment in. Commit thread only. */
    public boolean release() {
        synchronized (index) {
            int before = segments();
            pageIn(firstOutdated());
            pageIn(index.logged().trimmedSegment());
            index.releaseTrimmed();
            return segments() < before;
        }
    }

    /** Pages in the segment in which the replay log starts, before a recovery's recount. Blocks on the database. */
    public void pageInAt(long trimmedThroughMsgId) {
        index.cache.with(() -> index.segments.forMessage(trimmedThroughMsgId), () -> {
            pageIn(index.segments.forMessage(trimmedThroughMsgId));
            return true;
        });
    }

    /** Does nothing unless the segment is cached. */
    private void pageIn(@Nullable Segment segment) {
        IndexBlocks cached = segment == null ? null : index.cache.remove(segment);
        if (segment == null || cached == null) {
            return;
        }
        List<IndexBlock> blocks = List.copyOf(cached.all());
        index.segments.remove(segment);
        index.usage.add(segment, -1);
        index.logged().pagedIn(segment, blocks);
        rows.markSegment(segment.firstCommitNo());
        blocks.forEach(block -> restore(block, segment));
        for (Segment.Change change : segment.changes) {
            index.update(change.commitNo(), change.action());
            rows.markBlockOf(change.commitNo(), lastCommitNo.getAsLong());
        }
        for (SegmentSummary.HeldEntry held : segment.summary.held()) {
            if (segment.references.hasShrunk(held.commitNo())) {
                index.update(held.commitNo(), (block, slot) -> {
                    block.usage.scrubbed.clear(slot);
                    block.set(slot, IndexBlock.UNMEASURED, true);
                });
            }
        }
    }

    /** Rows hold no references. As in a recovery, each message outside the replay log counts as released since the stored measurement. */
    private void restore(IndexBlock block, Segment segment) {
        index.blocks.add(block);
        for (int slot = 0; slot < block.filled; slot++) {
            if (block.has(slot, IndexBlock.EXISTS)) {
                block.references.set(slot, block.addedToLog(slot) + segment.references.of(block, slot));
                block.usage.addReleases(slot, block.neededMessages(slot) - block.addedToLog(slot));
                block.usage.scrubbed.set(slot, block.commitNo(slot) < segment.firstUnscrubbedCommitNo);
                if (block.has(slot, IndexBlock.PER_REFERENCE)) {
                    block.set(slot, IndexBlock.UNMEASURED, true);
                }
                index.classify(block, slot);
            }
        }
    }

    /** Returns a segment's checkpoint row, which has no content if the segment was paged in. */
    public EntrySegment copy(String vpn, long firstCommitNo) {
        synchronized (index) {
            Segment segment = index.segments.covering(firstCommitNo);
            return segment != null && segment.firstCommitNo() == firstCommitNo
                    ? SegmentCodec.encode(vpn, segment.summary)
                    : new EntrySegment(vpn, firstCommitNo, 0, new byte[0]);
        }
    }
}
