package io.reprise.broker.engine.redelivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ScalingBroker;
import io.reprise.broker.engine.fixture.TestSettings;
import io.reprise.broker.model.message.KeyProperties;
import io.reprise.broker.model.message.MessageBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No operation on a whole endpoint makes the commit thread work for more than 100 ms while a send to another queue waits [LOG.md L56]. */
@Tag("bench")
class NeighbourScalingTest {
    private static final int MESSAGES = Integer.getInteger("bench.backlog", 200_000);

    /** The first size only warms the JVM up. */
    private static final int[] SIZES = {10_000, MESSAGES / 10, MESSAGES};

    @Test
    void groups() {
        operate(Map.of(), (message, i) -> message.property("JMSXGroupID", "g" + i % 5_000));
    }

    @Test
    void partitions() {
        operate(Map.of("partitionCount", 1_000), (message, i) -> message.property("JMSXGroupID", "g" + i % 5_000));
    }

    @Test
    void lastValuesAndDuplicateIds() {
        operate(
                Map.of("lastValueKey", "key"),
                (message, i) -> message.property("key", "k" + i).property(KeyProperties.DUPLICATE_ID, "d" + i));
    }

    @Test
    void schedules() {
        long tomorrow = System.currentTimeMillis() + Duration.ofDays(1).toMillis();
        operate(
                Map.of(),
                (message, i) -> message.deliveryTimeMillis(tomorrow).property(KeyProperties.SCHEDULE_KEY, "s" + i));
    }

    private static void operate(
            Map<String, Object> settings, BiFunction<MessageBuilder, Integer, MessageBuilder> keyed) {
        List<Map<String, Double>> results = new ArrayList<>();
        for (int size : SIZES) {
            try (ScalingBroker broker = new ScalingBroker(ScalingBroker.Data.TIDY)) {
                broker.configure(TestSettings.defaults("scaling")
                        .withBacklogMemoryBytes(Runtime.getRuntime().maxMemory()));
                results.add(new WholeEndpointOperations(broker, size, settings).measure(keyed));
            }
        }

        results.stream()
                .skip(1)
                .forEach(longestMillis -> assertThat(longestMillis)
                        .allSatisfy((operation, millis) ->
                                assertThat(millis).as(operation).isLessThan(100)));
    }
}
