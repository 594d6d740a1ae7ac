package io.reprise.broker.engine.state.index;

import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.WireWriter;

/** Encodes or decodes an {@link IndexBlock}, which describes consecutive log entries (commits). An instance handles one block. */
final class IndexBlockCodec {
    /** The format that lists only the entries that exist, with their usage. The block need not be full. */
    static final int FORMAT = 3;

    private final IndexBlock block;
    private long previousMsgId;
    private long previousTimeMillis;

    private IndexBlockCodec(IndexBlock block) {
        this.block = block;
    }

    /** Encodes the commits of one checkpoint row. A merged block has several, and must have an entry in this one. */
    static byte[] encode(IndexBlock block, long firstCommitNo) {
        return new IndexBlockCodec(block).write(firstCommitNo);
    }

    /** @throws MalformedWireException if the bytes are damaged, or of a newer format */
    static IndexBlock decode(long firstCommitNo, byte[] serialized) {

        return new IndexBlockReader(firstCommitNo, serialized).read();
    }

    private byte[] write(long firstCommitNo) {
        long endCommitNo = Math.min(block.endCommitNo(), firstCommitNo + IndexBlock.ENTRIES);
        int firstSlot = block.slot(firstCommitNo);
        int endSlot = block.slot(endCommitNo);
        int existing = block.existingIn(firstCommitNo);
        WireWriter out = new WireWriter(32 + existing * 12);
        previousMsgId = block.firstMsgId(firstSlot);
        out.writeByte(FORMAT).writeVarLong(previousMsgId).writeVarInt(existing);

        long next = firstCommitNo;
        for (int slot = firstSlot; slot < endSlot; slot++) {
            if (block.has(slot, IndexBlock.EXISTS)) {
                writeEntry(out.writeVarInt((int) (block.commitNo(slot) - next)), slot);
                next = block.commitNo(slot) + 1;
            }
        }
        out.writeVarInt((int) (endCommitNo - next)).writeVarLong(block.lastMsgId(endSlot - 1) + 1 - previousMsgId);
        return out.toByteArray();
    }

    private void writeEntry(WireWriter out, int slot) {
        out.writeByte(block.flags[slot]).writeVarLong(block.firstMsgId(slot) - previousMsgId);
        out.writeVarInt(block.messages.getInt(slot)).writeVarInt(block.bodyBytes.getInt(slot));
        previousMsgId = block.firstMsgId(slot);

        LoggedColumns logged = block.logged;
        if (logged != null && block.has(slot, IndexBlock.LOGGED)) {
            out.writeVarInt(logged.messages(slot)).writeVarInt(logged.firstOffset(slot));
            out.writeVarLong(logged.sizeBytes(slot)).writeVarLong(logged.timeMillis(slot) - previousTimeMillis);
            previousTimeMillis = logged.timeMillis(slot);
        }
        block.usage.serialize(slot, out);
    }
}
