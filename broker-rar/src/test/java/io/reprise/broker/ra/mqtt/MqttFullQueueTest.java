package io.reprise.broker.ra.mqtt;

import static io.reprise.broker.model.testing.MqttPeer.PERSISTENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.OverLink;
import io.reprise.broker.model.management.AlarmView;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.testing.MqttPeer;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A session whose queue cannot take a message ends, and its publisher goes on. A queue has room for one of the messages. */
class MqttFullQueueTest {
    private static final String LARGE = "x".repeat(600_000);

    @Nested
    class OnTheOwner extends Rules {}

    @Nested
    @OverLink
    class OnAnotherNode extends Rules {}

    abstract static class Rules extends MqttFixture {
        @ParameterizedTest
        @ValueSource(strings = {"t", "$share/workers/t"})
        void anOfflineSessionEndsAndAnAlarmNamesIt(String filter) throws IOException {
            subscribeOffline("device", filter);
            MqttPeer healthy = persistent("healthy");
            healthy.subscribe("t", 1);
            MqttPeer publisher = clean("pub");

            for (int i = 1; i <= 2; i++) {
                publisher.publish("t", 1, LARGE);
                assertThat(healthy.receive().payload()).hasSameSizeAs(LARGE);
                long acknowledged = i;
                eventually(() -> queueOf("healthy").acknowledgedMsgs() == acknowledged);
            }

            eventually(() -> sessions().find(VPN, "device").isEmpty());
            assertThat(queues()).containsExactly(SessionQueues.nameOf("healthy"));
            assertThat(alarms()).singleElement().satisfies(alarm -> {
                assertThat(alarm.subject()).isEqualTo("device");
                assertThat(alarm.detail()).contains("#MQTT/", "maxMsgSpoolUsage=1000000 B");
            });
            assertStartsAnew(5, filter);
        }

        @ParameterizedTest
        @ValueSource(ints = {4, 5})
        void aClientThatReturnsAtOnceAfterACrashIsTold(int level) throws IOException {
            subscribeOffline("device", "t");
            MqttPeer publisher = clean("pub");
            publisher.publish("t", 2, LARGE);
            publisher.publish("t", 2, LARGE);

            restart();

            assertStartsAnew(level, "t");
        }

        @Test
        void aConnectedClientThatAcknowledgesNothingIsDisconnected() throws IOException {
            MqttPeer stalled = persistent("device");
            stalled.subscribe("t", 1);
            MqttPeer publisher = clean("pub");
            publisher.publish("t", 1, LARGE);
            stalled.read();

            publisher.publish("t", 1, LARGE);

            assertThat(stalled.read()).hasToString("DISCONNECT 97");
            assertStartsAnew(5, "t");
        }

        @Test
        void aFullGroupWithAConnectedMemberRefusesThePublisher() throws IOException {
            MqttPeer worker = persistent("worker");
            worker.subscribe("$share/workers/t", 1);
            MqttPeer publisher = clean("pub");
            publisher.publish("t", 1, LARGE);

            publisher.startPublish("t", 1, 0, 9, "", LARGE);

            assertThat(publisher.reply()).hasToString("PUBACK 97");
            assertThat(worker.receive().payload()).hasSameSizeAs(LARGE);
            assertThat(alarms()).isEmpty();
        }

        private void subscribeOffline(String clientId, String filter) throws IOException {
            MqttPeer device = persistent(clientId);
            device.subscribe(filter, 1);
            device.disconnect();
            eventually(() -> sessions().find(VPN, clientId).orElseThrow().disconnected() != null);
        }

        private void assertStartsAnew(int level, String filter) throws IOException {
            MqttPeer device = open(level);
            assertThat(device.connect("device", "ann", "secret", 0, PERSISTENT, ""))
                    .as("no session is present")
                    .hasToString("CONNACK 0000");
            device.subscribe(filter, 1);
            clean("later").publish("t", 1, "new");
            assertThat(device.receive()).hasToString("t q1 new");
        }

        private List<AlarmView> alarms() {
            return engine.broker().shared(Alarms.class, Alarms::new).list(VPN).stream()
                    .filter(alarm -> alarm.code().slug().equals("mqtt-session-ended"))
                    .toList();
        }
    }
}
