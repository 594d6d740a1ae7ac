package io.reprise.broker.engine.collection;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.testing.Seeds;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompactingBitmapTest {
    private static final long BLOCK = 65_536;

    private final CompactingBitmap bitmap = new CompactingBitmap();

    /** The serialized form has a byte for each slot, used or not. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 1_000})
    void idsThatPassThroughOneAtATimeLeaveNothingBehind(int staying) {
        for (long id = 0; id < staying; id++) {
            bitmap.addLong(id * 3);
        }
        long before = bitmap.serializedSizeInBytes();

        for (long id = BLOCK; id < BLOCK + 100_000; id++) {
            bitmap.addLong(id);
            bitmap.removeLong(id);
        }

        assertThat(bitmap.getLongCardinality()).isEqualTo(staying);
        bitmap.addLong(BLOCK);
        assertThat(bitmap.serializedSizeInBytes()).isLessThan(before + 1_000);
    }

    @Test
    void compactingKeepsDenseAndScatteredIds() {
        Random random = new Random(Seeds.seed());
        TreeSet<Long> expected = new TreeSet<>();
        bitmap.addRange(1, 10_000);
        for (long id = 1; id < 10_000; id++) {
            expected.add(id);
        }

        for (int step = 0; step < 20_000; step++) {
            long added = random.nextLong(300 * BLOCK) << (step % 2 * 20);
            bitmap.addLong(added);
            expected.add(added);
            Long removed = expected.floor(random.nextLong(300 * BLOCK));
            if (removed != null) {
                bitmap.removeLong(removed);
                expected.remove(removed);
            }
            assertThat(bitmap.first()).isEqualTo(expected.first());
            assertThat(bitmap.last()).isEqualTo(expected.last());
        }

        assertThat(bitmap.toArray())
                .isEqualTo(expected.stream().mapToLong(Long::longValue).toArray());
    }
}
