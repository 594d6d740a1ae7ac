package io.reprise.broker.engine.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.testing.Seeds;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class IdIndexTest {

    /** The index grows and shrinks in turn, so that blocks are split and merged. */
    @Test
    void behavesLikeATreeMap() {
        Random random = new Random(Seeds.seed());
        IdIndex<Integer> index = new IdIndex<>();
        TreeMap<Long, Integer> model = new TreeMap<>();
        long newest = 1_000;

        for (int step = 0; step < 40_000; step++) {
            long id = random.nextLong(newest);
            if (random.nextInt(10) < (step / 4_000 % 2 == 0 ? 8 : 1)) {
                newest += 2;
                id = random.nextInt(4) == 0 ? id : newest;
                index.put(id, step);
                model.put(id, step);
            } else {
                id = random.nextInt(10) == 0 ? id : Objects.requireNonNullElse(model.ceilingKey(id), id);
                index.remove(id);
                model.remove(id);
            }

            long probe = random.nextBoolean() ? id : random.nextLong(newest);
            Long next = model.higherKey(probe);
            assertThat(index.get(probe)).isEqualTo(model.get(probe));
            assertThat(index.after(probe))
                    .isEqualTo(next == null ? null : new IdIndex.Item<>(next, Objects.requireNonNull(model.get(next))));
            assertThat(index.first())
                    .isEqualTo(model.isEmpty() ? null : model.firstEntry().getValue());
        }
    }
}
