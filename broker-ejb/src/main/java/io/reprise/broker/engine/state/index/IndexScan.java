package io.reprise.broker.engine.state.index;

import io.reprise.broker.engine.state.index.CandidateBlocks.EntryTest;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Visits the entries of the index in order, whether they are in memory or paged out. It holds the index's monitor for one block at a time,
 * so the index may change in between [LOG.md L53]. Thread-safe.
 */
record IndexScan(IndexBlocks blocks, Segments segments, SegmentCache cache) {
    private static final long DONE = -1;

    /** What a scan does at a segment. */
    enum AtSegment {
        READ,
        SKIP,
        STOP
    }

    interface Policy {
        AtSegment at(Segment segment);
    }

    static final Policy READ_ALL = segment -> AtSegment.READ;

    static Policy reading(Predicate<Segment> isRelevant) {
        return segment -> isRelevant.test(segment) ? AtSegment.READ : AtSegment.SKIP;
    }

    /** Returns the policy of a scan that must not wait for the database. */
    Policy whileCached() {
        return segment -> cache.get(segment) == null ? AtSegment.STOP : AtSegment.READ;
    }

    /** Visits the existing entries of an inclusive range, until the visitor returns false. */
    void ascending(long from, long through, Policy policy, EntryTest visitor) {
        EntryTest bounded = (block, slot) -> block.commitNo(slot) <= through && visitor.test(block, slot);
        for (long next = Math.max(0, from); next != DONE && next <= through; ) {
            long commitNo = next;
            next = cache.with(() -> toRead(commitNo, policy), () -> stepUp(commitNo, policy, bounded));
        }
    }

    /** Visits the existing entries before a commit, nearest first, until the visitor returns false. */
    void descending(long before, Policy policy, EntryTest visitor) {
        for (long next = before; next > 0; ) {
            long end = next;
            next = cache.with(() -> toRead(end - 1, policy), () -> stepDown(end, policy, visitor));
        }
    }

    private @Nullable Segment toRead(long commitNo, Policy policy) {
        Segment segment = segments.covering(commitNo);
        return segment != null && policy.at(segment) == AtSegment.READ ? segment : null;
    }

    /** Returns the commit from which the scan continues. */
    private long stepUp(long from, Policy policy, EntryTest visitor) {
        Segment segment = segments.covering(from);
        if (segment != null && policy.at(segment) != AtSegment.READ) {
            return policy.at(segment) == AtSegment.SKIP ? segment.endCommitNo() : DONE;
        }
        long limit = segment == null ? segments.nextStart(from) : segment.endCommitNo();
        IndexBlock block = (segment == null ? blocks : cache.require(segment)).firstFrom(from);
        if (block == null || block.firstCommitNo >= limit) {
            return limit == Long.MAX_VALUE ? DONE : limit;
        }
        for (int slot = block.slot(from); slot < block.filled; slot++) {
            if (block.has(slot, IndexBlock.EXISTS) && !visitor.test(block, slot)) {
                return DONE;
            }
        }
        return block.endCommitNo();
    }

    /** Returns the commit before which the scan continues. */
    private long stepDown(long end, Policy policy, EntryTest visitor) {
        Segment segment = segments.covering(end - 1);
        if (segment != null && policy.at(segment) != AtSegment.READ) {
            return policy.at(segment) == AtSegment.SKIP ? segment.firstCommitNo() : DONE;
        }
        Segment earlier = segments.before(end);
        long limit = segment != null ? segment.firstCommitNo() : earlier != null ? earlier.endCommitNo() : 0;
        IndexBlock block = (segment == null ? blocks : cache.require(segment)).lastBefore(end);
        if (block == null || block.firstCommitNo < limit) {
            return limit;
        }
        for (int slot = block.slot(end) - 1; slot >= 0; slot--) {
            if (block.has(slot, IndexBlock.EXISTS) && !visitor.test(block, slot)) {
                return DONE;
            }
        }
        return block.firstCommitNo;
    }
}
