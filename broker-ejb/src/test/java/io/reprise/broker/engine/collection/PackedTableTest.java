package io.reprise.broker.engine.collection;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.testing.Seeds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PackedTableTest {
    private final Random random = new Random(Seeds.seed());

    @ParameterizedTest
    @ValueSource(ints = {1, 8, 9, 24, 41, 56, 57, 64})
    void behavesLikeASortedSetWhileItGrowsAndShrinks(int valueBits) {
        PackedTable table = new PackedTable(2);
        TreeSet<long[]> model = new TreeSet<>((a, b) -> Arrays.compare(a, 0, 2, b, 0, 2));
        long[] extremes = {0, 1, -1, Long.MIN_VALUE, Long.MAX_VALUE};
        for (int step = 0; step < 8_000; step++) {
            long value = random.nextLong() >> (64 - valueBits);
            long[] row = {
                random.nextInt(3),
                random.nextInt(1_500),
                value,
                step % 5 == 0 ? 0 : value + (1L << 40),
                step % 300 == 0 ? extremes[random.nextInt(extremes.length)] : 7
            };
            long[] next = model.higher(row);
            assertThat(table.higher(row)).isEqualTo(next);
            assertThat(table.get(row)).isEqualTo(model.contains(row) ? model.floor(row) : null);
            if (random.nextInt(10) < (step < 4_000 ? 9 : 1)) {
                model.remove(row);
                model.add(row);
                table.put(row);
            } else if (next != null) {
                model.remove(next);
                assertThat(table.remove(next)).isEqualTo(next);
                assertThat(table.remove(next)).isNull();
            }
            assertThat(table.size()).isEqualTo(model.size());
            assertThat(table.first()).isEqualTo(model.isEmpty() ? null : model.first());
            if (step % 1_000 == 0) {
                List<long[]> rows = new ArrayList<>();
                table.forEach(rows::add);
                assertThat(rows.toArray()).isEqualTo(model.toArray());
            }
        }
    }

    @Test
    void appendsAndRemovesRangesLikeASortedMap() {
        Random choices = new Random(Seeds.seed());
        PackedTable rows = new PackedTable(1);
        TreeMap<Long, Long> expected = new TreeMap<>();
        long key = 0;
        for (int round = 0; round < 200; round++) {
            for (int left = choices.nextInt(600); left > 0; left--) {
                key += choices.nextInt(200) == 0 ? -20 : 1 + choices.nextInt(5);
                long value = choices.nextLong();
                rows.append(key, value);
                expected.put(key, value);
            }
            long from = key - choices.nextInt(5_000);
            if (round % 3 == 0) {
                rows.removeThrough(from + 100);
                expected.headMap(from + 100, true).clear();
            }

            List<Map.Entry<Long, Long>> visited = new ArrayList<>();
            rows.forEachIn(from, from + 2_000, row -> visited.add(Map.entry(row[0], row[1])));
            assertThat(visited)
                    .isEqualTo(List.copyOf(expected.subMap(from, from + 2_001).entrySet()));
            assertThat(rows.size()).isEqualTo(expected.size());
        }
    }
}
