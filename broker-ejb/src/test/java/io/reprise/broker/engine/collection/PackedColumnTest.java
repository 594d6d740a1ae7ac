package io.reprise.broker.engine.collection;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.testing.Seeds;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PackedColumnTest {
    @Test
    void keepsZerosAndNeighboursWhileOneValueCountsThroughZero() {
        for (long start : new long[] {300, 1_700_000_000_000L, Long.MIN_VALUE + 300}) {
            PackedColumn column = PackedColumn.zeros(3);
            column.set(0, start);
            for (long value = start; value != start - 600; value--) {
                column.set(1, value);

                assertThat(new long[] {column.get(0), column.get(1), column.get(2)})
                        .containsExactly(start, value, 0);
            }
        }
    }

    @Test
    void keepsItsValuesAtEveryWidth() {
        Random random = new Random(Seeds.seed());
        long[] expected = new long[100];
        PackedColumn packed = PackedColumn.zeros(expected.length);

        for (int bits = 0; bits <= Long.SIZE; bits++) {
            for (int i = 0; i < 50; i++) {
                int index = random.nextInt(expected.length);
                expected[index] = bits == 0 ? 0 : random.nextLong() >>> (Long.SIZE - bits);
                packed.set(index, expected[index]);
            }
            assertThat(IntStream.range(0, expected.length)
                            .mapToLong(packed::get)
                            .toArray())
                    .isEqualTo(expected);
        }
    }

    @Test
    void keepsValuesThatWereSetAtOnceThroughLaterChanges() {
        Random random = new Random(Seeds.seed());
        for (int bits = 0; bits <= Long.SIZE; bits++) {
            for (int count : new int[] {0, 1, 37, 100}) {
                long[] expected = new long[100];
                for (int i = 0; i < count; i++) {
                    expected[i] = bits == 0 ? 1_000 : random.nextLong() >>> (Long.SIZE - bits);
                }
                PackedColumn packed = PackedColumn.zeros(expected.length);

                packed.setAll(expected, count);

                for (long value : new long[] {0, 1_000, 7, -1, 0}) {
                    int index = random.nextInt(expected.length);
                    expected[index] = value;
                    packed.set(index, value);
                    assertThat(IntStream.range(0, expected.length)
                                    .mapToLong(packed::get)
                                    .toArray())
                            .isEqualTo(expected);
                }
            }
        }
    }
}
