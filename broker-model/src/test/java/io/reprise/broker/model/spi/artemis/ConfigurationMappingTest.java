package io.reprise.broker.model.spi.artemis;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.spi.artemis.ArtemisConfiguration.Divert;
import io.reprise.broker.model.spi.artemis.ArtemisConfiguration.JmsQueue;
import io.reprise.broker.model.spi.declaration.DeclaredEndpoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigurationMappingTest {
    private final Map<String, Map<String, String>> settings = new HashMap<>();
    private final List<JmsQueue> queues = new ArrayList<>(List.of(new JmsQueue("a.b", "", true)));
    private final List<Divert> diverts = new ArrayList<>();

    private void set(String match, String pairs) {
        Stream.of(pairs.split(" ", -1))
                .map(pair -> pair.split("=", -1))
                .forEach(pair ->
                        settings.computeIfAbsent(match, none -> new HashMap<>()).put(pair[0], pair[1]));
    }

    private ConfigurationMapping mapping() {
        return new ConfigurationMapping(
                List.of(new ArtemisConfiguration(settings, queues, List.of(), diverts, List.of())), topic -> topic);
    }

    private DeclaredEndpoint queue(String name) {
        return Objects.requireNonNull(mapping().declarations("").queues().get(name));
    }

    private List<String> findings() {
        return mapping().findings().keySet().stream().map(Finding::subject).toList();
    }

    @ParameterizedTest
    @CsvSource({
        "#, a.b, true",
        "a.#, a, true",
        "a.#, a.b.c, true",
        "a.#, ab, false",
        "a.*, a.b, true",
        "a.*, a.b.c, false",
        "a.*, a, false",
        "a.#.d, a.b.c.d, true",
        "a#, a.b, true",
        "a#, ab, false",
        "a.b*, a.bc, true",
        "a.#, a..b, true",
        "#.b, a.b, false",
        "a+, aa, false"
    })
    void wildcardsMatchWords(String match, String address, boolean expected) {
        assertThat(AddressSettings.matches(match, address)).isEqualTo(expected);
    }

    @Test
    void eachAttributeComesFromTheMostSpecificMatchThatSetsIt() {
        List<String> mostSpecificLast =
                List.of("#", "jms.#", "jms.queue.a.#", "jms.*.a.b", "jms.queue.*.b", "jms.queue.a.*", "jms.queue.a.b");
        set("#", "redelivery-delay=100 max-redelivery-delay=0");

        for (String match : mostSpecificLast) {
            set(match, "max-delivery-attempts=3");
            assertThat(queue("a.b").sources())
                    .containsEntry("maxRedelivery", "address-setting " + match)
                    .containsEntry("redeliveryDelayInitialInterval", "address-setting #");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "max-delivery-attempts=-1, maxRedelivery, 0,",
        "max-delivery-attempts=1000, maxRedelivery, 256, max-delivery-attempts=1000",
        "redelivery-delay=1500, redeliveryDelayMultiplier, 100,",
        "redelivery-delay=1500, redeliveryDelayOrderEnabled, false,",
        "redelivery-delay=1500 redelivery-multiplier=1.5, redeliveryDelayMaxInterval, 15000,",
        "redelivery-delay=1500 max-redelivery-delay=500, redeliveryDelayInitialInterval, 500,",
        "redelivery-delay=3600000, redeliveryDelayMaxInterval, 10800000,",
        "redelivery-delay=10 redelivery-multiplier=9, redeliveryDelayMultiplier, 500, redelivery-multiplier=9",
        "dead-letter-address=jms.queue.DLQ, deadMsgQueue, #DEAD_MSG_QUEUE,",
        "dead-letter-address=, deadMsgQueue, '',",
        "dead-letter-address=DLQ, deadMsgQueue, #DEAD_MSG_QUEUE, dead-letter-address=DLQ",
        "dead-letter-address=jms.queue.a.b, maxRedelivery, 0,",
        "expiry-delay=1500, defaultTtl, 1500,",
        "expiry-delay=1500, expiryMsgQueue, '',",
        "expiry-address=jms.queue.a.b, respectTtlEnabled, false,",
        "max-size-bytes=9000, maxMsgSpoolBytes, 0,",
        "max-size-bytes=9000 address-full-policy=FAIL, maxMsgSpoolBytes, 9000,",
        "max-size-bytes=9000 address-full-policy=DROP, rejectMsgToSenderOnDiscardBehavior, never,",
        "max-size-bytes=9000 address-full-policy=BLOCK, maxMsgSpoolBytes, 0, address-full-policy=BLOCK",
        "last-value-queue=true, lastValueKey, _AMQ_LVQ_NAME,",
        "slow-consumer-threshold=5, maxRedelivery, 10, slow-consumer-threshold=5",
        "auto-create-queues=true, maxRedelivery, 10, auto-create-queues=true"
    })
    void attributeIsMappedOrReported(String given, String attribute, String expected, @Nullable String finding) {
        set("jms.queue.a.b", given);

        assertThat(queue("a.b").settings().toMap().get(attribute)).hasToString(expected);
        assertThat(findings())
                .isEqualTo(finding == null ? List.of() : List.of("address-setting jms.queue.a.b: " + finding));
    }

    @Test
    void targetsAreDeclaredAndTheirCycleIsBroken() {
        set("jms.queue.a.b", "dead-letter-address=jms.queue.retry expiry-address=jms.queue.late");
        set("jms.queue.retry", "dead-letter-address=jms.queue.a.b");

        assertThat(mapping().declarations("").queues()).containsKeys("late");
        assertThat(queue("a.b").settings().deadMsgQueue()).contains(EndpointName.DEAD_MESSAGE_QUEUE);
        assertThat(findings()).containsExactly("address-setting jms.queue.a.b: dead-letter-address=jms.queue.retry");
    }

    @Test
    void filtersAreTranslatedOrReported() {
        queues.add(new JmsQueue("urgent", "AMQPriority > 6 AND AMQDurable = 'DURABLE' AND note = 'AMQPriority'", true));
        queues.add(new JmsQueue("it's", "", true));
        diverts.add(new Divert("big", "jms.queue.a.b", "jms.queue.urgent", "AMQSize > 9", true, ""));
        diverts.add(new Divert("all", "jms.queue.#", "jms.queue.urgent", "", false, ""));
        diverts.add(new Divert("dead", "jms.queue.DLQ", "jms.topic.alerts", "", false, "a.Transformer"));

        assertThat(queue("urgent").settings().selector())
                .isEqualTo("JMSPriority > 6 AND JMSDeliveryMode = 'PERSISTENT' AND note = 'AMQPriority'");
        assertThat(mapping().declarations("").diverts()).containsOnlyKeys("dead");
        assertThat(findings())
                .containsExactly(
                        "jms-queue it's: name",
                        "divert big",
                        "divert all",
                        "divert dead: transformer-class-name",
                        "divert dead: address=jms.queue.DLQ");
    }
}
