package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.engine.state.index.EntryIndex;
import io.reprise.broker.engine.store.VpnStore;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.store.Checkpoint;
import io.reprise.broker.model.store.LogEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The newest part of the log, from which recovery rebuilds each topic's sequence number and recent messages for subscribers without a queue
 * [LOG.md L28]. An entry is one commit's row, and its head is its metadata. A topic that has a message in the range has its last message
 * there, because either no later message is missing or the message lies above the checkpoint's history floor (see {@link HistoryChanges}).
 */
final class HistoryRange {
    /** This many heads fit in memory whatever their size. */
    private static final int MIN_ENTRIES_PER_PAGE = 128;

    /** Small entries are read in larger pages, because a takeover waits for every query. */
    private static final int MAX_ENTRIES_PER_PAGE = 4_096;

    private static final long PAGE_BYTES = 4 << 20;

    private final VpnStore store;
    private final long floorMsgId;
    private final long oldestMillis;
    private final long originCommitNo;

    /** The first and last entry of each page, newest first. */
    private final List<long[]> pages = new ArrayList<>();

    private long remainingBytes;
    private long fromCommitNo;

    /** All messages above this id are in the log. */
    private long missingThroughMsgId;

    /**
     * Reads heads backwards to the age or size limit of the history, to a damaged entry, or to the last restore from a
     * backup. Sequence numbers from before that restore may have been continued by messages that are lost.
     */
    HistoryRange(VpnStore store, VpnState state, long originCommitNo, VpnSettings settings, long nowMillis) {
        long floor = state.recoveredHistoryFloor();
        this.store = store;
        this.floorMsgId = floor == Checkpoint.NO_HISTORY_FLOOR ? Long.MAX_VALUE : floor;
        this.oldestMillis = nowMillis - settings.cacheExpireTime().toMillis();
        this.originCommitNo = originCommitNo;
        this.remainingBytes = settings.maxCacheBytes();
        this.fromCommitNo = state.lastCommitNo() + 1;
        this.missingThroughMsgId = state.lastMsgId();

        long first = startOfPage(state.entries());
        while (first < fromCommitNo && include(first)) {
            first = startOfPage(state.entries());
        }
    }

    /** Returns the first entry of the page that precedes the range, or the range's own start if no entry does. */
    private long startOfPage(EntryIndex index) {
        long first = fromCommitNo;
        long bytes = 0;
        int entries = 0;
        for (EntryIndex.Location entry : entriesBefore(index)) {
            bytes += index.storedBytes(entry.commitNo());
            if (++entries > MIN_ENTRIES_PER_PAGE && bytes > PAGE_BYTES) {
                break;
            }
            first = entry.commitNo();
        }
        return first;
    }

    /** Reads a part of the index that is paged out only once the range has reached it. */
    private List<EntryIndex.Location> entriesBefore(EntryIndex index) {
        List<EntryIndex.Location> inMemory = index.neighbours(fromCommitNo, false, MAX_ENTRIES_PER_PAGE);
        return inMemory.isEmpty() ? index.before(fromCommitNo, MAX_ENTRIES_PER_PAGE) : inMemory;
    }

    /** Extends the range back to an entry. Returns false if it ends before that. */
    private boolean include(long firstCommitNo) {
        long last = fromCommitNo - 1;
        List<LogEntry> entries = store.readHeads(firstCommitNo, last);
        int next = entries.size() - 1;
        while (next >= 0 && include(entries.get(next))) {
            next--;
        }
        fromCommitNo = next < 0 ? firstCommitNo : entries.get(next).commitNo() + 1;
        if (fromCommitNo <= last) {
            pages.add(new long[] {fromCommitNo, last});
        }
        return next < 0;
    }

    private boolean include(LogEntry entry) {
        remainingBytes -= entry.bodyBytes();
        if (entry.commitNo() <= originCommitNo || remainingBytes < 0 || !EntryCodec.isIntact(entry.head())) {
            return false;
        }
        if (entry.firstMsgId() == 0) {
            return true;
        }

        EntryHead head = EntryCodec.decode(entry.head());
        boolean repaired = head.effects().stream().anyMatch(Effect.EpochOpened.class::isInstance);
        if (repaired || entry.lastTime() < oldestMillis || entry.lastMsgId() <= afterMsgId() && isBehindAGap(entry)) {
            return false;
        }
        for (int i = head.messages().size() - 1;
                i >= 0 && head.messages().get(i).msgId() == missingThroughMsgId;
                i--) {
            missingThroughMsgId--;
        }
        return true;
    }

    private boolean isBehindAGap(LogEntry entry) {
        return entry.lastMsgId() < missingThroughMsgId;
    }

    long fromCommitNo() {
        return fromCommitNo;
    }

    /** Only the messages above this id belong to the range, even if its entries also hold older ones. */
    long afterMsgId() {
        return Math.min(floorMsgId, missingThroughMsgId);
    }

    long missingThroughMsgId() {
        return missingThroughMsgId;
    }

    /** Reads the heads of the range again, oldest first. */
    void forEach(Consumer<LogEntry> action) {
        for (int i = pages.size() - 1; i >= 0; i--) {
            store.readHeads(pages.get(i)[0], pages.get(i)[1]).forEach(action);
        }
    }
}
