package io.reprise.broker.engine.redelivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.AlarmView;
import io.reprise.broker.model.management.EndpointCondition;
import io.reprise.broker.model.management.EndpointHealth;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A message that will be removed before it is due shows in its queue's condition and in an alarm. */
class OverlongDelayTest {
    private final TestVpn broker = TestVpn.start();

    @AfterEach
    void close() {
        broker.close();
    }

    @ParameterizedTest
    @CsvSource({
        "maxMsgAge, 3600, 0, maxMsgAge",
        "maxTtl, 3600, 0, maxTtl",
        "defaultTtl, 3600000, 0, defaultTtl",
        "maxTtl, 9000, 3600000, its own time to live"
    })
    void theSettingIsNamedFromTheSendUntilSomeMinutesAfterTheRemoval(
            String setting, long value, long ttlMillis, String named) {
        createQueue(Map.of(setting, value));
        broker.publish(delayed(59).ttlMillis(ttlMillis).build()).orThrow();
        assertNoReport();

        broker.publish(delayed(120).ttlMillis(ttlMillis).build()).orThrow();
        assertReport(named);
        broker.clock.advance(Duration.ofMinutes(62));
        broker.backgroundTasks.runAll();
        assertThat(broker.spooled("q")).isZero();
        assertReport(named);
        broker.clock.advance(Duration.ofMinutes(5));
        assertNoReport();
    }

    @Test
    void theQueuesOwnDelayCountsAndAHigherAgeLimitEndsTheReport() {
        createQueue(Map.of("maxMsgAge", 60, "deliveryDelay", 90));
        broker.publish("q", "m").orThrow();
        assertReport("maxMsgAge");

        broker.change("q", EndpointAttributes.MAX_MSG_AGE, 120L);
        assertNoReport();
    }

    @Test
    void theReportLastsFromACommitUntilTheLastSuchMessageIsDeleted() {
        createQueue(Map.of("maxTtl", 60));
        BranchId branch = BranchId.parse("1:01:01");
        broker.vpn.prepare(branch, WorkUnit.publishing(delayed(2).build())).orThrow();
        assertNoReport();

        broker.vpn.commitPrepared(branch).orThrow();
        long second = broker.publish(delayed(2).build()).orThrow().firstMsgId();
        broker.administration.messages(EndpointKind.QUEUE, "q").deleteOne(second);
        assertReport("maxTtl");
        broker.administration.purge(EndpointKind.QUEUE, "q");
        assertNoReport();
    }

    private void createQueue(Map<String, ?> settings) {
        broker.createQueue("q", EndpointSettings.standard(EndpointKind.QUEUE).with(settings), "q");
    }

    private MessageBuilder delayed(int minutes) {
        return Message.to(TopicName.of("q")).deliveryTimeMillis(broker.clock.millis() + 60_000L * minutes);
    }

    private void assertReport(String setting) {
        assertThat(health().condition()).isEqualTo(EndpointCondition.DISCARDING);
        assertThat(health().reason()).contains(setting);
        assertThat(alarms()).containsExactly(health().reason());
    }

    private void assertNoReport() {
        assertThat(health().condition()).isEqualTo(EndpointCondition.OK);
        assertThat(alarms()).isEmpty();
    }

    private EndpointHealth health() {
        broker.awaitCommitter();
        return broker.administration.endpointHealth(EndpointKind.QUEUE, "q");
    }

    private List<String> alarms() {
        return broker.checkAlarms().stream()
                .filter(alarm -> alarm.code().slug().equals("delay-too-long"))
                .map(AlarmView::detail)
                .toList();
    }
}
