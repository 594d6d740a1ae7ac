package io.reprise.broker.ra.mqtt;

import static io.reprise.broker.model.testing.MqttPeer.RETAIN;
import static io.reprise.broker.model.testing.MqttPeer.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.spi.wire.Protocol;
import io.reprise.broker.model.testing.MqttPeer;
import io.reprise.broker.model.testing.MqttPeer.Packet;
import jakarta.jms.Destination;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.util.HexFormat;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What bridges and client libraries do beyond the specification, and their exchanges with AMQP clients. */
@Tag("no-linked-rerun")
class StockClientTest extends MqttFixture {
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aBurstAboveReceiveMaximumArrivesOnce(int qos) throws IOException {
        MqttPeer subscriber = clean("subscriber");
        subscriber.subscribe("burst", 1);
        MqttPeer publisher = persistent("publisher");

        for (int id = 1; id <= 1_000; id++) {
            publisher.startPublish("burst", qos, 0, id, "", "" + id);
        }

        for (int id = 1; id <= 1_000; id++) {
            Packet reply = publisher.read();
            assertThat(reply + " " + reply.id()).isEqualTo((qos == 1 ? "PUBACK " : "PUBREC ") + id);
        }
        publisher.startPublish("burst", 1, 0, 1_001, "", "1001");
        publisher.flush();
        assertThat(subscriber.receive(1_001))
                .isEqualTo(IntStream.rangeClosed(1, 1_001)
                        .mapToObj(id -> "burst q1 " + id)
                        .toList());
    }

    @Test
    void publishesBeforeAnIllegalOneAreAcknowledged() throws IOException {
        MqttPeer peer = clean("a");

        peer.startPublish("t", 1, 0, 1, "", "stored");
        peer.startPublish("t", 1, 0, 2, "23 ffff", "its topic alias is too high");

        assertThat(peer.read()).hasToString("PUBACK");
        assertThat(peer.read()).hasToString("DISCONNECT 94");
    }

    @Test
    void aBridgeKeepsTheRetainFlagAndDoesNotGetItsOwnMessages() throws IOException {
        MqttPeer bridge = open(4);
        bridge.send(0x10, text("MQTT") + "84 c0 0000" + text("bridge") + text("ann") + text("secret"));
        assertThat(bridge.read()).hasToString("CONNACK 0000");
        bridge.subscribe("x/#", 1);

        bridge.publish("x/own", 1, "from the bridge");
        clean("local").publish("x/other", 1, RETAIN, "", "for the bridge");

        assertThat(bridge.receive()).hasToString("x/other q1 retain for the bridge");
    }

    @ParameterizedTest
    @CsvSource({"topic,0", "topic,1", "queue,0", "queue,1"})
    void aReplyReachesTheTemporaryDestinationOfAnAmqpRequest(String kind, int qos) throws Exception {
        MqttPeer responder = clean("responder");
        responder.subscribe("requests", 1);
        try (JMSContext amqp =
                new JmsConnectionFactory("bob", "secret", "amqp://127.0.0.1:" + port(Protocol.AMQP)).createContext()) {
            Destination replyTo = kind.equals("topic") ? amqp.createTemporaryTopic() : amqp.createTemporaryQueue();
            JMSConsumer replies = amqp.createConsumer(replyTo);
            amqp.createProducer().setJMSReplyTo(replyTo).send(amqp.createTopic("requests"), "ping");

            // The request has the Payload Format Indicator 0101 and a Response Topic, 08.
            String properties = responder.receive().properties().replaceAll("^0101|0101$", "");
            assertThat(properties).startsWith("08");
            String responseTopic = new String(HexFormat.of().parseHex(properties.substring(6)), UTF_8);
            responder.publish(responseTopic, qos, 0, "0101 23 0001", "pong");

            assertThat(replies.receiveBody(String.class, 60_000)).isEqualTo("pong");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"$reprise/reply/", "$reprise/reply/plain", "$reprise/reply/%23a%"})
    void aResponseTopicThatTheBrokerCannotHaveGivenIsRefused(String topic) throws IOException {
        MqttPeer peer = clean("a");

        peer.startPublish(topic, 1, 0, 1, "", "pong");

        assertThat(peer.read()).hasToString("PUBACK 90");
    }

    @Test
    void aRetainedQos2MessageDoesNotExpireOnceItWasSent() throws IOException {
        clean("b").publish("t", 2, RETAIN, "02 00000258", "sent");
        MqttPeer subscriber = persistent("a");
        subscriber.subscribe("t", 2);
        subscriber.read();
        skippedMillis.set(601_000);
        restart();

        MqttPeer resumed = persistent("a");

        assertThat(resumed.receive()).hasToString("t q2 dup retain sent");
        resumed.disconnect();
        awaitNoUnfinishedDelivery();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aQos2MessageDoesNotExpireOnceItWasSent(boolean crash) throws IOException {
        MqttPeer subscriber = connect(5, "a", 0, MqttPeer.PERSISTENT + "21 0001"); // Receive Maximum 1
        subscriber.subscribe("t", 2);
        MqttPeer publisher = clean("b");
        publisher.publish("t", 2, 0, "02 00000258", "sent");
        Packet sent = subscriber.read();
        publisher.publish("t", 2, 0, "02 00000258", "never sent");
        if (crash) {
            restart();
        } else {
            subscriber.disconnect();
        }
        skippedMillis.set(601_000);
        eventually(() -> queueOf("a").spooledMsgCount() < 2);

        MqttPeer resumed = persistent("a");
        Packet again = resumed.receive();

        assertThat(again).hasToString("t q2 dup sent");
        assertThat(again.id()).isEqualTo(sent.id());
        resumed.disconnect();
        eventually(() -> queueOf("a").spooledMsgCount() == 0);
        awaitNoUnfinishedDelivery();
    }

    private void awaitNoUnfinishedDelivery() {
        eventually(() -> engine.broker()
                .administration(VPN)
                .sessionRecords()
                .of("a")
                .keySet()
                .equals(Set.of("session", "sub/t")));
    }
}
