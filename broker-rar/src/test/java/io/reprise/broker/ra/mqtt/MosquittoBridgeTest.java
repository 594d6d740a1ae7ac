package io.reprise.broker.ra.mqtt;

import static io.reprise.broker.model.testing.MqttPeer.CLEAN;
import static io.reprise.broker.model.testing.MqttPeer.RETAIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.it.process.FreePort;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.wire.Protocol;
import io.reprise.broker.model.testing.MqttPeer;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A Mosquitto broker that bridges {@code x/#} in both directions. Needs Debian's {@code mosquitto}. */
@Tag("system")
class MosquittoBridgeTest extends MqttFixture {
    private static final int BURST = 3_000;
    private static final File LOG = new File("target", "mosquitto.log");

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"", "bridge_protocol_version mqttv50"})
    void everyMessageCrossesOnceAndStaysRetained(String option) throws Exception {
        bridge(option, 1, edge -> exchange(edge, clean("central")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "try_private false", "bridge_protocol_version mqttv50"})
    void aBurstAtQos2ArrivesWhole(String option) throws Exception {
        bridge(option, 2, edge -> {
            edge.subscribe("x/#", 1);
            WorkUnit burst = new WorkUnit();
            IntStream.range(0, 100).forEach(i -> burst.publish(TestVpn.message("x/down", "" + i)));

            engine.vpn().commit(burst).orThrow();

            for (int i = 0; i < 100; i++) {
                assertThat(edge.receive()).hasToString("x/down q1 " + i);
            }
        });
    }

    private void bridge(String option, int qos, ThrowingConsumer<MqttPeer> test) throws Exception {
        int edgePort = FreePort.any();
        Process mosquitto = startMosquitto(edgePort, qos, option);
        try {
            // The session lists a subscription before its queue receives messages.
            eventually(() -> contentOf(LOG).contains("Received SUBACK"));
            try (MqttPeer edge = new MqttPeer(edgePort, 5)) {
                edge.connect("device", "any", "any", CLEAN, "", "");
                test.accept(edge);
            }
        } finally {
            mosquitto.destroyForcibly().waitFor();
        }
    }

    private void exchange(MqttPeer edge, MqttPeer central) throws IOException {
        int withRetainFlag = 0x09;
        edge.subscribe("x/#", withRetainFlag);
        central.subscribe("x/up", withRetainFlag);

        for (int id = 1; id <= BURST; id++) {
            edge.startPublish("x/up", 1, RETAIN, id, "", "" + id);
        }
        for (int id = 1; id <= BURST; id++) {
            assertThat(edge.reply()).hasToString("PUBACK");
        }
        List<String> burst = IntStream.rangeClosed(1, BURST)
                .mapToObj(id -> "x/up q1 retain " + id)
                .toList();
        assertThat(central.receive(BURST)).isEqualTo(burst);
        assertThat(edge.receive(BURST)).isEqualTo(burst);

        // A message that went round again would arrive before this one.
        central.publish("x/down", 1, RETAIN, "", "last");
        assertThat(edge.receive()).hasToString("x/down q1 retain last");
        edge.publish("x/up", 1, "last");
        assertThat(central.receive()).hasToString("x/up q1 last");
    }

    private Process startMosquitto(int edgePort, int qos, String option) throws IOException {
        Path configuration = Files.writeString(
                folder.resolve("mosquitto.conf"), """
                listener %d 127.0.0.1
                allow_anonymous true
                log_type all
                max_queued_messages 10000
                connection reprise
                address 127.0.0.1:%d
                remote_clientid edge
                remote_username ann
                remote_password secret
                topic x/# both %d
                %s
                """.formatted(edgePort, port(Protocol.MQTT), qos, option));
        return new ProcessBuilder("/usr/sbin/mosquitto", "-c", configuration.toString())
                .redirectErrorStream(true)
                .redirectOutput(LOG)
                .start();
    }
}
