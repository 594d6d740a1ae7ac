package io.reprise.broker.engine.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.state.index.EntryIndex;
import io.reprise.broker.engine.state.index.IndexInternals;
import io.reprise.broker.engine.state.index.LogTotals;
import io.reprise.broker.engine.state.index.LoggedIndex;
import io.reprise.broker.engine.state.index.StorageUsage;
import io.reprise.broker.model.message.MalformedWireException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Compares checkpoint rows with golden bytes. Existing databases contain these bytes, so every future version must read them.
 * Never change them. A chunk is a bitmap of a backlog's message ids. A block indexes 512 log entries (one row per commit).
 */
class StoredRowsFormat1Test {
    private static final HexFormat HEX = HexFormat.of();

    /** Ids 1000, 1001, 1003 and 1000 + 65536, from a base of 1000, in RoaringBitmap's portable format. */
    private static final String CHUNK = "3a300000020000000000020001000000180000001e0000000000010003000000";

    /** Sequences 4, 5 and 1029 with 1029 the highest: bits 4 and 5 of the ring. */
    private static final String WINDOW = "30" + "00".repeat(127);

    /**
     * An entry written at a takeover, an entry with 3 messages from id 10 and 300 body bytes, a deleted entry, and 509 empty
     * entries.
     */
    private static final String BLOCK = "01" + "03010000" + "010903ac02" + "00030000" + "01000000".repeat(509);

    /**
     * Format 2. One entry has 3 messages from id 10, of which 2 are logged: 300 bytes, spooled at time 1,000, starting
     * with id 11. An entry without messages follows, and then one with a 4 GiB message, 127 ms later. The other 509
     * entries are empty.
     */
    private static final String LOGGED_BLOCK = "02" + "01000000" + "090a03ac02" + "0201ac02e807" + "01030000"
            + "09000101" + "0100" + "80808080107f" + "01010000" + "01000000".repeat(507);

    /**
     * In format 3, from id 5 on: two deleted entries; the first entry of {@link #LOGGED_BLOCK}, with 1,000 bytes of metadata and
     * uploaded bodies, 200 unneeded bytes, one unneeded message, and 2 references that may be released before it is due for
     * compaction; and one more deleted entry, after which the next id is 14.
     */
    private static final String OPEN_BLOCK = "030501" + "02" + "090503ac02" + "0201ac02e807" + "e807c8010102" + "0104";

    /**
     * Two ids for each priority from 0 to 9: the highest that may be delivered (the horizon), and the highest that may have been
     * delivered before a crash. Priority 4 has 70,000 and 68,999, priority 9 has 1,000 and 0, and the rest are 0.
     */
    private static final String HORIZONS = "00".repeat(8) + "f0a204" + "879b04" + "00".repeat(8) + "e807" + "00";

    @Test
    void readsHorizons() {
        StoredHorizons horizons = new StoredHorizons();
        horizons.load(HEX.parseHex(HORIZONS));

        assertThat(horizons.reserved(4)).isEqualTo(70_000);
        assertThat(horizons.suspect(4)).isEqualTo(68_999);
        assertThat(horizons.reserved(9)).isEqualTo(1_000);
        assertThat(horizons.suspect(9)).isZero();
        assertThat(HEX.formatHex(horizons.serialize())).isEqualTo(HORIZONS);
    }

    @Test
    void rejectsEveryNonEmptyTruncationOfHorizons() {
        byte[] bytes = HEX.parseHex(HORIZONS);
        for (int length = 1; length < bytes.length; length++) {
            byte[] part = Arrays.copyOf(bytes, length);
            assertThatThrownBy(() -> new StoredHorizons().load(part)).isInstanceOf(MalformedWireException.class);
        }
    }

    @Test
    void readsAChunk() {
        Chunk chunk = Chunk.load(1_000, 7, 0, 4, 4, HEX.parseHex(CHUNK));

        List<Long> ids = new ArrayList<>();
        chunk.forEachFrom(0, ids::add);
        assertThat(ids).containsExactly(1_000L, 1_001L, 1_003L, 66_536L);
        assertThat(HEX.formatHex(chunk.serialize())).isEqualTo(CHUNK);
    }

    @Test
    void readsAPublishersWindow() {
        PublisherWindow window = PublisherWindow.load(1_029, HEX.parseHex(WINDOW), 7);

        assertThat(window.statusOf(4)).isEqualTo(PublisherWindow.SequenceStatus.BELOW_WINDOW);
        assertThat(window.statusOf(5)).isEqualTo(PublisherWindow.SequenceStatus.ACCEPTED);
        assertThat(window.statusOf(1_028)).isEqualTo(PublisherWindow.SequenceStatus.ACCEPTED);
        assertThat(window.statusOf(1_029)).isEqualTo(PublisherWindow.SequenceStatus.ACCEPTED);
        assertThat(window.statusOf(1_027)).isEqualTo(PublisherWindow.SequenceStatus.NEW);
        assertThat(HEX.formatHex(window.serialize())).isEqualTo(WINDOW);
    }

