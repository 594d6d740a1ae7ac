package io.reprise.broker.engine.state;

import io.reprise.broker.engine.collection.PackedColumn;
import io.reprise.broker.engine.log.CommitBlock;
import org.jspecify.annotations.Nullable;

/**
 * What is known without the database of {@link #ENTRIES} entries in a row: which exist, their first message id and count, the
 * bytes that they store and need, how many references keep them alive, and what they put into the replay log. 6 to 20 bytes an entry, 16
 * more where anything is logged. Not thread-safe: {@link EntryIndex} guards it.
 */
final class IndexBlock {
    static final int ENTRIES = CommitBlock.ENTRIES;

    static final int EXISTS = 1;
    static final int OPENING = 1 << 1;
    static final int UPLOADS = 1 << 2;
    /** Messages of it were put into the replay log; those not trimmed are a reference each [LOG.md L17]. */
    static final int LOGGED = 1 << 3;

    /** Its usage is an estimate that may hide any amount of waste. */
    static final int UNMEASURED = 1 << 5;

    /** See {@link EntryUsage#perReference}. */
    static final int PER_REFERENCE = 1 << 6;

    final long firstCommitNo;
    private final PackedColumn idOffsets = PackedColumn.zeros(ENTRIES);
    private long baseMsgId;

    final PackedColumn messages = PackedColumn.zeros(ENTRIES);
    final PackedColumn bodyBytes = PackedColumn.zeros(ENTRIES);
    final PackedColumn references = PackedColumn.zeros(ENTRIES);

    final UsageColumns usage = new UsageColumns();
    final byte[] flags = new byte[ENTRIES];
    /** Null as long as nothing of the block is logged. */
    @Nullable
    LoggedColumns logged;

    int filled;
    int existing;

    /** How many slots are in the block's row, or will be with the next checkpoint. */
    int saved;

    IndexBlock(long firstCommitNo) {
        this.firstCommitNo = firstCommitNo;
    }

    static long firstCommitOfBlockWith(long commitNo) {
        return CommitBlock.firstWith(commitNo);
    }

    int slot(long commitNo) {
        return (int) (commitNo - firstCommitNo);
    }

    boolean isFull() {
        return filled == ENTRIES;
    }

    /** The entry's first id, or the next unused id if it has no message. Never decreases, so it can be searched. */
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

    /** An opening entry is never dead: its slot fences the former owner [LOG.md L7]. */
    boolean isDead(int slot) {
        return (flags[slot] & (EXISTS | OPENING)) == EXISTS && references.get(slot) == 0;
    }

    boolean has(int slot, int flag) {
        return (flags[slot] & flag) != 0;
    }

    void set(int slot, int flag, boolean value) {
        flags[slot] = (byte) (value ? flags[slot] | flag : flags[slot] & ~flag);
    }

    boolean isAlive(int slot) {
        return has(slot, EXISTS) && !isDead(slot);
    }

    long storedBytes(int slot) {
        return has(slot, EXISTS) ? bodyBytes.get(slot) + usage.otherBytes.get(slot) : 0;
    }

    long neededBytes(int slot) {
        return isAlive(slot) ? storedBytes(slot) - usage.wasteBytes.get(slot) : 0;
    }

    /** How many of its messages were needed when it was last measured. */
    long neededMessages(int slot) {
        return messages.get(slot) - usage.deadMessages.get(slot);
    }

    /** The id that follows those of its entries. */
    long nextMsgId() {
        return lastMsgId(filled - 1) + 1;
    }

    /** The last id that an entry gave; one below its first if it gave none. */
    long lastMsgId(int slot) {
        return firstMsgId(slot) + messages.getInt(slot) - 1;
    }

    void log(int slot, LoggedPart part) {
        if (part.messages() > 0) {
            LoggedColumns columns = logged == null ? new LoggedColumns() : logged;
            columns.set(slot, firstMsgId(slot), part);
            logged = columns;
        }
    }

    /** The slot that holds {@code msgId}, or -1. */
    int slotOf(long msgId) {
        int low = 0;
        int high = filled - 1;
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

    boolean holds(int slot, long msgId) {
        return slot < filled && (flags[slot] & EXISTS) != 0 && firstMsgId(slot) <= msgId && msgId <= lastMsgId(slot);
    }
}
