package io.reprise.broker.engine.state;

import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;

/** Encodes or decodes an {@link IndexBlock}, which describes consecutive log entries (commits). An instance handles one block. */
final class IndexBlockCodec {
    /** The format that lists only the entries that exist, with their usage. The block need not be full. */
    private static final int FORMAT = 3;

    /** The older format, which lists every entry of a full block. */
    private static final int FORMAT_WITHOUT_USAGE = 2;

    private static final int FORMAT_WITHOUT_LOG = 1;

    private static final int FLAGS_WITHOUT_USAGE =
            IndexBlock.EXISTS | IndexBlock.OPENING | IndexBlock.UPLOADS | IndexBlock.LOGGED;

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
        WireReader in = new WireReader(serialized);
        IndexBlock block = new IndexBlock(firstCommitNo);
        int format = in.readByte();
        switch (format) {
            case FORMAT -> new IndexBlockCodec(block).read(in);
            case FORMAT_WITHOUT_USAGE, FORMAT_WITHOUT_LOG -> new IndexBlockCodec(block).readWithoutUsage(in, format);
            default -> throw new MalformedWireException("entry block of format " + format + ", known: up to " + FORMAT);
        }
        in.requireEnd();
        block.saved = block.filled;
        return block;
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

    private void read(WireReader in) {
        previousMsgId = in.readVarLong();
        for (int left = in.readCount(); left > 0; left--) {
            skip(in.readVarInt(), 1, block.filled == 0 ? previousMsgId : block.nextMsgId());
            block.usage.load(readEntry(in, FORMAT), in);
        }
        skip(in.readVarInt(), 0, previousMsgId + in.readVarLong());
        if (block.filled == 0) {
            throw new MalformedWireException("the entry block starting at " + block.firstCommitNo + " is empty");
        }
    }

    /** Fills the positions of deleted entries. A block without entries begins at the id that follows it. */
    private void skip(int slots, int following, long msgId) {
        if (slots < 0 || slots > IndexBlock.ENTRIES - block.filled - following) {
            throw new MalformedWireException("the entry block starting at " + block.firstCommitNo + " has more than "
                    + IndexBlock.ENTRIES + " entries");
        }
        for (int i = 0; i < slots; i++) {
            block.setFirstMsgId(block.filled++, msgId);
        }
    }

    private void readWithoutUsage(WireReader in, int format) {
        while (!block.isFull()) {
            int slot = readEntry(in, format);
            block.flags[slot] &= FLAGS_WITHOUT_USAGE;
            block.set(slot, IndexBlock.UNMEASURED, block.has(slot, IndexBlock.EXISTS));
        }
    }

    private int readEntry(WireReader in, int format) {
        int slot = block.filled++;
        block.flags[slot] = (byte) in.readByte();
        previousMsgId += in.readVarLong();
        block.setFirstMsgId(slot, previousMsgId);
        block.messages.set(slot, in.readVarInt());
        block.bodyBytes.set(slot, in.readVarInt());
        block.existing += block.has(slot, IndexBlock.EXISTS) ? 1 : 0;

        if (block.has(slot, IndexBlock.LOGGED)) {
            if (format == FORMAT_WITHOUT_LOG) {
                throw new MalformedWireException("the entry block starting at " + block.firstCommitNo
                        + " has logged entries, but its format " + format + " has no replay log information");
            }
            int messages = in.readVarInt();
            long firstLogged = previousMsgId + in.readVarInt();
            long sizeBytes = in.readVarLong();
            previousTimeMillis += in.readVarLong();
            block.setLogged(slot, new LoggedPart(messages, sizeBytes, previousTimeMillis, firstLogged));
        }
        return slot;
    }
}
