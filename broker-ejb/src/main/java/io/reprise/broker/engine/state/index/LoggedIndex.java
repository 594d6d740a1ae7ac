package io.reprise.broker.engine.state.index;

import io.reprise.broker.engine.store.StoreUnavailableException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Finds the log entries (one row per commit) that hold the replay log's messages, by id or time [LOG.md L17, L53]. Entries are in order, so it
 * uses a binary search over blocks and segments. The commit thread changes it, and any thread may call the public methods. Guarded by the
 * monitor of its {@link EntryIndex}, which is held for one block at a time.
 *
 * <p>The totals and the two ends of the log never wait. Other queries read the {@link Segment} in which their answer lies. If that fails, lists
 * and counts throw {@link StoreUnavailableException}, like the reads that they prepare; cuts and times throw {@code DATABASE_UNAVAILABLE}.
 */
public final class LoggedIndex {
    private final Object monitor;
    private final Segments segments;
    private final SegmentCache cache;
    /** The oldest may be trimmed already, and wait for {@link #releaseTrimmed}. */
    private final LoggedBlocks blocks;

    private long trimmedThroughMsgId;
    private LogPosition start = LogPosition.ZERO;
    private LogPosition end = LogPosition.ZERO;

    /** The one entry that has released only some of the replay log's references, and how many. */
    private long partialCommitNo = -1;

    private long partialReleases;

    /**
     * An entry with messages in the replay log.
     *
     * @param firstMsgId its first message id, whether or not that message is logged
     * @param messages the number of its messages in the replay log
     */
    public record LoggedEntry(long commitNo, long firstMsgId, long lastMsgId, long messages) {
        /** Returns whether all of the entry's messages are in the replay log. */
        public boolean isFullyLogged() {
            return messages == lastMsgId - firstMsgId + 1;
        }
    }

    /** A prefix of the replay log that can be trimmed. {@code throughMsgId}, and the time of its newest message, are 0 if it is empty. */
    public record Cut(long throughMsgId, long throughMillis, long messages, long sizeBytes) {
        public static final Cut NOTHING = new Cut(0, 0, 0, 0);
    }

    /** Receives the number of references that a trim releases on each entry. */
    interface Release {
        void release(IndexBlock block, int slot, long references);
    }

    LoggedIndex(Object monitor, Segments segments, SegmentCache cache, Comparator<Long> order) {
        this.segments = segments;
        this.cache = cache;
        this.monitor = monitor;
        this.blocks = new LoggedBlocks(order);
    }

    /** Adds a new entry, whose columns in the block are already set. */
    void appended(IndexBlock block, LoggedPart part) {
        if (part.messages() > 0) {
            blocks.add(block);
            end = end.plus(part.messages(), part.sizeBytes());
            block.columns().endAt(end);
        }
    }

    void replace(IndexBlock old, IndexBlock merged) {
        blocks.replace(old, merged);
    }

    void pagedOut(List<IndexBlock> paged, Segment segment) {
        paged.forEach(blocks::remove);
        blocks.add(segment);
    }

    void pagedIn(Segment segment, List<IndexBlock> loaded) {
        blocks.remove(segment);
        loaded.stream().filter(block -> block.logged != null).forEach(blocks::add);
    }

    /** Returns the segment at which {@link #releaseTrimmed} has stopped, if any. */
    @Nullable
    Segment trimmedSegment() {
        return blocks.first(span -> true) instanceof Segment oldest && oldest.firstMsgId() <= trimmedThroughMsgId
                ? oldest
                : null;
    }

    /** Whether {@link #releaseTrimmed} has anything to release. */
    boolean hasTrimmedEntry() {
        return blocks.first(span -> true) instanceof IndexBlock oldest
                && awaitsRelease(oldest, oldest.columns().first());
    }

    boolean awaitsRelease(IndexBlock block, int slot) {
        return references(block, slot) > loggedMessages(block, slot);
    }

    /** Returns the segments that trims will reach within about this many entries. */
    List<Segment> nextToTrim(int entries) {
        List<Segment> found = new ArrayList<>();
        LogSpan oldest = blocks.first(this::hasMessages);
        int left = entries;
        for (LogSpan span : oldest == null ? List.<LogSpan>of() : blocks.from(oldest)) {
            if (left <= 0) {
                break;
            }
            if (span instanceof Segment segment) {
                found.add(segment);
                left -= segment.summary.usage().entries();
            }
            left -= IndexBlock.ENTRIES;
        }
        return found;
    }

    /** Trims up to an id, in constant time. {@code messages} includes those of a partly trimmed last entry. */
    void trim(long throughMsgId, long messages, long sizeBytes) {
        trimmedThroughMsgId = throughMsgId;
        start = start.plus(messages, sizeBytes);
    }

