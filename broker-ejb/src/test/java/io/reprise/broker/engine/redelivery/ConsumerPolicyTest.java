package io.reprise.broker.engine.redelivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.commit.CommitListener;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ConsumerPolicyTest {
    private static final EndpointSettings SETTINGS = EndpointSettings.defaults(EndpointKind.QUEUE)
            .with(Map.of(
                    "maxRedelivery", 5L,
                    "redeliveryDelayEnabled", true,
                    "redeliveryDelayInitialInterval", 100L,
                    "redeliveryDelayMaxInterval", 500L,
                    "redeliveryDelayMultiplier", 200L));
    private static final RedeliveryOverride UNLIMITED_AT_ONCE = new RedeliveryOverride(
            Optional.of(0), Optional.of(false), Optional.empty(), Optional.empty(), Optional.empty());
    private static final RedeliveryOverride SLOWER = new RedeliveryOverride(
            Optional.of(4), Optional.empty(), Optional.of(1_000L), Optional.of(5_000L), Optional.of(300));

    @Test
    void backoffGrowsToItsMaximumAndEndsAtTheLimit() {
        ConsumerPolicy policy = policy(RedeliveryOverride.NONE);

        assertThat(backoffs(policy)).containsExactly(100L, 200L, 400L, 500L, 0L);
        assertThat(policy.isExhausted(4)).isFalse();
        assertThat(policy.isExhausted(5)).isTrue();
    }

    @Test
    void consumerValuesOverrideTheEndpointSettings() {
        assertThat(backoffs(policy(SLOWER))).containsExactly(1_000L, 3_000L, 5_000L, 0L, 0L);
        assertThat(policy(SLOWER).allowedDeliveries()).isEqualTo(4);
    }

    @Test
    void consumerCanRemoveTheLimitAndTheBackoff() {
        ConsumerPolicy policy = policy(UNLIMITED_AT_ONCE);

        assertThat(policy.isExhausted(Integer.MAX_VALUE)).isFalse();
        assertThat(policy.allowedDeliveries()).isEqualTo(Integer.MAX_VALUE);
        assertThat(backoffs(policy)).containsOnly(0L);
    }

    private static ConsumerPolicy policy(RedeliveryOverride override) {
        EndpointConfig queue = new EndpointConfig(1, EndpointKind.QUEUE, "orders", SETTINGS, 1, 0, List.of());
        return new ConsumerPolicy(queue, override, CommitListener.NONE);
    }

    private static List<Long> backoffs(ConsumerPolicy policy) {
        return IntStream.rangeClosed(1, 5).mapToObj(policy::backoffMillis).toList();
    }
}
