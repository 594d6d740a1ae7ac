package io.reprise.broker.engine.state;

import java.util.Comparator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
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

    /** Counts the running totals from 0, and returns the last. */
    LogPosition assignPositions() {
        LogPosition end = LogPosition.ZERO;
        for (IndexBlock block : blocks.values()) {
            end = end.plus(block.columns().total());
            block.columns().endAt(end);
        }
        return end;
    }

    /** Returns the last id of the logged entries before a block, or 0. */
    long lastMsgIdBefore(IndexBlock block) {
        Map.Entry<Long, IndexBlock> earlier = blocks.lowerEntry(block.firstCommitNo);
        return earlier == null ? 0 : earlier.getValue().lastLoggedMsgId();
    }

    /** Finds the first that meets a condition, which all later ones must meet too. */
    @Nullable
    IndexBlock first(Predicate<IndexBlock> condition) {
        if (blocks.isEmpty() || !condition.test(newest())) {
            return null;
        }
        if (condition.test(oldest())) {
            return oldest();
        }
        long low = blocks.firstKey();
        long high = blocks.lastKey();
        while (low < high) {
            Map.Entry<Long, IndexBlock> middle = blocks.floorEntry(low + (high - low) / 2);
            if (condition.test(middle.getValue())) {
                high = middle.getKey();
            } else {
                low = blocks.higherKey(middle.getKey());
            }
        }
        return blocks.get(low);
    }
}
