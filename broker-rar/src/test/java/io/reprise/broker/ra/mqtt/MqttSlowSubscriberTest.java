package io.reprise.broker.ra.mqtt;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.testing.MqttPeer;
import io.reprise.broker.model.topic.TopicName;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A QoS 0 subscriber stops reading its socket until the broker's buffer has overflowed. It then reads five messages for each new one. */
@Tag("no-linked-rerun")
class MqttSlowSubscriberTest extends MqttFixture {
    /** Twice the subscriber's buffer, which leaves enough for those of the sockets. */
    private static final int LIST_BYTES = 32_000_000;

    private static final int RETAIN_AS_PUBLISHED = 0x08;
    private static final int NO_RETAINED = 0x20;

    private final Map<String, Integer> published = new HashMap<>();
    private final Map<String, Integer> shown = new HashMap<>();
    private int lastNumber;

    @ParameterizedTest
    @ValueSource(ints = {1_000, 10_000})
    void getsEveryGuaranteedMessageOnceFromTheHistory(int subjects) throws IOException {
        MqttPeer slow = connect(4, "slow", MqttPeer.CLEAN, "");
        slow.subscribe("p/#", 0);
        publish(subjects, subjects, DeliveryMode.PERSISTENT, false);

        for (int expected = 1; expected <= lastNumber; expected++) {
            assertThat(numberOf(slow.read())).isEqualTo(expected);
            if (expected % 100 == 0) {
                publish(20, subjects, DeliveryMode.PERSISTENT, false);
            }
        }

        assertIsLive(slow);
        assertThat(engine.vpn().live().statistics().historyHits()).isPositive();
        assertThat(engine.vpn().live().statistics().directDiscards()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"1000,PERSISTENT,true", "10000,PERSISTENT,false", "1000,DIRECT,false", "10000,DIRECT,true"})
    void getsTheRetainedMessagesThatChangedWithoutAHistory(int subjects, DeliveryMode mode, boolean retainAsPublished)
            throws IOException {
        engine.administration()
                .changeVpn(
                        engine.administration().vpn().settings().with(Map.of("maxCacheBytes", 0, "maxSnapshots", 10)),
                        -1);
        MqttPeer slow = clean("slow");
        slow.publish("p/unchanged", mode.isGuaranteed() ? 1 : 0, MqttPeer.RETAIN, "", "0 ");
        slow.subscribe("p/#", NO_RETAINED | (retainAsPublished ? RETAIN_AS_PUBLISHED : 0));
        publish(subjects, subjects, mode, true);

        for (int count = 1, previous = 0; previous < lastNumber; count++) {
            MqttPeer.Packet packet = slow.read();
            assertThat(numberOf(packet)).isGreaterThan(previous);
            assertThat(packet.first()).isEqualTo(0x30 | (retainAsPublished ? MqttPeer.RETAIN : 0));
            previous = numberOf(packet);
            shown.put(packet.topic(), previous);
            if (count % 100 == 0) {
                publish(20, subjects, mode, true);
            }
        }

        assertThat(shown.size()).isEqualTo(subjects);
        assertThat(shown).isEqualTo(published);
        assertIsLive(slow);
    }

    private void publish(int count, int subjects, DeliveryMode mode, boolean retained) {
        for (int sent = 0; sent < count; sent += 20) {
            WorkUnit unit = new WorkUnit();
            for (int i = 0; i < 20; i++) {
                String topic = "p/" + ++lastNumber * 7 % subjects;
                published.put(topic, lastNumber);
                Message message = Message.to(TopicName.of(topic))
                        .deliveryMode(mode)
                        .retained(retained)
                        .bytes(Arrays.copyOf((lastNumber + " ").getBytes(UTF_8), LIST_BYTES / subjects))
                        .build();
                if (mode.isGuaranteed()) {
                    unit.publish(message);
                } else {
                    engine.vpn().live().publish(message);
                }
            }
            if (!unit.isEmpty()) {
                engine.vpn().commit(unit).orThrow();
            }
            // Waits for the live loop, whose own queue would otherwise drop direct messages.
            engine.vpn().live().snapshot(TopicName.of("none"));
        }
    }

    private static void assertIsLive(MqttPeer slow) throws IOException {
        slow.publish("p/end", 0, "live");
        assertThat(slow.read()).hasToString("p/end q0 live");
    }

    private static int numberOf(MqttPeer.Packet packet) {
        return Integer.parseInt(packet.payload().split(" ", 2)[0]);
    }
}
