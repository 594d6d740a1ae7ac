package io.reprise.broker.engine.replay.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RedoPaceTest {

    private final RedoPace pace = new RedoPace();

    @Test
    void aWaitGivesNoEstimateAndDoesNotDistortTheNextOne() {
        assertThat(pace.observe(0, 1_100)).isEmpty();
        assertThat(pace.observe(10_000, 1_000)).contains(Duration.ofSeconds(100));
        assertThat(pace.observe(30_000, 1_000)).contains(Duration.ofSeconds(300));
        assertThat(pace.observe(60_000, 1_000)).isEmpty();
        assertThat(pace.observe(3_600_000, 1_000)).isEmpty();
        assertThat(pace.observe(3_610_000, 900)).contains(Duration.ofSeconds(90));
    }
}
