package io.reprise.broker.engine.state.index;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * What stays in memory of index blocks that are paged out [LOG.md L54].
 *
 * @param held the entries that had references besides the replay log's, in order
 */
record SegmentSummary(Range range, Logged logged, Usage usage, List<HeldEntry> held) {

    /** The ends are exclusive. */
    record Range(long firstCommitNo, long endCommitNo, long firstMsgId, long endMsgId) {}

    /** See {@link LogSpan}. */
    record Logged(long firstMsgId, long firstMillis, long lastMsgId, long lastMillis, LogPosition total) {}

    /** @param tidy whether no entry can hold unneeded content while the replay log has its messages */
    record Usage(int entries, long storedBytes, long neededBytes, boolean hasUploads, boolean tidy) {}

    /**
     * @param references those besides the replay log's
     * @param canShrink whether releasing one of them can free bytes, because the replay log does not need the whole entry
     */
    record HeldEntry(long commitNo, long firstMsgId, int messages, int bodyBytes, int references, boolean canShrink) {}

    /** The blocks must be consecutive and untrimmed, and have a logged message. */
    static SegmentSummary of(List<IndexBlock> blocks) {
        long firstMsgId = Long.MAX_VALUE;
        long endMsgId = 0;
        List<HeldEntry> held = new ArrayList<>();
        for (IndexBlock block : blocks) {
            for (int slot = 0; slot < block.filled; slot++) {
                if (block.has(slot, IndexBlock.EXISTS)) {
                    firstMsgId = Math.min(firstMsgId, block.firstMsgId(slot));
                    endMsgId = block.lastMsgId(slot) + 1;
                }
                if (isHeld(block, slot)) {
                    held.add(heldEntry(block, slot));
                }
            }
        }
        Range range = new Range(
                blocks.get(0).firstCommitNo, blocks.get(blocks.size() - 1).endCommitNo(), firstMsgId, endMsgId);
        return new SegmentSummary(range, logged(blocks), usage(blocks), List.copyOf(held));
    }

    static boolean isHeld(IndexBlock block, int slot) {
        return block.has(slot, IndexBlock.EXISTS) && block.references.get(slot) > block.addedToLog(slot);
    }

    private static HeldEntry heldEntry(IndexBlock block, int slot) {
        return new HeldEntry(
                block.commitNo(slot),
                block.firstMsgId(slot),
                block.messages.getInt(slot),
                block.bodyBytes.getInt(slot),
                block.references.getInt(slot) - block.addedToLog(slot),
                canShrink(block, slot));
    }

    private static boolean canShrink(IndexBlock block, int slot) {
        return block.addedToLog(slot) < Math.max(1, block.messages.get(slot))
                || block.has(slot, IndexBlock.PER_REFERENCE);
    }

    private static Logged logged(Collection<IndexBlock> blocks) {
        List<IndexBlock> logged =
                blocks.stream().filter(block -> block.logged != null).toList();
        IndexBlock first = logged.get(0);
        IndexBlock last = logged.get(logged.size() - 1);
        int slot = first.columns().first();
        return new Logged(
                first.firstMsgId(slot) + first.columns().firstOffset(slot),
                first.columns().timeMillis(slot),
                last.lastLoggedMsgId(),
                last.lastLoggedMillis(),
                logged.stream().map(block -> block.columns().total()).reduce(LogPosition.ZERO, LogPosition::plus));
    }

    private static Usage usage(List<IndexBlock> blocks) {
        int entries = 0;
        long storedBytes = 0;
        long neededBytes = 0;
        boolean hasUploads = false;
        boolean tidy = true;
        for (IndexBlock block : blocks) {
            for (int slot = 0; slot < block.filled; slot++) {
                if (block.has(slot, IndexBlock.EXISTS)) {
                    entries++;
                    storedBytes += block.storedBytes(slot);
                    neededBytes += block.neededBytes(slot);
                    hasUploads |= block.has(slot, IndexBlock.UPLOADS);
                    tidy &= !canShrink(block, slot) && block.usage.wasteBytes.get(slot) == 0;
                }
            }
        }
        return new Usage(entries, storedBytes, neededBytes, hasUploads, tidy);
    }

    /** Checks blocks that were read from their rows. Their usage may differ, because not every measurement is stored. */
    boolean describes(Collection<IndexBlock> blocks) {
        return blocks.stream().mapToInt(block -> block.existing).sum() == usage.entries()
                && blocks.stream().anyMatch(block -> block.logged != null)
                && logged(blocks).equals(logged);
    }
}
