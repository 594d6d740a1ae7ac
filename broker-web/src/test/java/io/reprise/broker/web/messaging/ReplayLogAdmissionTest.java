package io.reprise.broker.web.messaging;

import static io.reprise.broker.web.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.replay.LoggedMessage;
import io.reprise.broker.web.HttpCalls;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplayLogAdmissionTest {
    private static final String TOPIC = "rest/v1/default/TOPIC/";

    @RegisterExtension
    final HttpServer server = new HttpServer();

    @BeforeEach
    void createLogOfOneMegabyte() {
        server.vpn()
                .createReplayLog(
                        "log", ReplayLogSettings.DEFAULTS.with(Map.of("ingressEnabled", true, "maxSpoolUsage", 1)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"unmatched", "refused"})
    void logsADirectMessageOnlyIfAnEndpointTookIt(String topic) {
        server.engine().createEndpoint(EndpointKind.QUEUE, "open", "promoted");
        server.engine().createEndpoint(EndpointKind.QUEUE, "closed", "refused");
        server.engine().changeEndpoint(EndpointKind.QUEUE, "closed", Map.of("ingressEnabled", false));
        HttpCalls client = server.as("client");

        client.post(TOPIC + "persistent", "x");
        for (int i = 0; i < 12; i++) {
            client.post(TOPIC + topic, "x".repeat(100_000), "Solace-Delivery-Mode", "Direct");
        }
        client.post(TOPIC + "promoted", "x", "Solace-Delivery-Mode", "Direct");

        await().until(() -> loggedTopics().contains("promoted"));
        assertThat(loggedTopics()).containsExactly("persistent", "promoted");
    }

    private List<String> loggedTopics() {
        return server.vpn().replayLog().after(0, 100).stream()
                .map(LoggedMessage::topic)
                .toList();
    }

    @Test
    void aMessageLargerThanTheQuotaIsNotRetryable() {
        TestResponse answer = server.as("client").post(TOPIC + "t", "x".repeat(1_000_000));

        assertThat(answer.status()).isEqualTo(413);
        assertThat(answer.json().getBoolean("retryable")).isFalse();
        assertThat(answer.text()).contains("replay log");
    }
}
