package io.reprise.broker.engine.deliver.order;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.reprise.broker.engine.collection.IdRanges;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/** Tests the set of an endpoint's messages that are ready for delivery ("free"). */
class FreeMessagesTest {
    private final FreeMessages free = new FreeMessages(new Partitions());

    @Test
    void loadsConsecutiveIdsOfOnePriorityAndPartitionAsOneRange() {
        long[] high = LongStream.rangeClosed(65_535, 200_000)
                .filter(id -> id != 131_074)
                .toArray();
        long[] low = {200_001, 200_002, 200_004};
        List<Long> steps = new ArrayList<>();
        IdRanges ranges = new IdRanges((lane, first, last) -> {
            steps.add(first);
            free.addRange(lane, first, last);
        });

        LongStream.of(high).forEach(id -> ranges.visit(5, id));
        LongStream.of(low).forEach(id -> ranges.visit(4, id));
        ranges.flush();

        assertThat(steps).containsExactly(65_535L, 131_075L, 200_001L, 200_004L);
        assertThat(free.lane(200_001)).isEqualTo(4);
        assertThat(LongStream.generate(free::takeNext)
                        .takeWhile(id -> id != FreeMessages.NONE)
                        .toArray())
                .isEqualTo(LongStream.concat(LongStream.of(high), LongStream.of(low))
                        .toArray());
    }

    /** Counting visits every block that a bitmap has ever had, unless the bitmap is compacted. */
    @Test
    void messagesThatWereTakenAtOnceLeaveNothingBehind() {
        for (long id = 1; id <= 100_000; id++) {
            free.add(4, id);
            free.takeNext();
        }
        free.add(4, 100_001);

        assertThat(free.size()).isOne();
        assertThat(free)
                .extracting("byLane.partitions", InstanceOfAssertFactories.list(Roaring64Bitmap[].class))
                .singleElement()
                .satisfies(byPriority ->
                        assertThat(byPriority[4].serializedSizeInBytes()).isLessThan(1_000));
    }

    /** Merging a range into a bitmap copies the block that it falls in, so allocation shows the work without a clock. */
    @ParameterizedTest
    @ValueSource(ints = {2, 7, 100, 5_000})
    void loadingInterleavedIdsDoesNotCopyTheBitmapForEachRange(int rangeLength) {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        new FreeMessages(new Partitions()).addRange(4, 1, 200_000); // loads the classes
        int ranges = 15_000 / rangeLength;
        long before = threads.getCurrentThreadAllocatedBytes();

        for (long range = 0; range < ranges; range++) {
            long first = range * (rangeLength + 1) + 1;
            free.addRange(4, first, first + rangeLength - 1);
        }

        assertThat((threads.getCurrentThreadAllocatedBytes() - before) / free.size())
                .as("bytes per message")
                .isLessThan(300);
        assertThat(free.size()).isEqualTo((long) ranges * rangeLength);
    }
}