    /** Releases the references of trimmed messages, oldest first, and returns whether there were any [LOG.md L53]. */
    boolean releaseTrimmed(int maxEntries, Release release) {
        int released = 0;
        while (released < maxEntries
                && !blocks.isEmpty()
                && blocks.oldest() instanceof IndexBlock block
                && releaseFirst(block, release)) {
            released++;
        }
        return released > 0;
    }

    private boolean releaseFirst(IndexBlock block, Release release) {
        int slot = block.columns().first();
        long remaining = loggedMessages(block, slot);
        long trimmed = references(block, slot) - remaining;
        if (trimmed == 0) {
            return false;
        }
        if (remaining > 0) {
            partialCommitNo = block.commitNo(slot);
            partialReleases = block.columns().messages(slot) - remaining;
        } else {
            block.dropFirstLogged();
            if (block.logged == null) {
                blocks.remove(block);
            }
        }
        release.release(block, slot, trimmed);
        return true;
    }

    /** Rebuilds the index after a recovery, given the totals of the replay log. The log must not start within a segment. */
    void recount(Iterable<IndexBlock> all, long throughMsgId, long messages, long sizeBytes) {
        blocks.clear();
        trimmedThroughMsgId = throughMsgId;
        partialCommitNo = -1;
        for (IndexBlock block : all) {
            while (block.logged != null && block.lastMsgId(block.logged.first()) <= throughMsgId) {
                block.dropFirstLogged();
            }
            if (block.logged != null) {
                blocks.add(block);
            }
        }
        segments.all().forEach(blocks::add);
        end = blocks.assignPositions();
        start = LogPosition.ZERO;
        for (Segment segment : segments.all()) {
            start = segment.lastLoggedMsgId() <= throughMsgId ? segment.logEnd() : start;
        }
        if (blocks.first(span -> span.lastLoggedMsgId() > throughMsgId) instanceof IndexBlock oldest
                && !isWhole(oldest, oldest.columns().first())) {
            start = end.plus(-messages, -sizeBytes);
            releaseFirst(oldest, (block, slot, references) -> {});
        }
    }

    /** Returns how many of an entry's messages are in the replay log. */
    long loggedMessages(IndexBlock block, int slot) {
        if (references(block, slot) == 0 || block.lastMsgId(slot) <= trimmedThroughMsgId) {
            return 0;
        }
        return isWhole(block, slot)
                ? block.columns().messages(slot)
                : block.columns().before(slot + 1).messages() - start.messages();
    }

    /** Returns the replay log's references to an entry, including those of trimmed messages that are not released yet. */
    long references(IndexBlock block, int slot) {
        LoggedColumns columns = block.logged;
        return columns == null || slot < columns.first()
                ? 0
                : columns.messages(slot) - (block.commitNo(slot) == partialCommitNo ? partialReleases : 0);
    }

    private boolean isWhole(IndexBlock block, int slot) {
        return block.firstMsgId(slot) > trimmedThroughMsgId;
    }

    /** Returns the id up to which the log has been trimmed, or 0. */
    public long trimmedThroughMsgId() {
        synchronized (monitor) {
            return trimmedThroughMsgId;
        }
    }

    public long messages() {
        synchronized (monitor) {
            return end.messages() - start.messages();
        }
    }

    public long sizeBytes() {
        synchronized (monitor) {
            return end.sizeBytes() - start.sizeBytes();
        }
    }

    /**
     * Returns the id of the oldest message, or 0 if the log is empty. It is exact, because a trim within an entry ends
     * just before a logged message.
     */
    public long oldestMsgId() {
        return atStart(
                block -> firstLoggedMsgId(block, firstSlot(block, slot -> true)),
                summary -> Math.max(summary.firstMsgId(), trimmedThroughMsgId + 1));
    }

    /** Returns the oldest message's spooled time, in epoch milliseconds, or 0 if the log is empty. */
    public long oldestTimeMillis() {
        return atStart(
                block -> block.columns().timeMillis(firstSlot(block, slot -> true)),
                SegmentSummary.Logged::firstMillis);
    }

    /** A segment in which a trim ended was cached to find that cut, and is then pinned. If it was evicted in between, this gives a lower bound. */
    private long atStart(ToLongFunction<IndexBlock> fromBlock, ToLongFunction<SegmentSummary.Logged> fromSummary) {
        synchronized (monitor) {
            LogSpan oldest = blocks.first(this::hasMessages);
            if (oldest instanceof Segment segment && cache.get(segment) == null) {
                return fromSummary.applyAsLong(segment.summary.logged());
            }
            return oldest == null ? 0 : fromBlock.applyAsLong(firstBlock(oldest, this::hasMessages));
        }
    }

