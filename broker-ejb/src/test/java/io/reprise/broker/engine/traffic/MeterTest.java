package io.reprise.broker.engine.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MeterTest {
    private final Meter meter = new Meter();

    @Test
    void agreesWithAListOfAllEvents() {
        List<Long> seconds = new ArrayList<>();
        long now = 1_000;
        for (int step = 0; step < 500; step++) {
            now += step % 100 == 99 ? 58 + step / 100 : step % 3;
            meter.add(now * 1_000 + 999, 10);
            seconds.add(now);

            assertThat(meter.read(now * 1_000))
                    .isEqualTo(new Meter.Reading(
                            between(seconds, 0, now + 1),
                            between(seconds, now - 1, now),
                            between(seconds, now - 60, now)));
        }
    }

    private static Meter.Amount between(List<Long> seconds, long from, long to) {
        long events =
                seconds.stream().filter(second -> second >= from && second < to).count();
        return new Meter.Amount(events, events * 10);
    }

    @Test
    void recentAmountIsZeroBeforeTheFirstEvent() {
        assertThat(meter.recent(1_700_000_000_000L)).isEqualTo(Meter.Amount.NONE);
    }

    @Test
    void recentAmountIncludesTheCurrentSecondAndExpiresSecondBySecond() {
        meter.add(1_000_000, 3, 30);
        meter.add(1_000_999, 4, 40);
        meter.add(1_001_000, 5, 50);

        assertThat(meter.recent(1_001_000)).isEqualTo(new Meter.Amount(12, 120));
        assertThat(meter.recent(1_059_999).events()).isEqualTo(12);
        assertThat(meter.recent(1_060_000).events()).isEqualTo(5);
        assertThat(meter.recent(1_061_000).events()).isZero();
    }

    @Test
    void recentAmountExcludesTheSameSecondOfThePreviousMinute() {
        meter.add(1_000_000, 3, 0);
        meter.add(1_060_000, 1, 0);

        assertThat(meter.recent(1_060_000).events()).isEqualTo(1);
    }

    @Test
    void recentAmountIncludesEventsAheadOfTheClock() {
        meter.add(1_000_000, 3, 0);

        assertThat(meter.recent(990_000).events()).isEqualTo(3);
        assertThat(meter.recent(1_000).events()).isEqualTo(3);
    }

    @Test
    void keepsMeasuringAfterTheClockIsSetBack() {
        meter.add(3_600_000, 1);
        meter.add(1_000, 5);

        assertThat(meter.read(2_000).lastSecond()).isEqualTo(new Meter.Amount(1, 5));
    }
}
