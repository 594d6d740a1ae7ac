package io.reprise.broker.it.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.hivemq.client.mqtt.MqttGlobalPublishFilter;
import com.hivemq.client.mqtt.datatypes.MqttQos;
import com.hivemq.client.mqtt.mqtt3.Mqtt3BlockingClient;
import com.hivemq.client.mqtt.mqtt3.Mqtt3Client;
import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.fixture.ManagementSuite;
import io.reprise.broker.it.suite.SharedBroker;
import io.reprise.broker.it.suite.SuiteUsers;
import jakarta.json.JsonObject;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.junit.jupiter.api.Test;

/** The HiveMQ client against the EAR. */
@RunAsClient
class MqttIT extends ManagementSuite {
    private static final String SESSIONS = "SEMP/v2/monitor/msgVpns/default/mqttSessions";

    @Test
    void bothVersionsExchangeMessagesAtEveryQos() throws InterruptedException {
        URI listener = Listeners.uri("mqtt");
        Mqtt3BlockingClient old = Mqtt3Client.builder()
                .serverHost(listener.getHost())
                .serverPort(listener.getPort())
                .buildBlocking();
        try (HiveClient current = HiveClient.connect("versions");
                var received = old.publishes(MqttGlobalPublishFilter.ALL)) {
            old.connectWith()
                    .simpleAuth()
                    .username("vpn:default:client")
                    .password(SuiteUsers.password("client").getBytes(UTF_8))
                    .applySimpleAuth()
                    .send();
            old.subscribeWith().topicFilter("to/3").qos(MqttQos.EXACTLY_ONCE).send();
            current.subscribe("to/5");

            for (MqttQos qos : MqttQos.values()) {
                current.publish("to/3", qos, "x");
                old.publishWith().topic("to/5").qos(qos).send();

                assertThat(received.receive(1, TimeUnit.MINUTES).orElseThrow().getQos())
                        .isEqualTo(qos);
                assertThat(current.next().getQos()).isEqualTo(qos);
            }
            old.disconnect();
        }
    }

    @Test
    void refusesAWrongPassword() {
        assertThatThrownBy(() -> HiveClient.connect("stranger", "wrong"))
                .hasMessageContaining("BAD_USER_NAME_OR_PASSWORD");
    }

    @Test
    void retainedMessagesAreTheSnapshotsOfTheHttpApi() throws InterruptedException {
        Api.as("client").post("rest/produce?subject=kept/a", "by HTTP");
        try (HiveClient client = HiveClient.connect("retained")) {
            client.subscribe("kept/#");
            assertThat(client.nextPayload()).isEqualTo("by HTTP");

            client.mqtt()
                    .publishWith()
                    .topic("kept/a")
                    .qos(MqttQos.AT_LEAST_ONCE)
                    .retain(true)
                    .send();

            assertThat(client.nextPayload()).isEmpty();
            assertThat(Api.as("client")
                            .get("rest/consume?subject=kept/a")
                            .json()
                            .getJsonArray("messages"))
                    .isEmpty();
        }
    }

    @Test
    void anOfflineSessionCollectsMessagesUntilItIsDeleted() throws InterruptedException {
        try (HiveClient client = HiveClient.connect("off/line")) {
            client.subscribe("offline/+");
        }
        String session = SESSIONS + "/off%2Fline";
        Api monitor = Api.as("monitor");
        await().atMost(Duration.ofMinutes(1))
                .until(() -> !monitor.get(session).data().getBoolean("connected"));
        JsonObject shown = monitor.get(session).data();

        SharedBroker.client().publish("offline/1", "waited");

        assertThat(monitor.get(SESSIONS + "?where=owner==client").column("mqttSessionClientId"))
                .contains("off/line");
        assertThat(shown.getInt("expiryTime") - shown.getInt("disconnectTime")).isEqualTo(3600);
        assertThat(monitor.get(session + "/subscriptions").column("subscriptionTopic"))
                .containsExactly("offline/+");
        assertThat(Api.depth(shown.getString("queueName"))).isEqualTo(1);
        assertThat(Api.as("admin")
                        .get("SEMP/v2/config/msgVpns/default/definitions")
                        .text())
                .contains("msgVpns")
                .doesNotContain("#MQTT");
        try (HiveClient client = HiveClient.connect("off/line")) {
            assertThat(client.nextPayload()).isEqualTo("waited");
        }
        assertThat(Api.as("operator")
                        .json("PUT", session.replace("monitor", "action") + "/delete", "{}")
                        .status())
                .isEqualTo(200);
        assertThat(monitor.get(session).sempError()).endsWith("NOT_FOUND");
        assertThat(SharedBroker.client().hasQueue(shown.getString("queueName"))).isFalse();
    }
}
