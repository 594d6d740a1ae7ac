package io.reprise.broker.engine.history;

import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.store.MessageHistoryTable;
import io.reprise.broker.model.store.MessageHistoryBlock;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Visits the blocks of the message history that start in a range of offsets, with short reads [LOG.md L18]. Not thread-safe. */
final class HistoryScan {

    private static final int PAGE_BLOCKS = 1_000;

    /** A page covers at most this much history. Its hashes, which are all that it reads, are a fraction of that. */
    private static final long PAGE_BYTES = 16 << 20;

    private final MessageHistoryTable table;
    private final boolean newestFirst;
    private long from;
    private long to;
    private Iterator<MessageHistoryBlock> page = Collections.emptyIterator();

    /** @param to exclusive */
    HistoryScan(MessageHistoryTable table, long from, long to, boolean newestFirst) {
        this.table = table;
        this.from = from;
        this.to = to;
        this.newestFirst = newestFirst;
    }

    /** Returns the next block without its content, or null at the end. */
    @Nullable
    MessageHistoryBlock next() {
        while (!page.hasNext() && from < to) {
            readPage();
        }
        return page.hasNext() ? page.next() : null;
    }

    private void readPage() {
        long low = newestFirst ? Math.max(from, to - PAGE_BYTES) : from;
        long high = newestFirst ? to : Math.min(to, from + PAGE_BYTES);
        List<MessageHistoryBlock> blocks = table.list(low, high, newestFirst, PAGE_BLOCKS);
        MessageHistoryBlock last = blocks.size() < PAGE_BLOCKS ? null : blocks.get(PAGE_BLOCKS - 1);
        if (newestFirst) {
            to = last == null ? low : last.startOffset();
        } else {
            from = last == null ? high : last.endOffset();
        }
        page = blocks.iterator();
    }

    /** Returns a block's records, oldest first, or none if it certainly mentions none of the wanted ids. */
    List<EntryHead> records(MessageHistoryBlock block, Collection<Integer> wantedHashes) {
        return IdHashes.containsAny(block.idHashes(), wantedHashes) ? records(block) : List.of();
    }

    List<EntryHead> records(MessageHistoryBlock block) {
        return HistoryRecords.decode(table.content(block.startOffset()));
    }
}
