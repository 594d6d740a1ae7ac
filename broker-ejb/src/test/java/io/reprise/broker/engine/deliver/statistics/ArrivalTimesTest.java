package io.reprise.broker.engine.deliver.statistics;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.log.BodyLocation;
import io.reprise.broker.engine.log.TestSlots;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ArrivalTimesTest {
    private final ArrivalTimes times = new ArrivalTimes(
            msgId -> null,
            msgId -> TestSlots.published(
                    msgId, "t", 1, 4, true, false, msgId * 1_000, 0, List.of(), BodyLocation.NOT_STORED));

    @Test
    void returnsTheArrivalTimeOfTheCurrentFirstMessage() {
        assertThat(times.millis(1, 7, Runnable::run)).hasValue(7_000);
        assertThat(times.millis(1, 8, Runnable::run)).hasValue(8_000);
    }

    @Test
    void startsOnlyOneReadWhileTheDatabaseHangsAndKeepsItsResult() {
        List<Runnable> reads = new ArrayList<>();

        assertThat(times.millis(1, 7, reads::add)).isEmpty();
        assertThat(times.millis(2, 8, reads::add)).isEmpty();
        reads.get(0).run();

        assertThat(times.millis(1, 7, reads::add)).hasValue(7_000);
        assertThat(reads).hasSize(1);
    }
}
