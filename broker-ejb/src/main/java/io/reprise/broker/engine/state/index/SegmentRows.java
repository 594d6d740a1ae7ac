package io.reprise.broker.engine.state.index;

import io.reprise.broker.engine.store.VpnStore;
import io.reprise.broker.model.message.MalformedWireException;
import java.util.Map;
import java.util.TreeMap;

/** Reads the blocks of a {@link Segment}, from their rows or else from the log. Blocks on the database. */
record SegmentRows(VpnStore store, SegmentSummary summary) {
    /** @throws MalformedWireException if a row is damaged or missing */
    IndexBlocks read() {
        return decode(stored(), "its rows do not match their summary");
    }

    /**
     * Returns the content that each row should have; none for a row that should not exist [LOG.md L57].
     *
     * @throws MalformedWireException if the log is damaged too
     */
    Map<Long, byte[]> rebuild() {
        BlockRebuilder rebuilder = new BlockRebuilder(store, summary.range().firstMsgId());
        Map<Long, byte[]> stored = stored();
        Map<Long, byte[]> rows = new TreeMap<>();
        for (long first = summary.range().firstCommitNo();
                first < summary.range().endCommitNo();
                first += IndexBlock.ENTRIES) {
            IndexBlock block = rebuilder.rebuild(first, first + IndexBlock.ENTRIES);
            if (block.existing > 0) {
                rows.put(first, IndexBlockCodec.encode(block, first));
            } else if (stored.containsKey(first)) {
                rows.put(first, new byte[0]);
            }
        }
        return rows;
    }

    /** @throws MalformedWireException with the text {@code mismatch}, unless the summary describes these rows */
    IndexBlocks decode(Map<Long, byte[]> rows, String mismatch) {
        IndexBlocks blocks = new IndexBlocks(new Segments(), (old, merged) -> {});
        rows.forEach((first, content) -> {
            if (content.length > 0) {
                blocks.load(IndexBlockCodec.decode(first, content));
            }
        });
        if (!summary.describes(blocks.all())) {
            throw new MalformedWireException(mismatch);
        }
        return blocks;
    }

    private Map<Long, byte[]> stored() {
        Map<Long, byte[]> rows = new TreeMap<>();
        store.readEntryBlocks(summary.range().firstCommitNo(), summary.range().endCommitNo())
                .forEach(row -> rows.put(row.firstCommitNo(), row.content()));
        return rows;
    }
}
