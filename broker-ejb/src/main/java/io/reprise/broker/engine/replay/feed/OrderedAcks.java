package io.reprise.broker.engine.replay.feed;

import io.reprise.broker.engine.collection.CompactingBitmap;
import io.reprise.broker.engine.log.CommitRange;
import io.reprise.broker.engine.log.Consumption;
import io.reprise.broker.engine.log.WorkOrder;
import io.reprise.broker.engine.state.AckBlockCodec;
import io.reprise.broker.engine.store.AckTable;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.store.AckBlock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Predicate;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * Returns the first acknowledgement of each selected message, by {@link WorkOrder} [LOG.md L45]. The record is in the order of commits, so
 * this sorts within a sliding window, as wide as the slowest commit needs. The few transactions that were in doubt for long are collected
 * beforehand instead. Blocks on the database. Not thread-safe.
 */
final class OrderedAcks {

    private static final int MAX_WINDOW_COMMITS = 4_096;
    private static final int BLOCKS_PER_PAGE = 8;

    private final AckTable table;
    private final List<AckBlock> newest;
    private final CommitRange commits;
    private final Predicate<AckBlockCodec.Group> selected;
    private final Roaring64Bitmap remaining = new CompactingBitmap();
    private final PriorityQueue<Consumption> window = new PriorityQueue<>(Comparator.comparingLong(Consumption::order));
    private final Deque<AckBlock> page = new ArrayDeque<>();
    private long offset;
    private long endOffset;
    private long readCommitNo;
    private long windowCommits;

    /** @param newest the blocks that the table may lack */
    OrderedAcks(AckTable table, List<AckBlock> newest, CommitRange commits, Predicate<AckBlockCodec.Group> selected) {
        this.table = table;
        this.newest = newest;
        this.commits = commits;
        this.selected = selected.and(group -> commits.contains(group.commitNo()));
    }

    /** Must first get every block, newest first. Returns false if one is damaged. */
    boolean survey(AckBlock block) {
        offset = block.startOffset();
        if (block.first().commitNo() <= commits.last()) {
            endOffset = Math.max(endOffset, block.endOffset());
        }
        return AckBlockCodec.readWithOrder(block, (group, consumed) -> {
            if (selected.test(group)) {
                remaining.addLong(consumed.msgId());
                if (isLate(group, consumed)) {
                    window.add(consumed);
                } else {
                    windowCommits = Math.max(windowCommits, lag(group, consumed));
                }
            }
        });
    }

    private static boolean isLate(AckBlockCodec.Group group, Consumption consumed) {
        return lag(group, consumed) > MAX_WINDOW_COMMITS;
    }

    private static long lag(AckBlockCodec.Group group, Consumption consumed) {
        return group.commitNo() - WorkOrder.commitNo(consumed.order());
    }

    void exclude(long msgId) {
        remaining.removeLong(msgId);
    }

    /** Excludes the ids up to this one, and returns the lowest that is still to come, or {@link Long#MAX_VALUE}. */
    long lowestRemainingAbove(long msgId) {
        while (!remaining.isEmpty() && remaining.first() <= msgId) {
            exclude(remaining.first());
        }
        return remaining.isEmpty() ? Long.MAX_VALUE : remaining.first();
    }

    /** Returns the order of the next acknowledgement, or {@link Long#MAX_VALUE} at the end. */
    long nextOrder() {
        while (true) {
            Consumption first = window.peek();
            if (offset < endOffset
                    && (first == null || WorkOrder.commitNo(first.order()) + windowCommits > readCommitNo)) {
                readBlock();
            } else if (first == null || remaining.contains(first.msgId())) {
                return first == null ? Long.MAX_VALUE : first.order();
            } else {
                window.remove();
            }
        }
    }

    /** Removes and returns up to {@code max} acknowledgements whose order is below a limit. */
    List<Consumption> takeBefore(long order, int max) {
        List<Consumption> taken = new ArrayList<>();
        while (taken.size() < max && nextOrder() < order) {
            exclude(window.element().msgId());
            taken.add(window.remove());
        }
        return taken;
    }

    private void readBlock() {
        AckBlock block = newest.stream()
                .filter(each -> each.startOffset() == offset)
                .findAny()
                .orElse(null);
        if (block == null) {
            if (page.isEmpty()) {
                page.addAll(table.oldestFrom(offset, BLOCKS_PER_PAGE));
            }
            block = page.poll();
        }
        if (block == null || block.startOffset() != offset || !AckBlockCodec.readWithOrder(block, this::add)) {
            throw new BrokerException(
                    ErrorCode.INTERNAL_ERROR,
                    "The record of acknowledgements is trimmed or damaged at offset " + offset);
        }
        offset = block.endOffset();
        readCommitNo = block.last().commitNo();
    }

    private void add(AckBlockCodec.Group group, Consumption consumed) {
        if (selected.test(group) && !isLate(group, consumed)) {
            window.add(consumed);
        }
    }
}
