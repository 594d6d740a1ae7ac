package io.reprise.broker.engine.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.traffic.RecentTraffic.Reading;
import io.reprise.broker.model.spi.management.TrafficSample;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RecentTrafficTest {
    private final RecentTraffic traffic = new RecentTraffic();

    private static Reading published(long total) {
        return new Reading(total, 0, 0, total, 0);
    }

    private void add(long second, long total) {
        traffic.add(second, published(total), Map.of(1L, published(total)));
    }

    @Test
    void reportsIncreasesAndLevelsAndEndsWithTheCurrentReading() {
        add(0, 5);
        add(10, 8);
        add(20, 8);

        List<TrafficSample> samples = traffic.ofEndpoint(1, 27, new Reading(9, 4, 2, 5, 1));

        assertThat(samples)
                .isEqualTo(traffic.ofVpn(27, new Reading(9, 4, 2, 5, 1)))
                .containsExactly(
                        new TrafficSample(0, 0, 0, 0, 5, 0),
                        new TrafficSample(10, 3, 0, 0, 8, 0),
                        new TrafficSample(20, 0, 0, 0, 8, 0),
                        new TrafficSample(27, 1, 4, 2, 5, 1));
    }

    @Test
    void keepsOneHour() {
        for (long second = 0; second <= 7_200; second += 10) {
            add(second, second);
        }

        assertThat(traffic.ofEndpoint(1, 7_200, published(7_200)))
                .isEqualTo(traffic.ofVpn(7_200, published(7_200)))
                .hasSize(361)
                .startsWith(new TrafficSample(3_600, 0, 0, 0, 3_600, 0));
    }

    @Test
    void busyEndpointsShortenTheEndpointsChartsButIdleOnesDoNot() {
        RecentTraffic small = new RecentTraffic(6);
        for (long second = 0; second <= 100; second += 10) {
            Reading busy = published(second);
            small.add(second, busy, Map.of(1L, busy, 2L, busy, 3L, published(7), 4L, Reading.NONE));
        }

        assertThat(small.ofEndpoint(1, 100, published(100)))
                .extracting(TrafficSample::stored)
                .containsExactly(70L, 80L, 90L, 100L);
        assertThat(small.ofEndpoint(3, 100, published(7)))
                .extracting(TrafficSample::stored)
                .containsExactly(7L, 7L, 7L, 7L);
        assertThat(small.ofVpn(100, published(100))).hasSize(11);
    }

    @Test
    void forgetsADeletedEndpoint() {
        add(0, 5);
        traffic.add(10, Reading.NONE, Map.of());

        assertThat(traffic.ofEndpoint(1, 20, Reading.NONE))
                .extracting(TrafficSample::stored)
                .containsOnly(0L);
    }

    @Test
    void aRestartedTotalCountsFromZero() {
        add(0, 500);

        assertThat(traffic.ofVpn(10, published(3)))
                .extracting(TrafficSample::published)
                .containsExactly(0L, 3L);
    }

    @Test
    void startsAgainWhenTheClockIsSetBack() {
        add(1_000, 1);
        assertThat(traffic.isDue(1_009)).isFalse();
        assertThat(traffic.isDue(100)).isTrue();

        add(100, 2);

        assertThat(traffic.ofEndpoint(1, 110, published(2)))
                .extracting(TrafficSample::epochSecond)
                .containsExactly(100L, 110L);
    }
}