    /** Returns the newest message's spooled time, in epoch milliseconds, or 0 if the log is empty. */
    public long newestTimeMillis() {
        synchronized (monitor) {
            return newestMsgId() == 0 ? 0 : blocks.newest().lastLoggedMillis();
        }
    }

    /** Returns the last id of the newest entry, or 0 if the log is empty. */
    private long newestMsgId() {
        synchronized (monitor) {
            return !blocks.isEmpty() && hasMessages(blocks.newest())
                    ? blocks.newest().lastLoggedMsgId()
                    : 0;
        }
    }

    /** Returns the id from which logged messages were spooled at or after this time, or 0 if there is none. */
    public long firstMsgIdAtOrAfter(long timeMillis) {
        return searchOrRefuse(
                span -> span.lastLoggedMillis() >= timeMillis,
                block -> firstLoggedMsgId(
                        block, firstSlot(block, slot -> block.columns().timeMillis(slot) >= timeMillis)),
                () -> 0L);
    }

    /** Counts the logged messages in an id range. An entry that is partly in the range counts in full. */
    public long count(long fromMsgIdExclusive, long throughMsgId) {
        long through = search(
                span -> span.lastLoggedMsgId() > throughMsgId,
                block -> messagesBefore(block, slot -> block.firstMsgId(slot) > throughMsgId),
                () -> end.messages());
        long from = search(
                span -> span.lastLoggedMsgId() > fromMsgIdExclusive,
                block -> messagesBefore(block, slot -> block.lastMsgId(slot) > fromMsgIdExclusive),
                () -> end.messages());
        return Math.max(0, through - from);
    }

    private long messagesBefore(IndexBlock block, IntPredicate condition) {
        return Math.max(
                start.messages(),
                block.columns().before(firstSlot(block, condition)).messages());
    }

    /** Returns up to {@code max} entries with messages in an id range, in ascending order. */
    public List<LoggedEntry> entries(long fromMsgIdExclusive, long throughMsgId, int max) {
        List<LoggedEntry> result = new ArrayList<>();
        long next = fromMsgIdExclusive;
        do {
            long after = next;
            next = search(
                    span -> span.lastLoggedMsgId() > after,
                    block -> collect(block, after, throughMsgId, max, result),
                    () -> Long.MAX_VALUE);
        } while (next < throughMsgId && result.size() < max);
        return result;
    }

    /** Returns the id after which the search continues. */
    private long collect(IndexBlock block, long afterMsgId, long throughMsgId, int max, List<LoggedEntry> result) {
        for (int slot = Math.max(block.columns().first(), block.slotOf(afterMsgId));
                slot <= block.columns().last() && result.size() < max && block.firstMsgId(slot) <= throughMsgId;
                slot++) {
            if (block.lastMsgId(slot) > afterMsgId && loggedMessages(block, slot) > 0) {
                result.add(entry(block, slot));
            }
        }
        return block.lastLoggedMsgId();
    }

    /** Returns up to {@code max} entries with messages below an id, in descending order. */
    public List<LoggedEntry> entriesBelow(long msgId, int max) {
        List<LoggedEntry> result = new ArrayList<>();
        for (long next = Math.min(msgId - 1, newestMsgId()); next > 0 && result.size() < max; ) {
            long through = next;
            next = search(
                    span -> span.lastLoggedMsgId() >= through,
                    block -> collectDescending(block, through, max, result),
                    () -> 0L);
        }
        return result;
    }

    /** Returns the id with which the search continues, or 0. */
    private long collectDescending(IndexBlock block, long throughMsgId, int max, List<LoggedEntry> result) {
        for (int slot = block.columns().last(); slot >= block.columns().first() && result.size() < max; slot--) {
            if (block.firstMsgId(slot) <= throughMsgId && loggedMessages(block, slot) > 0) {
                result.add(entry(block, slot));
            }
        }
        return cutBefore(block).throughMsgId();
    }

    /** Returns the prefix of the oldest entries that total at least {@code sizeBytes}, or all entries. */
    public Cut oldest(long sizeBytes) {
        return oldest(sizeBytes, Long.MAX_VALUE);
    }

    /** Like {@link #oldest(long)}, but ends before the first entry that has an id above {@code throughMsgId}. */
    public Cut oldest(long sizeBytes, long throughMsgId) {
        return cut(
                span -> span.logEnd().sizeBytes() - start.sizeBytes() >= sizeBytes
                        || span.lastLoggedMsgId() > throughMsgId,
                (block, slot, before) -> before.sizeBytes() < sizeBytes && block.lastMsgId(slot) <= throughMsgId);
    }

    /** Returns the prefix of the entries that were stored before a time. */
    public Cut olderThan(long timeMillis) {
        return cut(
                span -> span.lastLoggedMillis() >= timeMillis,
                (block, slot, before) -> block.columns().timeMillis(slot) < timeMillis);
    }

