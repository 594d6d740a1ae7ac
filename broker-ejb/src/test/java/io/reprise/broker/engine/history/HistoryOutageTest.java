package io.reprise.broker.engine.history;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HistoryOutageTest {
    @Test
    void theLogsGrowthIsLimitedFromTheFirstFailureOfEachOutage() {
        HistoryOutage outage = new HistoryOutage();
        long limit = HistoryOutage.MAX_LOG_BYTES;

        assertThat(outage.failed(0, limit)).isFalse();
        assertThat(outage.failed(0, 2 * limit - 1)).isFalse();
        assertThat(outage.failed(0, 2 * limit)).isTrue();
        outage.end();
        assertThat(outage.failed(0, 3 * limit)).isFalse();
    }
}
