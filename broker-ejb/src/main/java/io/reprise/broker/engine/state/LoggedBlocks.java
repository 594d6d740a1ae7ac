package io.reprise.broker.engine.state;

import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** The {@link IndexBlock}s that have messages in the replay log, in commit order. Guarded by {@link EntryIndex}. */
final class LoggedBlocks {
    private final NavigableMap<Long, IndexBlock> blocks;

    LoggedBlocks(Comparator<Long> order) {
        this.blocks = new TreeMap<>(order);
    }

    boolean isEmpty() {
        return blocks.isEmpty();
    }

    void add(IndexBlock block) {
        blocks.put(block.firstCommitNo, block);
    }

    void remove(IndexBlock block) {
        blocks.remove(block.firstCommitNo);
    }

    void replace(IndexBlock old, IndexBlock merged) {
        if (blocks.remove(old.firstCommitNo, old)) {
            add(merged);
        }
    }

    void clear() {
        blocks.clear();
    }

    /** Returns the first block. There must be at least one. */
    IndexBlock oldest() {
        return blocks.firstEntry().getValue();
    }

    /** Returns the last block. There must be at least one. */
    IndexBlock newest() {
        return blocks.lastEntry().getValue();
    }

    Collection<IndexBlock> all() {
        return blocks.values();
    }

    /** Returns this block and all later ones. */
    Collection<IndexBlock> from(IndexBlock first) {
        return blocks.tailMap(first.firstCommitNo, true).values();
    }

    /** Returns this block and all earlier ones in descending order, or all blocks if {@code last} is null. */
    Collection<IndexBlock> descendingFrom(@Nullable IndexBlock last) {
        NavigableMap<Long, IndexBlock> before = last == null ? blocks : blocks.headMap(last.firstCommitNo, true);
        return before.descendingMap().values();
    }

    /** Finds the first block whose key is at least {@code target}, or null. Keys must increase by block. */
    @Nullable
    IndexBlock firstAtLeast(long target, ToLongFunction<IndexBlock> key) {
        if (blocks.isEmpty() || key.applyAsLong(newest()) < target) {
            return null;
        }
        long low = blocks.firstKey();
        long high = blocks.lastKey();
        while (low < high) {
            Map.Entry<Long, IndexBlock> middle = blocks.floorEntry(low + (high - low) / 2);
            if (key.applyAsLong(middle.getValue()) >= target) {
                high = middle.getKey();
            } else {
                low = blocks.higherKey(middle.getKey());
            }
        }
        return blocks.get(low);
    }

    /** Returns the last message id of the block's last commit that added messages to the replay log. */
    static long lastMsgId(IndexBlock block) {
        return block.lastMsgId(columns(block).last());
    }

    /** Returns when the block's newest messages in the replay log were stored. */
    static long lastTimeMillis(IndexBlock block) {
        return columns(block).timeMillis(columns(block).last());
    }

    /** Returns the block's replay log data, which must exist. */
    static LoggedColumns columns(IndexBlock block) {
        LoggedColumns columns = block.logged;
        if (columns == null) {
            throw new IllegalStateException("block " + block.firstCommitNo + " has nothing logged");
        }
        return columns;
    }
}