    @Test
    void readsABlockOfTheEntryIndex() {
        EntryIndex index = new EntryIndex();
        IndexInternals.loadBlock(index, 512, HEX.parseHex(BLOCK));

        assertThat(index.find(10)).isEqualTo(new EntryIndex.Location(513, 300));
        assertThat(index.find(12)).isEqualTo(new EntryIndex.Location(513, 300));
        assertThat(index.find(13).exists()).isFalse();
        assertThat(index.entries()).isEqualTo(511);
        index.beginRecount(new LogTotals());
        index.retain(10);
        index.endRecount();
        assertThat(index.dueForCompaction(0, 1_024, 10))
                .as("entries to measure")
                .containsExactly(512L, 513L);
    }

    @Test
    void readsAPartlyFilledBlockWithUsage() {
        EntryIndex index = new EntryIndex();
        IndexInternals.loadBlock(index, 512, HEX.parseHex(OPEN_BLOCK));
        index.beginRecount(new LogTotals());
        index.endRecount();

        assertThat(index.find(11)).isEqualTo(new EntryIndex.Location(514, 300));
        assertThat(index.find(13).exists()).isFalse();
        assertThat(index.logged().sizeBytes()).isEqualTo(300);
        assertThat(index.storage()).isEqualTo(new StorageUsage(1_300, 1_100, 0));
        assertThat(index.firstUnsavedCommitNo(515)).isEqualTo(516);
        assertThat(HEX.formatHex(index.serialize(512))).isEqualTo(OPEN_BLOCK);
    }

    @Test
    void readsABlockWithLoggedEntries() {
        EntryIndex index = new EntryIndex();
        IndexInternals.loadBlock(index, 512, HEX.parseHex(LOGGED_BLOCK));
        index.beginRecount(new LogTotals());

        assertThat(index.logged().entries(0, Long.MAX_VALUE, 10))
                .containsExactly(
                        new LoggedIndex.LoggedEntry(513, 10, 12, 2), new LoggedIndex.LoggedEntry(515, 13, 13, 1));
        assertThat(index.logged().sizeBytes()).isEqualTo(300 + (1L << 32));
        assertThat(index.logged().oldestMsgId()).isEqualTo(11);
        assertThat(index.logged().oldestTimeMillis()).isEqualTo(1_000);
        assertThat(index.logged().newestTimeMillis()).isEqualTo(1_127);

        EntryIndex upgraded = new EntryIndex();
        IndexInternals.loadBlock(upgraded, 512, index.serialize(512));
        upgraded.beginRecount(new LogTotals());
        assertThat(upgraded.logged().entries(0, Long.MAX_VALUE, 10))
                .isEqualTo(index.logged().entries(0, Long.MAX_VALUE, 10));
    }

    /** Format 1 does not record how many messages are logged, so trimming could not be exact. */
    @Test
    void rejectsAFormat1BlockWithLoggedEntries() {
        byte[] block = HEX.parseHex("01" + "09010101" + "00000000".repeat(511));

        assertThatThrownBy(() -> IndexInternals.decodeBlock(512, block))
                .isInstanceOf(MalformedWireException.class)
                .hasMessageContaining("has no replay log information");
    }

    @Test
    void rejectsEveryTruncationOfARow() {
        for (String row : List.of(CHUNK, BLOCK, LOGGED_BLOCK, OPEN_BLOCK)) {
            byte[] bytes = HEX.parseHex(row);
            for (int length = 0; length < bytes.length; length++) {
                byte[] part = Arrays.copyOf(bytes, length);
                assertThatThrownBy(() -> {
                            Chunk.load(1, 1, 0, 4, 4, part);
                            IndexInternals.decodeBlock(0, part);
                        })
                        .isInstanceOf(MalformedWireException.class);
            }
        }
    }

    @Test
    void corruptChunkKeepsItsCardinalityOrIsRejected() {
        byte[] bytes = HEX.parseHex(CHUNK);
        for (int bit = 0; bit < bytes.length * 8; bit++) {
            byte[] damaged = bytes.clone();
            damaged[bit / 8] ^= (byte) (1 << bit % 8);
            try {
                assertThat(Chunk.load(1_000, 7, 0, 4, 4, damaged).cardinality()).isEqualTo(4);
            } catch (MalformedWireException expected) {
                assertThat(expected).hasMessageContaining("backlog from 1000 on");
            }
        }
    }
}
