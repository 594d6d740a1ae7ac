package io.reprise.broker.engine.state.index;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The blocks of the {@link EntryIndex} that may have work for a background task. Not thread-safe. */
final class CandidateBlocks {
    private final TreeMap<Long, IndexBlock> blocks = new TreeMap<>();
    private @Nullable IndexBlock lastAdded;

    interface EntryTest {
        boolean test(IndexBlock block, int slot);
    }

    void add(IndexBlock block) {
        if (block != lastAdded) {
            blocks.put(block.firstCommitNo, block);
            lastAdded = block;
        }
    }

    void remove(IndexBlock block) {
        lastAdded = null;
        blocks.remove(block.firstCommitNo);
    }

    void replace(IndexBlock old, IndexBlock merged) {
        lastAdded = null;
        if (blocks.remove(old.firstCommitNo, old)) {
            add(merged);
        }
    }

    /** Returns up to {@code max} matching commits from {@code from} to before {@code tailFrom}, in order. Drops blocks without a match. */
    List<Long> select(long from, long tailFrom, int max, EntryTest filter) {
        List<Long> selected = new ArrayList<>();
        lastAdded = null;
        Iterator<IndexBlock> candidates = blocks.subMap(
                        Math.min(Objects.requireNonNullElse(blocks.floorKey(from), from), tailFrom), tailFrom)
                .values()
                .iterator();
        while (selected.size() < max && candidates.hasNext()) {
            IndexBlock block = candidates.next();
            boolean matched = false;
            for (int slot = 0; slot < block.filled && selected.size() < max; slot++) {
                if (filter.test(block, slot)) {
                    matched = true;
                    if (block.commitNo(slot) >= from && block.commitNo(slot) < tailFrom) {
                        selected.add(block.commitNo(slot));
                    }
                }
            }
            if (!matched) {
                candidates.remove();
            }
        }
        return selected;
    }

    int size() {
        return blocks.size();
    }
}
