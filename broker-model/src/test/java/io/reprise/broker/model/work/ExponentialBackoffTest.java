package io.reprise.broker.model.work;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ExponentialBackoffTest {
    @Test
    void delayDoublesFromTheFirstFailureUpToTheMaximum() {
        var backoff = ExponentialBackoff.doubling(Duration.ofMillis(10), Duration.ofMillis(50));

        assertThat(LongStream.rangeClosed(-1, 5).map(backoff::millisAfter))
                .containsExactly(0L, 0L, 10L, 20L, 40L, 50L, 50L);
    }

    @Test
    void anyNumberOfFailuresStaysWithinTheBounds() {
        assertThat(new ExponentialBackoff(10, 1.5, 50).millisAfter(Long.MAX_VALUE))
                .isEqualTo(50);
        assertThat(new ExponentialBackoff(0, 1.5, 50).millisAfter(Long.MAX_VALUE))
                .isZero();
    }
}
