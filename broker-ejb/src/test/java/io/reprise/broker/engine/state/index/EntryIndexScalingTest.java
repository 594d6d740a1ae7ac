package io.reprise.broker.engine.state.index;

import static io.reprise.broker.engine.fixture.ScalingBroker.heapBytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ScalingBroker;
import io.reprise.broker.engine.log.CommitBlock;
import io.reprise.broker.model.testing.Seeds;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Measures the {@link EntryIndex} of a backlog that was sent one message per commit, which is its worst case. */
@Tag("bench")
class EntryIndexScalingTest {
    @ParameterizedTest
    @CsvSource({"1000000, 1", "10000000, 1", "1000000, 1000", "10000000, 1000"})
    void staysSmallAndIsNotScanned(int entries, int interleavedQueues) {
        long empty = heapBytes();
        EntryIndex index = new EntryIndex();
        for (int entry = 1; entry <= entries; entry++) {
            index.append(entry, entry, 1, 1_100, 1, 0, LoggedPart.NONE);
            index.setEstimate(entry, new EntryUsage(1_100, 1_170, 1_160, 1, 8, false), 0);
        }
        double bytes = (double) (heapBytes() - empty) / entries;
        long scanNanos = Long.MAX_VALUE;
        for (int round = 0; round < 10; round++) {
            long start = System.nanoTime();
            List<Long> found = index.dueForCompaction(0, entries, 50);
            scanNanos = Math.min(scanNanos, System.nanoTime() - start);
            assertThat(found).isEmpty();
        }
        long start = System.nanoTime();
        index.beginRecount(new LogTotals());
        for (int queue = 1; queue <= interleavedQueues; queue++) {
            LongStream.iterate(queue, id -> id <= entries, id -> id + interleavedQueues)
                    .forEach(index::retain);
        }
        index.endRecount();
        double recountSeconds = (System.nanoTime() - start) / 1e9;

        System.out.printf(
                "scaling: %d entries: %.1f B each, search %d ns, recount %.1f s%n",
                entries, bytes, scanNanos, recountSeconds);
        assertThat(bytes).isLessThan(8);
        assertThat(scanNanos).isLessThan(100_000);
        assertThat(recountSeconds).isLessThan(5);
    }

    /** A dead letter keeps two entries, so each may take only a part of its 150 bytes. */
    @ParameterizedTest
    @ValueSource(ints = {10_000, 100_000})
    void oneSurvivorPerBlockStaysSmall(int entries) {
        Random random = new Random(Seeds.seed());
        long empty = heapBytes();
        EntryIndex index = new EntryIndex();
        for (long block = 1; block <= entries; block++) {
            long commitNo = block * IndexBlock.ENTRIES + random.nextInt(IndexBlock.ENTRIES - 1);
            int bytes = random.nextInt(2_000);
            index.append(commitNo, block * ScalingBroker.CONSUMED_PER_SURVIVOR, 1, bytes, 1, 0, LoggedPart.NONE);
            index.setEstimate(commitNo, new EntryUsage(bytes, 2_100, 2_100, 1, 8, false), 0);
            index.append(CommitBlock.blockEnd(commitNo), 0, 0, 0, 0, 0, LoggedPart.NONE);
            index.removeEntries(index.unreferenced(Long.MAX_VALUE, 10));
        }

        assertThat(ScalingBroker.report(entries + " sparse entries, B each", (double) (heapBytes() - empty) / entries))
                .isLessThan(40);
        assertThat(index.entries()).isEqualTo(entries);
    }
}
