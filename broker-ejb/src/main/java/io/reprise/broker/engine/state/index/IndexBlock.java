package io.reprise.broker.engine.state.index;

import io.reprise.broker.engine.collection.PackedColumn;
import io.reprise.broker.engine.log.CommitBlock;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The in-memory metadata of up to {@link #ENTRIES} log entries (one row per commit): which of them exist, their first message id and count,
 * their stored and needed bytes, their reference counts, and their part of the replay log. A <em>slot</em> is an entry's position in the block.
 *
 * <p>A new block has a slot for each commit of one {@link CommitBlock}. A <em>merged</em> block covers several of those, and has slots only
 * for the entries that existed when it was merged. Guarded by {@link EntryIndex}.
 */
final class IndexBlock implements LogSpan {
    static final int ENTRIES = CommitBlock.ENTRIES;

    static final int EXISTS = 1;
    static final int OPENING = 1 << 1;
    static final int UPLOADS = 1 << 2;
    /** The entry has messages in the replay log. Each counts as a reference until it is trimmed [LOG.md L17]. */
    static final int LOGGED = 1 << 3;

    /** The entry's usage is an estimate, so any number of its bytes may be unneeded. */
    static final int UNMEASURED = 1 << 5;

    /** See {@link EntryUsage#perReference}. */
    static final int PER_REFERENCE = 1 << 6;

    private static final int NEAR_SLOTS = 16;

    final long firstCommitNo;
    private final PackedColumn idOffsets = PackedColumn.zeros(ENTRIES);
    private long baseMsgId;

    /** Null unless the block is merged. */
    private @Nullable PackedColumn commitOffsets;

    private long mergedEndCommitNo;

    final PackedColumn messages = PackedColumn.zeros(ENTRIES);
    final PackedColumn bodyBytes = PackedColumn.zeros(ENTRIES);
    final PackedColumn references = PackedColumn.zeros(ENTRIES);

    final UsageColumns usage = new UsageColumns();
    final byte[] flags = new byte[ENTRIES];
    /** Null while the block has no messages in the replay log. */
    @Nullable
    LoggedColumns logged;

    int filled;
    int existing;

    /** The number of slots that are in the block's checkpoint row, or will be with the next checkpoint. */
    int saved;

    IndexBlock(long firstCommitNo) {
        this.firstCommitNo = firstCommitNo;
    }

    static long firstCommitOfBlockWith(long commitNo) {
        return CommitBlock.blockStart(commitNo);
    }

    /** Returns the first slot at or after a commit, or {@link #filled} if there is none. */
    int slot(long commitNo) {
        if (commitOffsets == null) {
            return (int) Math.max(0, Math.min(filled, commitNo - firstCommitNo));
        }
        int low = 0;
        int high = filled;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (commitNo(middle) < commitNo) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    long commitNo(int slot) {
        return firstCommitNo + (commitOffsets == null ? slot : commitOffsets.get(slot));
    }

    /** Returns the commit after the last that the block covers. */
    long endCommitNo() {
        return isMerged() ? mergedEndCommitNo : firstCommitNo + filled;
    }

    boolean hasEntry(long commitNo) {
        int slot = slot(commitNo);
        return slot < filled && commitNo(slot) == commitNo && has(slot, EXISTS);
    }

    /** Counts the entries that exist in the {@link CommitBlock} that starts at a commit. */
    int existingIn(long blockStart) {
        int count = 0;
        for (int slot = slot(blockStart), end = slot(blockStart + ENTRIES); slot < end; slot++) {
            count += has(slot, EXISTS) ? 1 : 0;
        }
        return count;
    }

    boolean isMerged() {
        return commitOffsets != null;
    }

    /** Returns whether no further commit belongs to it. */
    boolean isFull() {
        return isMerged() || filled == ENTRIES;
    }

    /** Returns a merged block with the entries that exist from one commit to before another. */
    IndexBlock copy(long from, long end) {
        IndexBlock copy = new IndexBlock(from);
        copy.commitOffsets = PackedColumn.zeros(ENTRIES);
        copy.appendExisting(this, from, end);
        return copy;
    }

    /** Returns a merged block with the entries of this block and the next, which must fit. It reuses this block if that has room. */
    IndexBlock mergeWith(IndexBlock next) {
        IndexBlock merged = isMerged() && filled + next.existing <= ENTRIES ? this : copy(firstCommitNo, endCommitNo());
        merged.appendExisting(next, next.firstCommitNo, next.endCommitNo());
        if (merged.logged != null) {
            merged.logged.endAt((next.logged == null ? this : next).logEnd());
        }
        return merged;
    }

    private void appendExisting(IndexBlock source, long from, long end) {
        for (int slot = source.slot(from), endSlot = source.slot(end); slot < endSlot; slot++) {
            if (source.has(slot, EXISTS)) {
                appendCopy(source, slot);
            }
        }
        mergedEndCommitNo = end;
    }

    private void appendCopy(IndexBlock source, int sourceSlot) {
        int slot = filled++;
        existing++;
        Objects.requireNonNull(commitOffsets).set(slot, source.commitNo(sourceSlot) - firstCommitNo);
        setFirstMsgId(slot, source.firstMsgId(sourceSlot));
        messages.set(slot, source.messages.get(sourceSlot));
        bodyBytes.set(slot, source.bodyBytes.get(sourceSlot));
        references.set(slot, source.references.get(sourceSlot));
        usage.copy(slot, source.usage, sourceSlot);
        flags[slot] = source.flags[sourceSlot];
        if (source.logged != null && has(slot, LOGGED)) {
            setLogged(slot, source.logged.part(sourceSlot, firstMsgId(slot)));
        }
    }

    /**
     * Returns the entry's first id, or the next unused id if it has no messages. The values never decrease, which
     * allows a binary search.
     */
    long firstMsgId(int slot) {
        return baseMsgId + idOffsets.get(slot);
    }

    /** Slots must be set in order, from 0. */
    void setFirstMsgId(int slot, long msgId) {
        if (slot == 0) {
            baseMsgId = msgId;
        }
        idOffsets.set(slot, msgId - baseMsgId);
    }

    /** Sets all filled slots at once, and overwrites the array. */
    void setFirstMsgIds(long[] msgIds) {
        baseMsgId = msgIds[0];
        for (int slot = 0; slot < filled; slot++) {
            msgIds[slot] -= baseMsgId;
        }
        idOffsets.setAll(msgIds, filled);
    }

    /** The entry that a takeover writes is never deleted, because it fences the former owner [LOG.md L7]. */
    boolean isReclaimable(int slot) {
        return (flags[slot] & (EXISTS | OPENING)) == EXISTS && references.get(slot) == 0;
    }

    boolean has(int slot, int flag) {
        return (flags[slot] & flag) != 0;
    }

    void set(int slot, int flag, boolean value) {
        flags[slot] = (byte) (value ? flags[slot] | flag : flags[slot] & ~flag);
    }

    boolean isAlive(int slot) {
        return has(slot, EXISTS) && !isReclaimable(slot);
    }

    long storedBytes(int slot) {
        return has(slot, EXISTS) ? bodyBytes.get(slot) + usage.otherBytes.get(slot) : 0;
    }

    long neededBytes(int slot) {
        return isAlive(slot) ? storedBytes(slot) - usage.wasteBytes.get(slot) : 0;
    }

    /** Returns how many of the entry's messages were needed when it was last measured. */
    long neededMessages(int slot) {
        return messages.get(slot) - usage.deadMessages.get(slot);
    }

    /** Returns the id after the block's last message id. */
    long nextMsgId() {
        return lastMsgId(filled - 1) + 1;
    }

    /** Returns the entry's last message id, or one less than {@link #firstMsgId} if it has no messages. */
    long lastMsgId(int slot) {
        return firstMsgId(slot) + messages.getInt(slot) - 1;
    }

    void setUsage(int slot, EntryUsage measured) {
        bodyBytes.set(slot, measured.bodyBytes());
        set(slot, PER_REFERENCE, measured.perReference());
        usage.set(slot, messages.getInt(slot), measured);
    }

    void setLogged(int slot, LoggedPart part) {
        if (part.messages() > 0) {
            LoggedColumns columns = logged == null ? new LoggedColumns() : logged;
            columns.set(slot, firstMsgId(slot), part);
            logged = columns;
        }
    }

    /** Returns the block's replay log data, which must exist. */
    LoggedColumns columns() {
        return Objects.requireNonNull(logged);
    }

    @Override
    public long lastLoggedMsgId() {
        return lastMsgId(columns().last());
    }

    @Override
    public long lastLoggedMillis() {
        return columns().timeMillis(columns().last());
    }

    @Override
    public LogPosition logEnd() {
        return columns().end();
    }

    @Override
    public LogPosition placeAfter(LogPosition start) {
        columns().endAt(start.plus(columns().total()));
        return logEnd();
    }

    @Override
    public long firstCommitNo() {
        return firstCommitNo;
    }

    /** Returns how many messages the entry added to the replay log. None of the block's may have been released. */
    int addedToLog(int slot) {
        return logged == null ? 0 : logged.messages(slot);
    }

    EntryIndex.Location location(int slot) {
        return new EntryIndex.Location(commitNo(slot), bodyBytes.getInt(slot));
    }

    /** Forgets the first logged entry, whose messages have all been trimmed. The columns are released with the last. */
    void dropFirstLogged() {
        LoggedColumns columns = columns();
        set(columns.first(), LOGGED, false);
        columns.dropFirst();
        if (columns.first() > columns.last()) {
            logged = null;
        }
    }

    /** Returns the slot of the entry that holds {@code msgId}, or -1. */
    int slotOf(long msgId) {
        return slotOf(msgId, 0, filled - 1);
    }

    /** Like {@link #slotOf}, but only looks at one slot and the next few. */
    int slotNear(int slot, long msgId) {
        long ahead = msgId - firstMsgId(slot);
        if (ahead >= 0 && ahead < NEAR_SLOTS && holds(slot + (int) ahead, msgId)) {
            return slot + (int) ahead; // one message in each commit
        }
        return holds(slot, msgId) ? slot : slotOf(msgId, slot, Math.min(filled - 1, slot + NEAR_SLOTS));
    }

    private int slotOf(long msgId, int firstSlot, int lastSlot) {
        int low = firstSlot;
        int high = lastSlot;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (firstMsgId(middle) <= msgId) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return holds(low, msgId) ? low : -1;
    }

    private boolean holds(int slot, long msgId) {
        if (slot >= filled || !has(slot, EXISTS)) {
            return false;
        }
        long offset = msgId - firstMsgId(slot);
        return offset >= 0 && offset < messages.get(slot);
    }
}
