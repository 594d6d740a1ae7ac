package io.reprise.broker.engine.redelivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.AlarmView;
import io.reprise.broker.model.management.EndpointCondition;
import io.reprise.broker.model.management.EndpointHealth;
import io.reprise.broker.model.topic.TopicFilter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An endpoint that asks to be skipped, and misses a confirmed message because of a limit, names that limit in its condition and in an alarm. */
class SkippedEndpointTest {
    private static final EndpointKind KIND = EndpointKind.TOPIC_ENDPOINT;

    private final TestVpn broker = TestVpn.start();

    @AfterEach
    void close() {
        broker.close();
    }

    @ParameterizedTest
    @CsvSource({"maxMsgSize, 1000", "maxMsgSpoolBytes, 1000", "maxSpoolUsage, 1"})
    void oneSkippedMessageIsReportedForFiveMinutesAlthoughOthersArrive(String setting, long value) {
        subscribe(Map.of(setting, value));

        broker.publish("t", "x".repeat(1_000_001)).orThrow();

        EndpointHealth health = broker.administration.endpointHealth(KIND, "s");
        assertThat(health.condition()).isEqualTo(EndpointCondition.DISCARDING);
        assertThat(health.reason()).contains(setting, "1,000,002 B", "1 so far");
        broker.publish("t", "small").orThrow();
        assertThat(alarms()).containsExactly(health.reason());
        broker.clock.advance(Duration.ofMinutes(5));
        assertThat(alarms()).isEmpty();
    }

    @Test
    void theAlarmLastsWhileTheEndpointIsFull() {
        subscribe(Map.of("maxMsgSpoolBytes", 1_000));
        broker.publish("t", "x".repeat(950)).orThrow();
        broker.publish("t", "x".repeat(950)).orThrow();

        broker.clock.advance(Duration.ofHours(1));
        assertThat(alarms()).hasSize(1);
        broker.administration.purge(KIND, "s");
        assertThat(alarms()).isEmpty();
    }

    @Test
    void aDisabledEndpointRaisesNoAlarm() {
        subscribe(Map.of("ingressEnabled", false));

        broker.publish("t", "m").orThrow();

        assertThat(alarms()).isEmpty();
    }

    @Test
    void aClientsSubscriptionTakesALargeMessage() {
        subscribe(Map.of());

        broker.publish("t", "x".repeat(12_000_000)).orThrow();

        assertThat(broker.administration.endpointStatistics(KIND, "s").spooledMsgCount())
                .isOne();
    }

    private void subscribe(Map<String, ?> settings) {
        broker.administration.createEndpoint(
                KIND,
                "s",
                EndpointSettings.clientCreated(KIND)
                        .with(Map.of("rejectMsgToSenderOnDiscardBehavior", "never"))
                        .with(settings),
                List.of(TopicFilter.of("t")));
    }

    private List<String> alarms() {
        return broker.checkAlarms().stream()
                .filter(alarm -> alarm.code() == AlarmCode.MESSAGES_DISCARDED)
                .map(AlarmView::detail)
                .toList();
    }
}
