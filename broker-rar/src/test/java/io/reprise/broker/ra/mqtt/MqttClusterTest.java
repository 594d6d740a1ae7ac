package io.reprise.broker.ra.mqtt;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static io.reprise.broker.model.testing.MqttPeer.PERSISTENT;
import static io.reprise.broker.model.testing.Waits.SOON_SECONDS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.hivemq.client.mqtt.MqttGlobalPublishFilter;
import com.hivemq.client.mqtt.datatypes.MqttQos;
import com.hivemq.client.mqtt.mqtt5.Mqtt5BlockingClient;
import com.hivemq.client.mqtt.mqtt5.Mqtt5Client;
import io.reprise.broker.model.spi.mqtt.MqttSessions;
import io.reprise.broker.model.spi.wire.Protocol;
import io.reprise.broker.model.testing.MqttPeer;
import io.reprise.broker.ra.fake.TwoNodes;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MqttClusterTest {
    private static final int WILL_AT_QOS_1 = 0x0C;

    @RegisterExtension
    final TwoNodes nodes = new TwoNodes();

    private MqttPeer open(int node) throws IOException {
        return nodes.closedLater(new MqttPeer(nodes.port(node, Protocol.MQTT), 5));
    }

    private MqttPeer persistent(int node, String clientId) throws IOException {
        MqttPeer peer = open(node);
        assertThat(peer.connect(clientId, "ann", "secret", 0, PERSISTENT, "").toString())
                .matches("CONNACK 0.00");
        return peer;
    }

    private MqttPeer withWill(int node, String clientId, String properties, String willProperties) throws IOException {
        MqttPeer peer = open(node);
        peer.connect(
                clientId,
                "ann",
                "secret",
                WILL_AT_QOS_1,
                properties,
                peer.properties(willProperties) + MqttPeer.text("will") + MqttPeer.text(clientId));
        return peer;
    }

    private Mqtt5BlockingClient hive(int node) {
        return Mqtt5Client.builder()
                .identifier("hive")
                .serverHost("127.0.0.1")
                .serverPort(nodes.port(node, Protocol.MQTT))
                .simpleAuth()
                .username("ann")
                .password("secret".getBytes(UTF_8))
                .applySimpleAuth()
                .buildBlocking();
    }

    private List<String> sessionIds(int node) {
        return nodes.node(node).administration().sessionRecords().ids();
    }

    @Test
    @Tag("system")
    void aStockClientResumesItsSessionOnAnotherNode() throws Exception {
        Mqtt5BlockingClient first = hive(0);
        first.connectWith().sessionExpiryInterval(3600).send();
        first.subscribeWith().topicFilter("t").qos(MqttQos.EXACTLY_ONCE).send();
        first.disconnectWith().send();
        soon().until(() -> !SessionStore.forReading(nodes.node(0).broker(), new SessionId("default", "hive"))
                .header()
                .orElseThrow()
                .isConnected());
        persistent(1, "publisher").publish("t", 2, "queued");

        Mqtt5BlockingClient second = hive(1);
        try (Mqtt5BlockingClient.Mqtt5Publishes received = second.publishes(MqttGlobalPublishFilter.ALL)) {
            assertThat(second.connectWith().cleanStart(false).send().isSessionPresent())
                    .isTrue();
            second.publishWith()
                    .topic("t")
                    .qos(MqttQos.EXACTLY_ONCE)
                    .payload("own".getBytes(UTF_8))
                    .send();

            for (String expected : List.of("queued", "own")) {
                assertThat(received.receive(SOON_SECONDS, TimeUnit.SECONDS)
                                .orElseThrow()
                                .getPayloadAsBytes())
                        .asString(UTF_8)
                        .isEqualTo(expected);
            }
        }
        second.disconnect();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aTakeoverFromAnotherNodeContinuesBothQos2Handshakes(int from) throws IOException {
        MqttPeer first = persistent(from, "a");
        first.subscribe("t", 2);
        assertThat(open(1 - from).connect("a", "bob", "secret", 0, "", "")).hasToString("CONNACK 0087");
        first.startPublish("t", 2, 0, 1, "", "x");
        assertThat(first.reply()).hasToString("PUBREC");
        int packetId = first.read().id();

        MqttPeer second = persistent(1 - from, "a");

        assertThat(first.read()).hasToString("DISCONNECT 8e");
        assertThat(second.receive())
                .hasToString("t q2 dup x")
                .extracting(MqttPeer.Packet::id)
                .isEqualTo(packetId);
        second.publish("t", 2, MqttPeer.DUP, "", "x");
        second.publish("t", 2, "next");
        assertThat(second.receive()).hasToString("t q2 next");
        assertThat(MqttSessions.of(nodes.node(from).broker()).delete("default", "a"))
                .isTrue();
        assertThat(second.read()).hasToString("DISCONNECT 98");
    }

    @Test
    void theWillsAndExpiriesOfACutOffNodeHappenOnce() throws IOException {
        MqttPeer watcher = withWill(0, "watcher", PERSISTENT, "");
        watcher.subscribe("will", 1);
        MqttPeer connected = withWill(1, "connected", "", "");
        withWill(1, "expiring", "11 00000001", "18 00000e10").close();

        nodes.node(1).cut();

        assertThat(connected.read().type()).isEqualTo("DISCONNECT");
        assertThat(watcher.receive(2)).containsExactlyInAnyOrder("will q1 connected", "will q1 expiring");
        nodes.heal(1);
        soon().until(() -> sessionIds(1).equals(List.of("watcher")));
        persistent(1, "connected").publish("will", 1, "last");
        assertThat(watcher.receive()).hasToString("will q1 last");
    }

    @Test
    @Tag("system")
    void theNodeThatTakesOverTheVpnPublishesTheWillsOfTheCrashedNodesClients() throws IOException {
        MqttPeer watcher = persistent(1, "watcher");
        watcher.subscribe("will", 1);
        withWill(0, "dead", "", "");

        nodes.node(0).kill();

        assertThat(watcher.read().type()).isEqualTo("DISCONNECT");
        watcher = persistent(1, "watcher");
        soon().until(() -> sessionIds(1).equals(List.of("watcher")));
        watcher.publish("will", 1, "last");
        assertThat(watcher.receive(2)).containsExactly("will q1 dead", "will q1 last");
    }
}
