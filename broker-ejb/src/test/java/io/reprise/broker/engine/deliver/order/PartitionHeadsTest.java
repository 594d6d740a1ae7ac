package io.reprise.broker.engine.deliver.order;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.deliver.order.PartitionHeads.Head;
import io.reprise.broker.engine.log.Lanes;
import io.reprise.broker.model.testing.Seeds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PartitionHeadsTest {
    private int consumers = 2;
    private final PartitionHeads<Integer> heads = new PartitionHeads<>(partition -> Optional.of(partition % consumers));

    @Test
    void choosesTheSameMessageAsAFullScan() {
        Random random = new Random(Seeds.seed());
        Map<Integer, Head> model = new HashMap<>();
        for (int step = 0; step < 2_000; step++) {
            int lane = Lanes.withPartition(random.nextInt(3), random.nextInt(12));
            if (random.nextBoolean()) {
                long msgId = random.nextInt(100) * 10_000L + step;
                heads.put(lane, msgId);
                model.put(lane, new Head(lane, msgId));
            } else {
                heads.remove(lane);
                model.remove(lane);
            }
            if (step % 50 == 0) {
                consumers = 1 + random.nextInt(4);
                heads.reassign();
            }
            int owner = random.nextInt(consumers);
            int busy = random.nextInt(12);
            assertThat(heads.next(owner, RetryTurn.BY_POSITION, partition -> partition != busy))
                    .isEqualTo(model.values().stream()
                            .filter(head -> Lanes.partition(head.lane()) % consumers == owner
                                    && Lanes.partition(head.lane()) != busy)
                            .min(Comparator.comparingLong(
                                    head -> head.msgId() - Lanes.priority(head.lane()) * 10_000_000L))
                            .orElse(null));
        }
    }

    @Test
    void examinesOnlyOneOfAThousandPartitions() {
        IntStream.range(0, 1_000).forEach(partition -> heads.put(Lanes.withPartition(4, partition), 5_000 - partition));
        List<Integer> tested = new ArrayList<>();

        heads.next(0, RetryTurn.BY_POSITION, tested::add);

        assertThat(tested).containsExactly(998);
    }
}
