package io.reprise.broker.engine.state.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ScalingBroker;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests the in-memory index of log entries (one row per commit). It counts the references to each entry's messages. As they are
 * released, the entry becomes due for compaction, and finally reclaimable (deletable).
 */
class EntryIndexTest {
    private static final int BODY_BYTES = 100_000;

    private final EntryIndex index = new EntryIndex();

    @Test
    void findsOnlyTheIdsOfItsEntries() {
        index.append(1, 5, 3, BODY_BYTES, 3, 0, LoggedPart.NONE);
        index.append(2, 0, 0, 0, 0, 0, LoggedPart.NONE);
        index.append(3, 20, 1, BODY_BYTES, 1, 0, LoggedPart.NONE);

        assertThat(List.of(5L, 6L, 7L, 20L))
                .allSatisfy(id -> assertThat(index.find(id).exists()).isTrue());
        assertThat(List.of(0L, 4L, 8L, 19L, 21L))
                .allSatisfy(id -> assertThat(index.find(id).exists()).isFalse());
    }

    @Test
    void entryWrittenAtATakeoverIsNeverReclaimable() {
        index.append(1, 0, 0, 0, 0, IndexBlock.OPENING, LoggedPart.NONE);
        index.append(2, 0, 0, 0, 0, 0, LoggedPart.NONE);

        assertThat(index.unreferenced(Long.MAX_VALUE, 10)).containsExactly(2L);
        index.beginRecount(new LogTotals());
        index.endRecount();
        assertThat(index.unreferenced(Long.MAX_VALUE, 10)).containsExactly(2L);
    }

    @Test
    void unreferencedEntryIsReclaimableOnceAndOnlyBelowTheCheckpoint() {
        index.append(1, 1, 2, BODY_BYTES, 2, 0, LoggedPart.NONE);
        index.release(1);
        assertThat(index.unreferenced(Long.MAX_VALUE, 10)).isEmpty();

        index.release(2);

        assertThat(index.unreferenced(1, 10)).isEmpty();
        assertThat(index.unreferenced(2, 10)).containsExactly(1L);
        index.removeEntries(List.of(1L));
        index.release(1);
        assertThat(index.unreferenced(2, 10)).isEmpty();
        assertThat(index.find(1).exists()).isFalse();
    }

    @Test
    void entryIsDueForCompactionWhenAThirdOfItsBytesMayBeUnneeded() {
        append(1, 1, 100, 1_000);

        release(1, 33);
        assertThat(index.dueForCompaction(0, 2, 50)).isEmpty();
        assertThat(index.changedSinceMeasured(2, 50)).containsExactly(1L);
        release(34, 34);
        assertThat(index.dueForCompaction(0, 2, 50)).containsExactly(1L);

        index.recordMeasurement(1, new EntryUsage(BODY_BYTES, BODY_BYTES, 66_000, 66, 1_000, false), index.releases(1));
        assertThat(index.storage()).isEqualTo(new StorageUsage(BODY_BYTES, 66_000, BODY_BYTES));
        assertThat(index.dueForCompaction(0, 2, 50)).containsExactly(1L);

        index.recordRewrite(1, new EntryUsage(66_000, 66_000, 66_000, 66, 1_000, false), false);
        assertThat(index.find(90).bodyBytes()).isEqualTo(66_000);
        assertThat(index.dueForCompaction(0, 2, 50)).isEmpty();
    }

    @Test
    void oneReleaseMakesCompactionDueIfOneMessageDominatesTheEntry() {
        append(1, 1, 100, 90_000);

        index.release(7);

        assertThat(index.dueForCompaction(0, 2, 50)).containsExactly(1L);
    }

    @Test
    void aRecountFindsOnlyTheEntriesThatLostMessages() {
        append(1, 1, 2, 90_000);
        append(2, 3, 2, 90_000);

        index.beginRecount(new LogTotals());
        List.of(1L, 2L, 3L, 3L).forEach(index::retain);
        index.endRecount();

        assertThat(index.dueForCompaction(0, 3, 50)).containsExactly(2L);
    }

    @Test
    void backgroundTasksExamineOnlyBlocksWithWork() {
        for (int entry = 1; entry <= 10_000; entry++) {
            append(entry, entry * 10L, 10, BODY_BYTES);
        }
        assertThat(index.candidateBlocks()).isZero();

        index.release(50_000);
        assertThat(index.candidateBlocks()).isOne();
        assertThat(index.dueForCompaction(0, 5_000, 50)).isEmpty();
        assertThat(index.dueForCompaction(5_001, 6_000, 50)).isEmpty();
        assertThat(index.dueForCompaction(0, 5_001, 50)).containsExactly(5_000L);

        index.recordMeasurement(
                5_000, new EntryUsage(BODY_BYTES, BODY_BYTES, BODY_BYTES - 10, 9, BODY_BYTES, false), 1);
        assertThat(index.dueForCompaction(0, 5_001, 50)).isEmpty();
        assertThat(index.candidateBlocks()).isZero();
    }

    @Test
    void theRowOfABlockShrinksWithItsEntries() {
        for (int entry = 1; entry < 512; entry++) {
            append(entry, entry, 1, BODY_BYTES);
        }

        index.removeEntries(LongStream.range(1, 511).boxed().toList());

        assertThat(index.serialize(0)).hasSizeLessThan(32);
    }

    private void append(long commitNo, long firstMsgId, int messages, int largestBytes) {
        index.append(commitNo, firstMsgId, messages, BODY_BYTES, messages, 0, LoggedPart.NONE);
        index.setEstimate(
                commitNo, new EntryUsage(BODY_BYTES, BODY_BYTES, BODY_BYTES, messages, largestBytes, false), 0);
    }

    @Test
    void aBlockOfSingleMessagesKeepsLessThanTenBytesPerEntry() {
        for (int entry = 1; entry < 1_024; entry++) {
            index.append(entry, entry, 1, 1_100, 1, 0, LoggedPart.NONE);
        }
        byte[] stored = index.serialize(512);
        index.load(IndexBlockCodec.decode(512, stored)); // Loads the classes before the measurement.
        long before = ScalingBroker.heapBytes();

        List<IndexBlock> blocks = Stream.generate(() -> IndexBlockCodec.decode(512, stored))
                .limit(2_000)
                .toList();

        assertThat(ScalingBroker.heapBytes() - before).isLessThan(10L * IndexBlock.ENTRIES * blocks.size());
    }

    private void release(long from, long to) {
        for (long id = from; id <= to; id++) {
            index.release(id);
        }
    }
}
