package io.reprise.broker.engine.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.log.Lanes;
import io.reprise.broker.model.testing.Seeds;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BacklogWithManyLanesTest {
    private static final int PARTITIONS = 50;
    private static final int MESSAGES = 2_000;

    private final Backlog backlog = new Backlog(1, 1, (key, change) -> {});
    private final Set<Long> expected = new TreeSet<>();

    @Test
    void containsWhatWasLoadedOrAddedAndNotRemoved() {
        Random random = new Random(Seeds.seed());
        for (int partition = 1; partition <= PARTITIONS / 2; partition++) {
            Chunk chunk = new Chunk(partition, 0);
            chunk.add(partition);
            backlog.loadChunk(Lanes.withPartition(4, partition), chunk);
            expected.add((long) partition);
        }
        assertContent();

        for (long msgId = PARTITIONS; msgId < MESSAGES; msgId++) {
            backlog.add(Lanes.withPartition(4, random.nextInt(PARTITIONS)), msgId, msgId);
            expected.add(msgId);
            long removed = random.nextLong(msgId);
            assertThat(backlog.remove(removed, msgId)).isEqualTo(expected.remove(removed));
        }

        assertContent();
    }

    private void assertContent() {
        assertThat(LongStream.rangeClosed(0, MESSAGES)
                        .filter(backlog::contains)
                        .boxed()
                        .toList())
                .isEqualTo(List.copyOf(expected));
    }
}
