package io.reprise.broker.ra.mqtt;

import static io.reprise.broker.model.testing.MqttPeer.CLEAN;
import static io.reprise.broker.model.testing.MqttPeer.PERSISTENT;
import static io.reprise.broker.model.testing.MqttPeer.RETAIN;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.testing.MqttPeer;
import io.reprise.broker.model.testing.MqttPeer.Packet;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("no-linked-rerun")
class MqttRetainedTest extends MqttFixture {
    @Test
    void appliesRetainHandlingAndRetainAsPublished() throws IOException {
        MqttPeer peer = clean("a");
        for (int qos = 0; qos <= 2; qos++) {
            peer.publish("r/" + qos, qos, RETAIN, "", "old");
            peer.publish("r/" + qos, qos, RETAIN, "", "new");
        }

        peer.subscribe("r/+", 0x12);
        assertThat(peer.receive(3)).containsExactly("r/0 q0 retain new", "r/1 q1 retain new", "r/2 q2 retain new");
        peer.subscribe("r/+", 0x12);
        peer.publish("r/1", 1, RETAIN, "", "live");
        assertThat(peer.receive()).hasToString("r/1 q1 live");
        peer.subscribe("r/+", 0x2A);
        peer.publish("r/1", 1, RETAIN, "", "kept");
        assertThat(peer.receive()).hasToString("r/1 q1 retain kept");
        peer.subscribe("r/+", 0);
        assertThat(peer.receive(3)).containsExactly("r/0 q0 retain new", "r/1 q0 retain kept", "r/2 q0 retain new");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void emptyMessageIsDeliveredAndDeletesTheRetainedMessagePermanently(int qos) throws IOException {
        MqttPeer peer = clean("a");
        peer.publish("r/0", 0, RETAIN, "", "x");
        peer.publish("r/1", 1, RETAIN, "", "x");
        peer.publish("r/z", 1, RETAIN, "", "stays");
        peer.subscribe("r/+", 0x20);

        peer.publish("r/0", qos, RETAIN, "", "");
        peer.publish("r/1", qos, RETAIN, "", "");

        assertThat(peer.receive(2)).containsExactlyInAnyOrder("r/0 q0", "r/1 q0");
        peer.subscribe("r/+", 0);
        assertThat(peer.receive()).hasToString("r/z q0 retain stays");
        eventually(() -> engine.vpn().live().statistics().snapshots() == 1);
        restart();
        peer = clean("a");
        peer.subscribe("r/+", 0);
        assertThat(peer.receive()).hasToString("r/z q0 retain stays");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aSubscriberDuringABurstSeesNoGapAndNothingOlder(int qos) throws IOException {
        MqttPeer publisher = connect(4, "pub", CLEAN, "");
        MqttPeer subscriber = clean("sub");
        for (int round = 0; round < 10; round++) {
            String topic = "t" + round;
            publisher.publish(topic, 1, RETAIN, "", "0");
            for (int i = 1; i <= 100; i++) {
                publisher.startPublish(topic, 1, RETAIN, i, "", "" + i);
                publisher.flush();
            }

            subscriber.subscribe(topic, qos);

            Packet snapshot = subscriber.receive();
            assertThat(snapshot.toString()).startsWith(topic).contains("retain");
            for (int i = Integer.parseInt(snapshot.payload()) + 1; i <= 100; i++) {
                assertThat(subscriber.receive()).hasToString(topic + " q" + qos + " " + i);
            }
            subscriber.unsubscribe(topic);
            publisher.receive(100);
        }
    }

    @Test
    void retainedMessagesFollowTheBacklog() throws IOException {
        MqttPeer peer = connect(5, "a", CLEAN, "210001");
        peer.subscribe("t", 1);
        for (int i = 1; i <= 3; i++) {
            peer.publish("t", 1, RETAIN, "", "" + i);
        }

        peer.subscribe("t", 1);
        peer.publish("t", 1, "4");

        assertThat(peer.receive(5)).containsExactly("t q1 1", "t q1 2", "t q1 3", "t q1 retain 3", "t q1 4");
    }

    @Test
    void resumesRetainedMessagesOnTheNextConnection() throws IOException {
        MqttPeer peer = connect(5, "a", 0, PERSISTENT + "210001");
        for (int i = 1; i <= 3; i++) {
            peer.publish("r/" + i, 2, RETAIN, "", "x");
        }
        peer.subscribe("r/+", 2);
        peer.receive();
        peer.read();

        assertThat(persistent("a").receive(2)).containsExactly("r/2 q2 dup retain x", "r/3 q2 retain x");
    }

    @Test
    void expiredMessagesAreNotSentAndOthersShowTheirRemainingTime() throws IOException {
        MqttPeer offline = persistent("a");
        offline.subscribe("+", 1);
        offline.disconnect();
        eventually(() -> sessions().find(VPN, "a").orElseThrow().disconnected() != null);
        MqttPeer peer = clean("b");
        peer.publish("long", 1, RETAIN, "02 00000100", "x");
        peer.publish("brief", 1, RETAIN, "02 00000001", "x");
        eventually(() -> queueOf("a").spooledMsgCount() == 1);
        assertThat(engine.administration()
                        .endpointStatistics(EndpointKind.QUEUE, "#DEAD_MSG_QUEUE")
                        .spooledMsgCount())
                .isZero();

        peer.subscribe("+", 1);

        for (Packet packet : List.of(peer.receive(), persistent("a").receive())) {
            assertThat(packet.topic()).isEqualTo("long");
            assertThat(packet.properties()).matches("02000000..");
        }
    }
}
