package io.reprise.broker.engine.collection;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.testing.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LaneBoundsTest {
    private final LaneBounds bounds = new LaneBounds();

    @Test
    void lookupByIdAgreesWithAReferenceMap() {
        Random random = new Random(Seeds.seed());
        TreeMap<Long, Integer> model = new TreeMap<>();
        List<TreeSet<Long>> lanes =
                Stream.generate(() -> new TreeSet<Long>()).limit(30).toList();
        for (int step = 0; step < 3_000; step++) {
            long id = random.nextInt(200);
            assertThat(bounds.find(id, lane -> lanes.get(lane).contains(id)))
                    .isEqualTo(model.getOrDefault(id, LaneBounds.NONE));
            int lane = model.computeIfAbsent(id, none -> random.nextInt(lanes.size()));
            TreeSet<Long> ids = lanes.get(lane);
            if (!ids.add(id)) {
                ids.remove(id);
                model.remove(id);
            }
            if (ids.isEmpty()) {
                bounds.remove(lane);
            } else {
                bounds.put(lane, ids.first(), ids.last());
            }
            assertThat(bounds.first()).isEqualTo(model.isEmpty() ? LaneBounds.NONE : model.firstKey());
            assertThat(bounds.last()).isEqualTo(model.isEmpty() ? LaneBounds.NONE : model.lastKey());
        }
    }

    @Test
    void lookupOfAnIdAtEitherEndSearchesAtMostTwoOfAThousandSets() {
        IntStream.range(0, 1_000).forEach(lane -> bounds.put(lane, lane, 9_000 + lane));
        for (long id : List.of(500L, 9_500L)) {
            List<Integer> tested = new ArrayList<>();
            assertThat(bounds.find(id, lane -> tested.add(lane) && lane == 500)).isEqualTo(500);
            assertThat(tested).hasSizeLessThanOrEqualTo(2);
        }
    }
}
