package io.reprise.broker.ra.mqtt;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.testing.MqttPeer;
import io.reprise.broker.model.topic.TopicName;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The properties that the broker acts on, and those that it forwards. */
class MqttPropertiesTest extends MqttFixture {
    private static String property(String name, Object value) {
        return "26" + MqttPeer.text(name) + MqttPeer.text(value.toString());
    }

    @ParameterizedTest
    @CsvSource({"t, 0, 0", "t, 1, 0", "t, 1, 1", "t, 2, 2", "$share/g/t, 1, 1"})
    void aScheduledMessageWaitsForItsTime(String filter, int published, int granted) throws IOException {
        MqttPeer subscriber = clean("sub");
        subscriber.subscribe(filter, granted);
        MqttPeer publisher = clean("pub");
        long hourMillis = 3_600_000;

        publisher.publish(
                "t", published, 0, property("_AMQ_SCHED_DELIVERY", System.currentTimeMillis() + hourMillis), "later");
        publisher.publish("t", published, "now");

        assertThat(subscriber.receive().payload()).isEqualTo("now");
        skippedMillis.set(hourMillis);
        assertThat(subscriber.receive().payload()).isEqualTo("later");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"_AMQ_SCHED_DELIVERY", "JMSXGroupSeq", "JMS_Reprise_PublisherSequence", "JMS_Reprise_PublisherId"
            })
    void anInvalidValueIsRefusedByName(String name) throws IOException {
        MqttPeer publisher = clean("pub");

        publisher.startPublish("t", 1, 0, 1, property(name, "noon"), "x");

        MqttPeer.Packet answer = publisher.read();
        assertThat(answer).hasToString("PUBACK 83");
        assertThat(answer.properties()).contains(MqttPeer.text(name).substring(4));
    }

    @Test
    void aPublisherSequenceDropsARepetitionAndIsNotForwarded() throws IOException {
        MqttPeer peer = clean("peer");
        peer.subscribe("t", 1);
        String stamp = property("JMS_Reprise_PublisherId", "p") + property("JMS_Reprise_PublisherSequence", 1);

        peer.publish("t", 1, 0, stamp, "first");
        peer.publish("t", 1, 0, stamp, "repeated");
        peer.publish("t", 1, "last");

        assertThat(peer.receive().properties()).isEmpty();
        assertThat(peer.receive().payload()).isEqualTo("last");
    }

    @Test
    void otherProtocolsSeeTheFieldsThatThePropertiesSet() throws IOException {
        clean("pub")
                .publish(
                        "t",
                        1,
                        MqttPeer.RETAIN,
                        property("JMSXGroupSeq", 3)
                                + property("JMS_Reprise_Closure", "c")
                                + property("JMS_TIBCO_PRESERVE_UNDELIVERED", false),
                        "x");

        Message stored =
                engine.vpn().live().snapshot(TopicName.of("t")).orElseThrow().message();

        assertThat(stored.properties()).containsEntry("JMSXGroupSeq", 3);
        assertThat(stored.closure()).isEqualTo("c");
        assertThat(stored.dmqEligible()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 127, 20_000})
    void subscribersShareAMessageAndKeepTheirOwnOptions(int length) throws IOException {
        MqttPeer version3 = connect(4, "old", MqttPeer.CLEAN, "");
        MqttPeer plain = clean("plain");
        MqttPeer aliased = connect(5, "aliased", MqttPeer.CLEAN, "22 0001");
        version3.subscribe("tée", 0);
        plain.subscribe("tée", 0);
        aliased.subscribe("tée", 0x08, "0b 8101");
        String text = "é" + "x".repeat(length);
        String shared = "010103" + MqttPeer.text("text/plain") + property("k", text) + property("k", "");

        for (String aliasedTopic : List.of("tée", "")) {
            plain.publish("tée", 1, MqttPeer.RETAIN, shared, text);

            assertThat(version3.read()).hasToString("tée q0 " + text);
            assertThat(plain.read()).hasToString("tée q0 " + text).returns(shared, MqttPeer.Packet::properties);
            assertThat(aliased.read())
                    .hasToString((aliasedTopic + " q0 retain " + text).strip())
                    .returns(shared + "0b8101230001", MqttPeer.Packet::properties);
        }
    }
}
