package io.reprise.broker.engine.state.index;

import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.WireReader;

/**
 * Reads the row that {@link IndexBlockCodec} wrote, in any format. It collects each column's values first, and packs them once: a takeover
 * reads a row for every 512 commits with waiting messages. Used once.
 */
final class IndexBlockReader {
    /** The older format, which lists every entry of a full block. */
    private static final int FORMAT_WITHOUT_USAGE = 2;

    private static final int FORMAT_WITHOUT_LOG = 1;

    private static final int FLAGS_WITHOUT_USAGE =
            IndexBlock.EXISTS | IndexBlock.OPENING | IndexBlock.UPLOADS | IndexBlock.LOGGED;

    private final IndexBlock block;
    private final WireReader in;
    private final long[] firstMsgIds = new long[IndexBlock.ENTRIES];
    private final long[] messages = new long[IndexBlock.ENTRIES];
    private final long[] bodyBytes = new long[IndexBlock.ENTRIES];
    private final LoggedColumns.Reader logged = new LoggedColumns.Reader();
    private final UsageColumns.Reader usage = new UsageColumns.Reader();
    private long previousMsgId;

    IndexBlockReader(long firstCommitNo, byte[] serialized) {
        this.block = new IndexBlock(firstCommitNo);
        this.in = new WireReader(serialized);
    }

    IndexBlock read() {
        int format = in.readByte();
        switch (format) {
            case IndexBlockCodec.FORMAT -> readExisting();
            case FORMAT_WITHOUT_USAGE, FORMAT_WITHOUT_LOG -> readWithoutUsage(format);
            default ->
                throw new MalformedWireException(
                        "entry block of format " + format + ", known: up to " + IndexBlockCodec.FORMAT);
        }
        in.requireEnd();
        block.setFirstMsgIds(firstMsgIds);
        block.messages.setAll(messages, block.filled);
        block.bodyBytes.setAll(bodyBytes, block.filled);
        block.logged = logged.pack();
        usage.packInto(block.usage, block.filled);
        block.saved = block.filled;
        return block;
    }

    private void readExisting() {
        previousMsgId = in.readVarLong();
        for (int left = in.readCount(); left > 0; left--) {
            skip(in.readVarInt(), 1, previousMsgId + (block.filled == 0 ? 0 : messages[block.filled - 1]));
            usage.read(readEntry(IndexBlockCodec.FORMAT), in);
        }
        skip(in.readVarInt(), 0, previousMsgId + in.readVarLong());
        if (block.filled == 0) {
            throw malformed("is empty");
        }
    }

    /** Fills the positions of deleted entries. A block without entries begins at the id that follows it. */
    private void skip(int slots, int following, long msgId) {
        if (slots < 0 || slots > IndexBlock.ENTRIES - block.filled - following) {
            throw malformed("has more than " + IndexBlock.ENTRIES + " entries");
        }
        for (int i = 0; i < slots; i++) {
            firstMsgIds[block.filled++] = msgId;
        }
    }

    private void readWithoutUsage(int format) {
        while (!block.isFull()) {
            int slot = readEntry(format);
            block.flags[slot] &= FLAGS_WITHOUT_USAGE;
            block.set(slot, IndexBlock.UNMEASURED, block.has(slot, IndexBlock.EXISTS));
        }
    }

    private int readEntry(int format) {
        int slot = block.filled++;
        block.flags[slot] = (byte) in.readByte();
        previousMsgId += in.readVarLong();
        firstMsgIds[slot] = previousMsgId;
        messages[slot] = in.readVarInt();
        bodyBytes[slot] = in.readVarInt();
        block.existing += block.has(slot, IndexBlock.EXISTS) ? 1 : 0;

        if (block.has(slot, IndexBlock.LOGGED)) {
            if (format == FORMAT_WITHOUT_LOG) {
                throw malformed("has logged entries, but its format " + format + " has no replay log information");
            }
            logged.read(slot, in);
        }
        return slot;
    }

    private MalformedWireException malformed(String problem) {
        return new MalformedWireException("the entry block starting at " + block.firstCommitNo + " " + problem);
    }
}