    /** Returns the prefix of the entries whose ids are all below this one. */
    public Cut entirelyBelow(long msgId) {
        return cut(span -> span.lastLoggedMsgId() >= msgId, (block, slot, before) -> block.lastMsgId(slot) < msgId);
    }

    private interface CutCondition {
        boolean test(IndexBlock block, int slot, Cut before);
    }

    private Cut cut(Predicate<LogSpan> reachesEnd, CutCondition includes) {
        return searchOrRefuse(
                reachesEnd, block -> cutIn(block, includes), () -> cutAt(newestMsgId(), newestTimeMillis(), end));
    }

    private Cut cutIn(IndexBlock block, CutCondition includes) {
        LoggedColumns columns = block.columns();
        Cut cut = cutBefore(block);
        int first = firstSlot(block, slot -> true);
        LogPosition position = columns.before(first);
        for (int slot = first; slot <= columns.last(); slot++) {
            if (columns.messages(slot) > 0) {
                if (!includes.test(block, slot, cut)) {
                    break;
                }
                position = position.plus(columns.messages(slot), columns.sizeBytes(slot));
                cut = cutAt(block.lastMsgId(slot), columns.timeMillis(slot), position);
            }
        }
        return cut;
    }

    private Cut cutBefore(IndexBlock block) {
        LogSpan earlier = spanBefore(block);
        return earlier == null
                ? Cut.NOTHING
                : cutAt(
                        earlier.lastLoggedMsgId(),
                        earlier.lastLoggedMillis(),
                        block.columns().before(block.columns().first()));
    }

    private @Nullable LogSpan spanBefore(IndexBlock block) {
        Segment segment = segments.covering(block.firstCommitNo);
        if (segment == null) {
            return blocks.before(block);
        }
        IndexBlock inSegment = cache.require(segment).all().stream()
                .filter(earlier -> earlier.logged != null && earlier.firstCommitNo < block.firstCommitNo)
                .max(Comparator.comparingLong(IndexBlock::lastLoggedMsgId))
                .orElse(null);
        return inSegment == null ? blocks.before(segment) : inSegment;
    }

    private Cut cutAt(long throughMsgId, long throughMillis, LogPosition position) {
        LogPosition size = position.minus(start);
        return size.messages() > 0 && throughMsgId > trimmedThroughMsgId
                ? new Cut(throughMsgId, throughMillis, size.messages(), size.sizeBytes())
                : Cut.NOTHING;
    }

    /** Examines the first block that still has messages and meets a condition, which all later ones must meet too. */
    private <T> T search(Predicate<LogSpan> condition, Function<IndexBlock, T> examine, Supplier<T> ifNone) {
        Predicate<LogSpan> wanted = span -> hasMessages(span) && condition.test(span);
        @Nullable LogSpan[] found = new LogSpan[1];
        return cache.with(
                () -> {
                    found[0] = blocks.first(wanted);
                    return found[0] instanceof Segment segment ? segment : null;
                },
                () -> found[0] == null ? ifNone.get() : examine.apply(firstBlock(found[0], wanted)));
    }

    private <T> T searchOrRefuse(Predicate<LogSpan> condition, Function<IndexBlock, T> examine, Supplier<T> ifNone) {
        try {
            return search(condition, examine, ifNone);
        } catch (StoreUnavailableException e) {
            throw e.readFailure("the index of the replay log");
        }
    }

    /** A segment ends like its last logged block, so one of its blocks meets any condition that it meets. */
    private IndexBlock firstBlock(LogSpan span, Predicate<LogSpan> condition) {
        if (span instanceof Segment segment) {
            return cache.require(segment).all().stream()
                    .filter(block -> block.logged != null && condition.test(block))
                    .findFirst()
                    .orElseThrow();
        }
        return (IndexBlock) span;
    }

    private boolean hasMessages(LogSpan span) {
        return span.lastLoggedMsgId() > trimmedThroughMsgId && span.logEnd().messages() > start.messages();
    }

    /** Returns the first slot that still has messages and meets a condition, or the one after the last. */
    private int firstSlot(IndexBlock block, IntPredicate condition) {
        int slot = block.columns().first();
        while (slot <= block.columns().last() && !(loggedMessages(block, slot) > 0 && condition.test(slot))) {
            slot++;
        }
        return slot;
    }

    private LoggedEntry entry(IndexBlock block, int slot) {
        return new LoggedEntry(
                block.commitNo(slot), block.firstMsgId(slot), block.lastMsgId(slot), loggedMessages(block, slot));
    }

    private long firstLoggedMsgId(IndexBlock block, int slot) {
        return Math.max(block.firstMsgId(slot) + block.columns().firstOffset(slot), trimmedThroughMsgId + 1);
    }
}
