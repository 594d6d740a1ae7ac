package io.reprise.broker.model.logging;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FailureLogTest {
    private final List<String> lines = new ArrayList<>();
    private Instant now = Instant.EPOCH;
    private final FailureLog log = new FailureLog(lines::add, () -> now);

    @Test
    void logsTheFirstFailureOfEachKindAndThenOneSummaryAMinute() {
        for (int attempt = 1; attempt <= 100; attempt++) {
            log.failed("401", 7, attempt, "answered 401");
            now = now.plusSeconds(1);
        }
        log.failed("500", 7, 101, "answered 500");

        assertThat(lines)
                .containsExactly(
                        "message 7 failed in attempt 1: answered 401. Repeats are summarized once a minute",
                        "repeated failures since the last report: 60. Most recently, message 7 failed in attempt 61: answered 401",
                        "message 7 failed in attempt 101: answered 500. Repeats are summarized once a minute");
    }
}
