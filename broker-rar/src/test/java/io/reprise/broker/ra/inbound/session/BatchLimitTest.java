package io.reprise.broker.ra.inbound.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.ra.inbound.RepriseActivationSpec;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("no-linked-rerun")
class BatchLimitTest {
    @Test
    void limitsTheBodyBytesAndStaysWithinHalfTheTimeout() throws Exception {
        RepriseActivationSpec spec = new RepriseActivationSpec();
        spec.setDestination("q");
        spec.setMaxMessagesPerTransaction("3");
        spec.setTransactionTimeout("1");
        BatchLimit limit = BatchLimit.of(spec.settings().delivery(), () -> Instant.EPOCH);

        assertThat(limit.isSpent((4 << 20) - 1, -499)).isFalse();
        assertThat(limit.isSpent(4 << 20, 0)).isTrue();
        assertThat(limit.isSpent(0, -500)).isTrue();
    }
}
