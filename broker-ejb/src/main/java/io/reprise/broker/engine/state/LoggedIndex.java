package io.reprise.broker.engine.state;

import static io.reprise.broker.engine.state.LoggedBlocks.columns;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Finds the log entries (one row per commit) that hold the replay log's messages, by id or time, without the database [LOG.md L17]. Entries
 * are in order, so it uses a binary search over blocks of up to {@link IndexBlock#ENTRIES} entries. The commit thread changes it, and any thread
 * may call the public methods. Guarded by the monitor of its {@link EntryIndex}, which is held only for microseconds.
 */
public final class LoggedIndex {
    private final Object monitor;
    /** The blocks that have messages in the replay log. */
    private final LoggedBlocks blocks;

    private long trimmedThroughMsgId;
    /** The totals of the entries that have not been trimmed at all. */
    private long wholeMessages;

    private long wholeBytes;
    /** The remainder of the one entry that has been partly trimmed. */
    private long partialMessages;

    private long partialBytes;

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

    /** A prefix of the replay log that can be trimmed. {@code throughMsgId} is 0 if it is empty. */
    public record Cut(long throughMsgId, long messages, long sizeBytes) {
        public static final Cut NOTHING = new Cut(0, 0, 0);
    }

    /** Receives the number of references that a trim releases on each entry. */
    interface Release {
        void release(IndexBlock block, int slot, long references);
    }

    LoggedIndex(Object monitor, Comparator<Long> order) {
        this.monitor = monitor;
        this.blocks = new LoggedBlocks(order);
    }

    /** Adds a new entry, whose columns in the block are already set. */
    void appended(IndexBlock block, LoggedPart part) {
        if (part.messages() > 0) {
            blocks.add(block);
            wholeMessages += part.messages();
            wholeBytes += part.sizeBytes();
        }
    }

    void replace(IndexBlock old, IndexBlock merged) {
        blocks.replace(old, merged);
    }

    /** Trims up to an id. {@code messages} includes those of a partly trimmed last entry. */
    void trim(long throughMsgId, long messages, long sizeBytes, Release release) {
        long remainingMessages = wholeMessages + partialMessages - messages;
        long remainingBytes = wholeBytes + partialBytes - sizeBytes;
        long toRelease = messages;
        while (!blocks.isEmpty()) {
            IndexBlock block = blocks.oldest();
            LoggedColumns columns = columns(block);
            int slot = columns.first();
            if (block.firstMsgId(slot) > throughMsgId) {
                break;
            }
            boolean fullyTrimmed = block.lastMsgId(slot) <= throughMsgId;
            long trimmedMessages = fullyTrimmed ? loggedMessages(block, slot) : toRelease;
            subtract(block, slot);
            release.release(block, slot, trimmedMessages);
            toRelease -= trimmedMessages;
            if (!fullyTrimmed) {
                break;
            }
            drop(block);
        }
        trimmedThroughMsgId = throughMsgId;
        partialMessages = remainingMessages - wholeMessages;
        partialBytes = remainingBytes - wholeBytes;
        dropEmptyPartial();
    }

    /** Drops a partly trimmed entry if none of its remaining messages is logged. */
    private void dropEmptyPartial() {
        if (partialMessages == 0
                && !blocks.isEmpty()
                && !isWhole(blocks.oldest(), columns(blocks.oldest()).first())) {
            drop(blocks.oldest());
        }
    }

    private void subtract(IndexBlock block, int slot) {
        if (isWhole(block, slot)) {
            wholeMessages -= columns(block).messages(slot);
            wholeBytes -= columns(block).sizeBytes(slot);
        } else {
            partialMessages = 0;
            partialBytes = 0;
        }
    }

    private void drop(IndexBlock block) {
        block.dropFirstLogged();
        if (block.logged == null) {
            blocks.remove(block);
        }
    }

    /** Rebuilds the index after a recovery, given the totals of the replay log. */
    void recount(Iterable<IndexBlock> all, long throughMsgId, long messages, long sizeBytes) {
        blocks.clear();
        trimmedThroughMsgId = throughMsgId;
        wholeMessages = 0;
        wholeBytes = 0;
        partialMessages = 0;
        boolean hasPartial = false;
        for (IndexBlock block : all) {
            while (block.logged != null && block.lastMsgId(block.logged.first()) <= throughMsgId) {
                block.dropFirstLogged();
            }
            LoggedColumns columns = block.logged;
            if (columns == null) {
                continue;
            }
            blocks.add(block);
            for (int slot = columns.first(); slot <= columns.last(); slot++) {
                boolean whole = isWhole(block, slot);
                hasPartial |= !whole && columns.messages(slot) > 0;
                wholeMessages += whole ? columns.messages(slot) : 0;
                wholeBytes += whole ? columns.sizeBytes(slot) : 0;
            }
        }
        partialMessages = hasPartial ? messages - wholeMessages : 0;
        partialBytes = hasPartial ? sizeBytes - wholeBytes : 0;
        dropEmptyPartial();
    }

    /** Returns how many of an entry's messages are in the replay log. */
    long loggedMessages(IndexBlock block, int slot) {
        LoggedColumns columns = block.logged;
        if (columns == null || columns.messages(slot) == 0 || block.lastMsgId(slot) <= trimmedThroughMsgId) {
            return 0;
        }
        return isWhole(block, slot) ? columns.messages(slot) : partialMessages;
    }

    private long loggedBytes(IndexBlock block, int slot) {
        return isWhole(block, slot) ? columns(block).sizeBytes(slot) : partialBytes;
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
            return wholeMessages + partialMessages;
        }
    }

    public long sizeBytes() {
        synchronized (monitor) {
            return wholeBytes + partialBytes;
        }
    }

    /**
     * Returns the id of the oldest message, or 0 if the log is empty. It is exact, because a trim within an entry ends
     * just before a logged message.
     */
    public long oldestMsgId() {
        synchronized (monitor) {
            return blocks.isEmpty()
                    ? 0
                    : firstLoggedMsgId(blocks.oldest(), columns(blocks.oldest()).first());
        }
    }

    /** Returns the oldest message's spooled time, in epoch milliseconds, or 0 if the log is empty. */
    public long oldestTimeMillis() {
        synchronized (monitor) {
            return blocks.isEmpty()
                    ? 0
                    : columns(blocks.oldest())
                            .timeMillis(columns(blocks.oldest()).first());
        }
    }

    /** Returns the newest message's spooled time, in epoch milliseconds, or 0 if the log is empty. */
    public long newestTimeMillis() {
        synchronized (monitor) {
            return blocks.isEmpty() ? 0 : LoggedBlocks.lastTimeMillis(blocks.newest());
        }
    }

    /** Returns the id from which logged messages were spooled at or after this time, or 0 if there is none. */
    public long firstMsgIdAtOrAfter(long timeMillis) {
        synchronized (monitor) {
            IndexBlock block = blocks.firstAtLeast(timeMillis, LoggedBlocks::lastTimeMillis);
            if (block == null) {
                return 0;
            }
            LoggedColumns columns = columns(block);
            int slot = columns.first();
            while (columns.messages(slot) == 0 || columns.timeMillis(slot) < timeMillis) {
                slot++;
            }
            return firstLoggedMsgId(block, slot);
        }
    }

    /**
     * Counts the logged messages in an id range. An entry that is partly in the range counts in full. The time taken is
     * linear in the number of blocks.
     */
    public long count(long fromMsgIdExclusive, long throughMsgId) {
        synchronized (monitor) {
            IndexBlock first = blocks.firstAtLeast(fromMsgIdExclusive + 1, LoggedBlocks::lastMsgId);
            if (first == null) {
                return 0;
            }
            long messages = 0;
            for (IndexBlock block : blocks.from(first)) {
                if (block.firstMsgId(columns(block).first()) > throughMsgId) {
                    break;
                }
                boolean inside =
                        block != first && block != blocks.oldest() && LoggedBlocks.lastMsgId(block) <= throughMsgId;
                messages +=
                        inside ? columns(block).allMessages() : countInBlock(block, fromMsgIdExclusive, throughMsgId);
            }
            return messages;
        }
    }

    private long countInBlock(IndexBlock block, long fromMsgIdExclusive, long throughMsgId) {
        long messages = 0;
        for (int slot = columns(block).first(); slot <= columns(block).last(); slot++) {
            if (block.lastMsgId(slot) > fromMsgIdExclusive && block.firstMsgId(slot) <= throughMsgId) {
                messages += loggedMessages(block, slot);
            }
        }
        return messages;
    }

    /** Returns up to {@code max} entries with messages in an id range, in ascending order. */
    public List<LoggedEntry> entries(long fromMsgIdExclusive, long throughMsgId, int max) {
        synchronized (monitor) {
            List<LoggedEntry> result = new ArrayList<>();
            IndexBlock first = blocks.firstAtLeast(fromMsgIdExclusive + 1, LoggedBlocks::lastMsgId);
            if (first == null) {
                return result;
            }
            for (IndexBlock block : blocks.from(first)) {
                for (int slot = columns(block).first(); slot <= columns(block).last(); slot++) {
                    if (result.size() == max || block.firstMsgId(slot) > throughMsgId) {
                        return result;
                    }
                    if (block.lastMsgId(slot) > fromMsgIdExclusive && loggedMessages(block, slot) > 0) {
                        result.add(entry(block, slot));
                    }
                }
            }
            return result;
        }
    }

    /** Returns up to {@code max} entries with messages below an id, in descending order. */
    public List<LoggedEntry> entriesBelow(long msgId, int max) {
        synchronized (monitor) {
            List<LoggedEntry> result = new ArrayList<>();
            IndexBlock last = blocks.firstAtLeast(msgId, LoggedBlocks::lastMsgId);
            for (IndexBlock block : blocks.descendingFrom(last)) {
                for (int slot = columns(block).last(); slot >= columns(block).first(); slot--) {
                    if (result.size() == max) {
                        return result;
                    }
                    if (block.firstMsgId(slot) < msgId && loggedMessages(block, slot) > 0) {
                        result.add(entry(block, slot));
                    }
                }
            }
            return result;
        }
    }

    /** Returns the prefix of the oldest entries that total at least {@code sizeBytes}, or all entries. */
    public Cut oldest(long sizeBytes) {
        return cut((block, slot, before) -> before.sizeBytes() < sizeBytes);
    }

    /** Returns the prefix of the entries that were stored before a time. */
    public Cut olderThan(long timeMillis) {
        return cut((block, slot, before) -> columns(block).timeMillis(slot) < timeMillis);
    }

    /** Returns the prefix of the entries whose ids are all below this one. */
    public Cut entirelyBelow(long msgId) {
        return cut((block, slot, before) -> block.lastMsgId(slot) < msgId);
    }

    private interface CutCondition {
        boolean test(IndexBlock block, int slot, Cut before);
    }

    private Cut cut(CutCondition condition) {
        synchronized (monitor) {
            Cut cut = Cut.NOTHING;
            for (IndexBlock block : blocks.all()) {
                for (int slot = columns(block).first(); slot <= columns(block).last(); slot++) {
                    if (columns(block).messages(slot) == 0) {
                        continue;
                    }
                    if (!condition.test(block, slot, cut)) {
                        return cut;
                    }
                    cut = new Cut(
                            block.lastMsgId(slot),
                            cut.messages() + loggedMessages(block, slot),
                            cut.sizeBytes() + loggedBytes(block, slot));
                }
            }
            return cut;
        }
    }

    private LoggedEntry entry(IndexBlock block, int slot) {
        return new LoggedEntry(
                block.commitNo(slot), block.firstMsgId(slot), block.lastMsgId(slot), loggedMessages(block, slot));
    }

    private long firstLoggedMsgId(IndexBlock block, int slot) {
        return Math.max(block.firstMsgId(slot) + columns(block).firstOffset(slot), trimmedThroughMsgId + 1);
    }
}
