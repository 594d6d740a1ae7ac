package io.reprise.broker.engine.state;

import io.reprise.broker.engine.log.CommitBlock;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import org.jspecify.annotations.Nullable;

/**
 * What is known without the database of {@link #ENTRIES} entries in a row: which exist, their first message id and count, the
 * length of their bodies, how many references keep them alive, and what they put into the replay log. 5 to 13 bytes an entry, 16
 * more where anything is logged. Not thread-safe: {@link EntryIndex} guards it.
 */
final class IndexBlock {
    static final int ENTRIES = CommitBlock.ENTRIES;

    static final int EXISTS = 1;
    static final int OPENING = 1 << 1;
    static final int UPLOADS = 1 << 2;
    /** Messages of it were put into the replay log; those not trimmed are a reference each [LOG.md L17]. */
    static final int LOGGED = 1 << 3;

    /** A branch was prepared in it: its bodies are not in the directory, and it is not compacted. */
    static final int PREPARED = 1 << 4;

    private static final int FORMAT = 2;

    /** Without what was logged: no broker that wrote it had a replay log. */
    private static final int FORMAT_WITHOUT_LOG = 1;

    final long firstCommitNo;
    private final PackedLongs idOffsets = new PackedLongs(ENTRIES);
    private long baseMsgId;

    final PackedLongs messages = new PackedLongs(ENTRIES);
    final PackedLongs bodyBytes = new PackedLongs(ENTRIES);
    final PackedLongs references = new PackedLongs(ENTRIES);

    /** 0 for an entry that has not been compacted since the recovery. */
    final PackedLongs referencesWhenCompacted = new PackedLongs(ENTRIES);

    final byte[] flags = new byte[ENTRIES];
    /** Null as long as nothing of the block is logged. */
    @Nullable
    LoggedColumns logged;

    int filled;
    int existing;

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

    /** Whether at most a quarter is left of what the entry had when it was last written. */
    boolean isMostlyDead(int slot) {
        long left = references.get(slot);
        long compacted = referencesWhenCompacted.get(slot);
        return (flags[slot] & (EXISTS | PREPARED)) == EXISTS
                && left > 0
                && left * 4 <= (compacted == 0 ? messages.get(slot) : compacted);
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

    byte[] serialize() {
        WireWriter out = new WireWriter(ENTRIES * 6);
        out.writeByte(FORMAT);
        long previous = 0;
        long previousTime = 0;
        for (int slot = 0; slot < ENTRIES; slot++) {
            out.writeByte(flags[slot]).writeVarLong(firstMsgId(slot) - previous);
            out.writeVarInt(messages.getInt(slot)).writeVarInt(bodyBytes.getInt(slot));
            previous = firstMsgId(slot);
            if (logged != null && (flags[slot] & LOGGED) != 0) {
                out.writeVarInt(logged.messages(slot)).writeVarInt(logged.firstOffset(slot));
                out.writeVarLong(logged.sizeBytes(slot)).writeVarLong(logged.timeMillis(slot) - previousTime);
                previousTime = logged.timeMillis(slot);
            }
        }
        return out.toByteArray();
    }

    /** Reads what {@link #serialize} wrote; {@link MalformedWireException} if it can't be that. */
    static IndexBlock load(long firstCommitNo, byte[] serialized) {
        WireReader in = new WireReader(serialized);
        int format = in.readByte();
        if (format != FORMAT && format != FORMAT_WITHOUT_LOG) {
            throw new MalformedWireException("entry block of format " + format + ", known: up to " + FORMAT);
        }
        IndexBlock block = new IndexBlock(firstCommitNo);
        long previous = 0;
        long previousTime = 0;
        for (int slot = 0; slot < ENTRIES; slot++) {
            block.flags[slot] = (byte) in.readByte();
            previous += in.readVarLong();
            block.setFirstMsgId(slot, previous);
            block.messages.set(slot, in.readVarInt());
            block.bodyBytes.set(slot, in.readVarInt());
            if ((block.flags[slot] & EXISTS) != 0) {
                block.existing++;
            }
            if ((block.flags[slot] & LOGGED) != 0) {
                requireLog(format, firstCommitNo);
                int messages = in.readVarInt();
                long firstLogged = previous + in.readVarInt();
                long sizeBytes = in.readVarLong();
                previousTime += in.readVarLong();
                block.log(slot, new LoggedPart(messages, sizeBytes, previousTime, firstLogged));
            }
        }
        in.requireEnd();
        block.filled = ENTRIES;
        return block;
    }

    private static void requireLog(int format, long firstCommitNo) {
        if (format == FORMAT_WITHOUT_LOG) {
            throw new MalformedWireException("the entry block starting at " + firstCommitNo
                    + " has logged entries, but its format " + format + " has no replay log information");
        }
    }
}
