package io.reprise.broker.engine.store;

import io.reprise.broker.model.store.MessageHistoryBlock;
import java.util.List;

/** The blocks of a VPN's message history [LOG.md L33]. Any thread may call it. It fails as {@link VpnStore} does. */
public interface MessageHistoryTable {

    /** Returns up to {@code limit} blocks without their content, which start at or after {@code from} and before {@code to}. */
    List<MessageHistoryBlock> list(long from, long to, boolean newestFirst, int limit);

    /** Returns a block's content, which is empty if the block has been deleted. */
    byte[] content(long startOffset);

    /** Stores a block, and fails if one starts at its offset. Checks the owner's epoch [LOG.md L8]. */
    void insert(MessageHistoryBlock block);

    /** Replaces what a block holds, unless it has been deleted. It keeps its offsets. Checks the owner's epoch. */
    void rewrite(long startOffset, byte[] idHashes, byte[] content);

    /** Deletes the blocks that start before an offset, of which there should be few [LOG.md L18]. Checks the owner's epoch. */
    void deleteBefore(long offset);
}
