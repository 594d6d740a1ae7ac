package io.reprise.broker.engine.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.testing.Seeds;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PackedLongsTest {
    @Test
    void keepsItsValuesAtEveryWidth() {
        Random random = new Random(Seeds.seed());
        long[] expected = new long[100];
        PackedLongs packed = new PackedLongs(expected.length);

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
}
