package io.reprise.broker.engine.state.index;

import io.reprise.broker.engine.store.VpnStore;

/** The parts of the index that the tests of a whole VPN's state need, and the product does not. */
public final class IndexInternals {

    public static final int ENTRIES_PER_BLOCK = IndexBlock.ENTRIES;
    public static final int LOGGED = IndexBlock.LOGGED;
    public static final int MAX_CACHED_SEGMENTS = SegmentCache.MAX_SEGMENTS;

    private IndexInternals() {}

    public static int references(EntryIndex index, long commitNo) {
        return index.references(commitNo);
    }

    public static void readSegmentsFrom(EntryIndex index, VpnStore store) {
        index.cache.readFrom(store);
    }

    public static void decodeBlock(long firstCommitNo, byte[] row) {
        IndexBlockCodec.decode(firstCommitNo, row);
    }

    public static void loadBlock(EntryIndex index, long firstCommitNo, byte[] row) {
        index.load(IndexBlockCodec.decode(firstCommitNo, row));
    }
}
