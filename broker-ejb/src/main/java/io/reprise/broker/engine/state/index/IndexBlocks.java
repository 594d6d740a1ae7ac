package io.reprise.broker.engine.state.index;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The blocks of the {@link EntryIndex}, by commit and by message id. Neighbours are merged when their remaining entries fit into one block, so
 * on average a block is at least half full [LOG.md L15]. Guarded by {@link EntryIndex}.
 */
final class IndexBlocks {
    private final TreeMap<Long, IndexBlock> byCommit = new TreeMap<>();
    private final TreeMap<Long, IndexBlock> byMsgId = new TreeMap<>();
    private final Segments segments;
    private final BiConsumer<IndexBlock, IndexBlock> onMerged;

    /** @param onMerged gets each of two blocks with the block that now has its entries, which may be the same */
    IndexBlocks(Segments segments, BiConsumer<IndexBlock, IndexBlock> onMerged) {
        this.segments = segments;
        this.onMerged = onMerged;
    }

    Collection<IndexBlock> all() {
        return byCommit.values();
    }

    /** Returns the first block that covers this commit or later ones. */
    @Nullable
    IndexBlock firstFrom(long commitNo) {
        IndexBlock block = value(byCommit.floorEntry(commitNo));
        return block != null && commitNo < block.endCommitNo() ? block : value(byCommit.higherEntry(commitNo));
    }

    /** Returns the last block that starts before a commit. */
    @Nullable
    IndexBlock lastBefore(long commitNo) {
        return value(byCommit.lowerEntry(commitNo));
    }

    IndexBlock last() {
        return byCommit.lastEntry().getValue();
    }

    /** Returns the block to which a commit belongs, whether or not its entry exists. */
    @Nullable
    IndexBlock covering(long commitNo) {
        long start = IndexBlock.firstCommitOfBlockWith(commitNo);
        IndexBlock block = byCommit.get(start);
        if (block != null) {
            return block;
        }
        IndexBlock earlier = value(byCommit.lowerEntry(start));
        return earlier != null && commitNo < earlier.endCommitNo() ? earlier : null;
    }

    /** Returns null unless the entry exists. */
    @Nullable
    IndexBlock withEntry(long commitNo) {
        IndexBlock block = covering(commitNo);
        return block != null && block.hasEntry(commitNo) ? block : null;
    }

    /** Returns the only block that can have a message. */
    @Nullable
    IndexBlock forMessage(long msgId) {
        return value(byMsgId.floorEntry(msgId));
    }

    /** The block's first slot must be set. One without messages starts at the same id as the next block, which holds that id. */
    void add(IndexBlock block) {
        byCommit.put(block.firstCommitNo, block);
        byMsgId.merge(
                block.firstMsgId(0),
                block,
                (other, added) -> added.firstCommitNo >= other.firstCommitNo ? added : other);
    }

    void remove(IndexBlock block) {
        byCommit.remove(block.firstCommitNo);
        byMsgId.remove(block.firstMsgId(0), block);
    }

    /** Merges at once, so that a start needs no more heap than a running broker. Rows may come in any order, and so split a merged block. */
    void load(IndexBlock block) {
        IndexBlock around = covering(block.firstCommitNo);
        List<IndexBlock> added = new ArrayList<>(List.of(block));
        if (around != null && around.isMerged()) {
            remove(around);
            Stream.of(
                            around.copy(around.firstCommitNo, block.firstCommitNo),
                            around.copy(block.firstCommitNo + IndexBlock.ENTRIES, around.endCommitNo()))
                    .filter(part -> part.existing > 0)
                    .forEach(added::add);
        }
        added.forEach(this::add);
        added.forEach(part -> mergeAround(part.firstCommitNo));
    }

    void removeIfSpent(IndexBlock block) {
        if (block.existing == 0 && block.isFull()) {
            remove(block);
        }
    }

    /** Merges the block that covers or precedes a commit with as many neighbours as fit. */
    void mergeAround(long commitNo) {
        IndexBlock block = value(byCommit.floorEntry(commitNo));
        while (block != null) {
            IndexBlock merged = merge(value(byCommit.lowerEntry(block.firstCommitNo)), block);
            block = merged != null ? merged : merge(block, value(byCommit.higherEntry(block.firstCommitNo)));
        }
    }

    /**
     * Returns null if they do not fit, or a segment lies between them. If they fit, the second has lost an entry. The commits between them therefore lie before
     * {@code tail_from}, and recovery never appends one of them.
     */
    private @Nullable IndexBlock merge(@Nullable IndexBlock first, @Nullable IndexBlock second) {
        if (first == null
                || second == null
                || !isMergeable(first)
                || !isMergeable(second)
                || first.existing + second.existing > IndexBlock.ENTRIES
                || segments.nextStart(first.firstCommitNo) < second.firstCommitNo) {
            return null;
        }
        remove(first);
        remove(second);
        IndexBlock merged = first.mergeWith(second);
        add(merged);
        onMerged.accept(first, merged);
        onMerged.accept(second, merged);
        return merged;
    }

    private static boolean isMergeable(IndexBlock block) {
        return block.isFull() && block.existing > 0;
    }

    private static @Nullable IndexBlock value(Map.@Nullable Entry<Long, IndexBlock> entry) {
        return entry == null ? null : entry.getValue();
    }
}
