package io.reprise.broker.model.spi.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ConsecutiveFailuresTest {
    @Test
    void reachesTheLimitAfterConsecutiveFailures() {
        ConsecutiveFailures streak = new ConsecutiveFailures(3);

        assertThat(streak.recordFailure(1)).isFalse();
        assertThat(streak.recordFailure(2)).isFalse();
        assertThat(streak.recordFailure(3)).isTrue();
    }

    @Test
    void failuresOfASingleMessageNeverReachTheLimit() {
        ConsecutiveFailures streak = new ConsecutiveFailures(3);

        for (int i = 0; i < 1_000; i++) {
            assertThat(streak.recordFailure(7)).isFalse();
        }
        assertThat(streak.recordFailure(8)).as("another one fails too").isTrue();
    }

    @Test
    void requiresTwoDifferentMessagesEvenWithALimitOfOne() {
        ConsecutiveFailures streak = new ConsecutiveFailures(1);

        assertThat(streak.recordFailure(1)).isFalse();
        assertThat(streak.recordFailure(2)).isTrue();
    }

    @Test
    void successResetsTheCount() {
        ConsecutiveFailures streak = new ConsecutiveFailures(2);
        streak.recordFailure(1);

        streak.reset();

        assertThat(streak.recordFailure(2)).isFalse();
        assertThat(streak.length()).isEqualTo(1);
        assertThat(streak.recordFailure(3)).isTrue();
    }

    @Test
    void zeroMeansNoLimit() {
        ConsecutiveFailures streak = new ConsecutiveFailures(0);

        for (long id = 1; id < 1_000; id++) {
            assertThat(streak.recordFailure(id)).isFalse();
        }
    }
}
