package io.reprise.broker.ra.mqtt;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static io.reprise.broker.model.testing.MqttPeer.CLEAN;
import static io.reprise.broker.model.testing.MqttPeer.PUBACK;
import static io.reprise.broker.model.testing.MqttPeer.RETAIN;
import static io.reprise.broker.model.testing.MqttPeer.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.LargeMessages;
import io.reprise.broker.engine.fixture.LogLines;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayEnd;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.testing.MqttPeer;
import io.reprise.broker.model.testing.MqttPeer.Packet;
import io.reprise.broker.model.topic.TopicName;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MqttDeliveryTest extends MqttFixture {
    @ParameterizedTest
    @ValueSource(ints = {4, 5})
    void deliversAtTheLowerOfBothQosLevels(int level) throws IOException {
        MqttPeer subscriber = connect(level, "sub", CLEAN, "");
        MqttPeer publisher = connect(level, "pub", CLEAN, "");

        for (int granted : List.of(0, 1, 2, 0)) {
            assertThat(subscriber.subscribe("a/#", granted)).hasToString("SUBACK 0" + granted);
            for (int qos = 0; qos <= 2; qos++) {
                publisher.publish("a", qos, granted + "-" + qos);
                assertThat(subscriber.receive())
                        .hasToString("a q" + Math.min(qos, granted) + " " + granted + "-" + qos);
            }
        }
        assertThat(subscriber.unsubscribe("a/#")).hasToString(level == 5 ? "UNSUBACK 00" : "UNSUBACK");
        assertThat(subscriber.unsubscribe("a/#")).hasToString(level == 5 ? "UNSUBACK 11" : "UNSUBACK");
        subscriber.subscribe("b", 0);
        publisher.publish("a", 1, "unwanted");
        publisher.publish("b", 1, "last");
        assertThat(subscriber.receive()).hasToString("b q0 last");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void keepsTheOrderOfABurst(int qos) throws IOException {
        MqttPeer subscriber = persistent("sub");
        subscriber.subscribe("t", 2);
        MqttPeer publisher = connect(4, "pub", CLEAN, "");

        for (int i = 1; i <= 1100; i++) {
            publisher.startPublish("t", qos, 0, i, "", "" + i);
        }
        publisher.flush();

        for (int i = 1; i <= 1100; i++) {
            assertThat(subscriber.receive()).hasToString("t q" + qos + " " + i);
        }
        for (int i = 1; qos > 0 && i <= 1100; i++) {
            assertThat(publisher.read().id()).isEqualTo(i);
        }
    }

    @Test
    void dropsAPublishWhoseUserPropertyRepeatsADuplicateId() throws IOException {
        MqttPeer subscriber = persistent("sub");
        subscriber.subscribe("t", 1);
        MqttPeer publisher = clean("pub");
        String duplicateId = "26" + MqttPeer.text("JMS_Reprise_DuplicateId") + MqttPeer.text("7");

        publisher.startPublish("t", 1, 0, 1, duplicateId, "first");
        publisher.startPublish("t", 1, 0, 2, duplicateId, "again");
        publisher.startPublish("t", 1, 0, 3, "", "last");
        publisher.flush();

        assertThat(subscriber.receive().toString()).contains("first");
        assertThat(subscriber.receive()).hasToString("t q1 last");
    }

    @Test
    void leavesAMessageThatCanOnlyBeStreamedOnItsQueue() throws IOException {
        MqttPeer subscriber = persistent("sub");
        subscriber.subscribe("t", 1);
        String queue = SessionQueues.nameOf("sub");
        VpnSpi vpn = engine.broker().vpn("default");
        assertThatThrownBy(() -> LargeMessages.publish(vpn, queue, LargeMessages.ONLY_STREAMED))
                .hasMessageContaining("maxMsgSize=30000000");
        EndpointSettings settings = engine.administration()
                .endpoint(EndpointKind.QUEUE, queue)
                .orElseThrow()
                .settings();
        engine.administration()
                .changeEndpoint(
                        EndpointKind.QUEUE,
                        queue,
                        settings.with(Map.of("maxMsgSize", LargeBody.MAX_BYTES, "maxMsgSpoolUsage", 100)),
                        -1);

        LargeMessages.publish(vpn, queue, LargeMessages.ONLY_STREAMED);
        clean("pub").publish("t", 1, "next");

        assertThat(subscriber.receive()).hasToString("t q1 next");
        eventually(() -> queueOf("sub").acknowledgedMsgs() == 1);
        assertThat(queueOf("sub").spooledMsgCount()).isOne();
    }

    @Test
    void changingTheQosLosesAndRepeatsNothing() throws IOException {
        MqttPeer subscriber = clean("sub");
        MqttPeer publisher = connect(4, "pub", CLEAN, "");
        subscriber.subscribe("t", 0);

        for (int round = 1; round <= 10; round++) {
            Set<String> missing = new HashSet<>();
            for (int id = round * 50; id < round * 50 + 50; id++) {
                publisher.startPublish("t", 1, 0, id, "", "" + id);
                missing.add("" + id);
            }
            publisher.flush();
            subscriber.subscribe("t", round % 2);
            while (!missing.isEmpty()) {
                assertThat(missing.remove(subscriber.receive().payload())).isTrue();
            }
        }
    }

    @Test
    void overlappingSubscriptionsGetOneCopyWithAllIdentifiers() throws IOException {
        MqttPeer peer = clean("a");
        peer.subscribe("a/+", 0, "0b07");
        peer.subscribe("a/#", 1, "0b08");

        peer.publish("a/b", 2, "x");
        Packet first = peer.receive();
        peer.publish("a/b", 0, "y");

        assertThat(first).hasToString("a/b q1 x");
        assertThat(first.properties()).isEqualTo("0b070b08");
        assertThat(peer.receive()).hasToString("a/b q0 y");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void noLocalSkipsTheClientsOwnMessages(int qos) throws IOException {
        MqttPeer peer = clean("a");
        peer.subscribe("t", 0x04 | qos);

        peer.publish("t", qos, "own");
        clean("b").publish("t", qos, "other");

        assertThat(peer.receive().payload()).isEqualTo("other");
    }

    @Test
    void forwardsPropertiesUnchanged() throws IOException {
        String user = "26" + text("b") + text("1") + "26" + text("JMS_x") + text("ü") + "26" + text("b") + text("2");
        List<String> all = List.of("0101", "03" + text("text/x"), "08" + text("re/ply"), "090002ff00", user);
        MqttPeer peer = clean("a");
        peer.subscribe("t", 1);

        peer.publish("t", 1, RETAIN, String.join("", all), "€");

        assertThat(peer.receive().properties()).contains(all).hasSameSizeAs(String.join("", all));
        Message stored =
                engine.vpn().live().snapshot(TopicName.of("t")).orElseThrow().message();
        assertThat(stored.properties()).isEqualTo(Map.of("b", "1"));
        assertThat(stored.bodyKind()).isEqualTo(BodyKind.TEXT);
    }

    @Test
    void leavesOutWhatMqttCannotCarry() throws IOException {
        MqttPeer peer = clean("a");
        peer.subscribe("#", 2);

        engine.vpn()
                .commit(WorkUnit.publishing(Message.to(TopicName.of("a+b")).build())
                        .publish(Message.to(TopicName.of("t"))
                                .property("nul", "\0")
                                .property("n", 5)
                                .build()))
                .orThrow();

        Packet packet = peer.receive();
        assertThat(packet).hasToString("t q2");
        assertThat(packet.properties()).isEqualTo("26" + text("n") + text("5"));
    }

    @Test
    void usesTopicAliasesInBothDirections() throws IOException {
        MqttPeer peer = connect(5, "a", CLEAN, "220001");
        peer.subscribe("+", 0);

        peer.publish("t", 0, 0, "230005", "1");
        peer.publish("", 0, 0, "230005", "2");
        peer.publish("u", 0, 0, "230005", "3");
        peer.publish("", 0, 0, "230005", "4");

        assertThat(peer.receive(4)).containsExactly("t q0 1", "q0 2", "u q0 3", "u q0 4");
    }

    @Test
    void respectsTheClientsReceiveMaximumAndPacketSize() throws IOException {
        MqttPeer peer = connect(5, "a", CLEAN, "210001 2700000020");
        peer.subscribe("t", 1);
        String property = "26" + text("k") + text("v");
        peer.publish("t", 1, 0, property, "x".repeat(18));
        peer.publish("t", 1, 0, property, "x".repeat(17));
        peer.publish("t", 1, "waits");

        Packet first = peer.read();
        peer.publish("t", 0, "passes");

        assertThat(first.rest()).hasSize(17);
        assertThat(peer.read()).hasToString("t q0 passes");
        peer.acknowledge(PUBACK, first.id());
        assertThat(peer.read()).hasToString("t q1 waits");
    }

    @Test
    void continuesWhenASlowReaderCatchesUp() throws IOException {
        MqttPeer slow = clean("slow");
        slow.subscribe("t", 0);
        MqttPeer publisher = clean("pub");

        for (int i = 0; i < 3; i++) {
            publisher.publish("t", 0, "x".repeat(5_000_000));
        }

        for (int i = 0; i < 3; i++) {
            assertThat(slow.read().rest().length).isEqualTo(5_000_000);
        }
    }

    @Test
    void aSharedSubscriptionGivesEachMessageToOneMember() throws IOException {
        MqttPeer first = clean("first");
        MqttPeer second = clean("second");
        first.publish("t", 1, RETAIN, "", "retained");
        assertThat(first.subscribe("$share/g/t", 2)).hasToString("SUBACK 01");
        second.publish("t", 0, "direct");
        assertThat(first.receive()).hasToString("t q0 direct");
        second.publish("t", 1, "open");
        assertThat(first.read()).hasToString("t q1 open");
        second.subscribe("$share/g/t", 1);

        first.close();

        Packet inherited = second.read();
        assertThat(inherited).hasToString("t q1 open");
        eventually(() -> sessions().find(VPN, "first").isEmpty());
        second.unsubscribe("$share/g/t");
        assertThat(queues()).isEmpty();
        second.acknowledge(PUBACK, inherited.id());
        second.publish("t", 1, "still connected");
        second.disconnect();
    }

    @Test
    void aBusyMemberDoesNotHoldUpItsGroup() throws IOException {
        MqttPeer busy = connect(5, "busy", CLEAN, "210001");
        busy.subscribe("$share/g/t", 1);
        busy.publish("t", 1, "1");
        // Read first, or 2 may be prefetched with 1. The other member would then take 3 before it steals 2.
        busy.read();
        busy.publish("t", 1, "2");
        busy.publish("t", 1, "3");

        MqttPeer free = clean("free");
        free.subscribe("$share/g/t", 1);

        assertThat(free.receive(2)).containsExactly("t q1 2", "t q1 3");
    }

    @Test
    void replaysTheSessionsSubscriptionsOncePerReplayId() throws IOException {
        define("'replayLogs':[{'replayLogName':'log','ingressEnabled':true,'egressEnabled':true,'maxSpoolUsage':10}]");
        MqttPeer peer = persistent("a");
        peer.publish("t", 1, RETAIN, "", "early");
        peer.subscribe("t", 0x29);
        peer.publish("t", 1, "open");
        Packet open = peer.read();

        peer.publish("$reprise/replay", 1, "replayId=one%201&replayFrom=beginning\n");

        assertThat(peer.receive()).hasToString("t q1 early");
        Packet copy = peer.receive();
        assertThat(copy).hasToString("t q1 open");
        assertThat(copy.properties()).isEmpty();
        assertThat(copy.id()).isNotEqualTo(open.id());
        peer.acknowledge(PUBACK, open.id());
        peer.publish("$reprise/replay", 1, "replayFrom=beginning&replayId=one 1");
        peer.publish("t", 1, "live");
        assertThat(peer.receive()).hasToString("t q1 live");
    }

    @Test
    void aReplayWithASelectorSendsOnlyItsMessagesToASession() throws IOException {
        define("'replayLogs':[{'replayLogName':'log','ingressEnabled':true,'egressEnabled':true,'maxSpoolUsage':10}]");
        MqttPeer peer = persistent("a");
        for (String colour : List.of("red", "blue", "green")) {
            peer.publish("t", 1, 0, "26" + text("colour") + text(colour), colour);
        }
        peer.subscribe("t", 1);

        engine.replay()
                .start(
                        MANAGEMENT,
                        EndpointKind.QUEUE,
                        SessionQueues.nameOf("a"),
                        new ReplayRequest(
                                new ReplayStart.Beginning(), new ReplayEnd.WholeLog(), 0, "colour <> 'blue'", true));
        clean("b").publish("t", 1, "live");

        assertThat(peer.receive(3)).containsExactly("t q1 red", "t q1 green", "t q1 live");
    }

    @Test
    void marksReplayedMessagesForAClientThatAsks() throws IOException {
        define("'replayLogs':[{'replayLogName':'log','ingressEnabled':true,'egressEnabled':true,'maxSpoolUsage':10}]");
        MqttPeer peer = connect(5, "a", 0, MqttPeer.PERSISTENT + "26" + text("JMS_Reprise_Replay") + text("true"));
        peer.publish("t", 1, "early");
        peer.subscribe("t", 1);

        peer.publish("$reprise/replay", 1, "replayId=1&replayFrom=beginning");

        assertThat(peer.receive().properties())
                .contains(text("JMS_Reprise_Replay") + text("1"), text("JMS_Reprise_FirstPublishTime"));
        peer.publish("t", 1, "live");
        assertThat(peer.receive().properties()).isEmpty();
    }

    @Test
    void explainsARefusedReplay() throws IOException {
        MqttPeer peer = persistent("a");
        MqttPeer clean = clean("b");

        peer.startPublish("$reprise/replay", 1, 0, 1, "", "replayFrom=beginning");
        clean.startPublish("$reprise/replay", 1, 0, 1, "", "replayFrom=beginning&replayId=x");

        assertThat(peer.read()).hasToString("PUBACK 83");
        assertThat(clean.read().properties()).isEqualTo("1f" + text("A replay requires a persistent session"));
    }

    @Test
    void aMessageThatExpiresBehindRetainedMessagesIsNotSent() throws IOException {
        MqttPeer publisher = clean("b");
        publisher.publish("news/retained", 1, RETAIN, "", "x");
        MqttPeer slow = connect(5, "a", MqttPeer.CLEAN, "21 0001"); // Receive Maximum 1
        slow.subscribe("first", 1);
        publisher.publish("first", 1, "x");
        Packet first = slow.read();
        slow.subscribe("news/+", 1);
        publisher.publish("news/brief", 1, 0, "02 00000001", "x");
        long expiredMillis = System.currentTimeMillis() + 1_000;
        publisher.publish("news/last", 1, "x");
        slow.acknowledge(MqttPeer.PUBACK, first.id());
        Packet retained = slow.read();

        eventually(() -> System.currentTimeMillis() > expiredMillis);
        slow.acknowledge(MqttPeer.PUBACK, retained.id());

        assertThat(retained.topic()).isEqualTo("news/retained");
        assertThat(slow.receive().topic()).isEqualTo("news/last");
    }

    @Test
    void aSessionThatCannotReadDoesNotFloodTheLog() throws IOException {
        startAnew(settings -> settings.withCacheBytes(1 << 20));
        MqttPeer subscriber = persistent("sub");
        subscriber.subscribe("t", 1);
        MqttPeer publisher = clean("pub");

        try (LogLines log = new LogLines(Sources.class)) {
            engine.store(VPN).failReads(true);
            // The body is too large for this cache.
            publisher.publish("t", 1, "x".repeat(400_000));

            log.assertNoFlood(2);
        }
        engine.store(VPN).failReads(false);
        assertThat(subscriber.receive().payload()).hasSize(400_000);
    }

    @Test
    void version3ClientHasAtMostTwentyUnfinishedMessagesAtQos2() throws IOException {
        MqttPeer subscriber = connect(4, "sub", 0, "");
        subscriber.subscribe("t", 2);
        subscriber.subscribe("marker", 0);
        MqttPeer publisher = clean("pub");
        for (int i = 1; i <= 30; i++) {
            publisher.publish("t", 2, "" + i);
        }
        int lastId = 0;
        for (int i = 1; i <= 20; i++) {
            lastId = subscriber.read().id();
            subscriber.acknowledge(MqttPeer.PUBREC, lastId);
            assertThat(subscriber.reply()).hasToString("PUBREL");
        }

        publisher.publish("marker", 0, "full");
        assertThat(subscriber.read()).hasToString("marker q0 full");
        subscriber.acknowledge(MqttPeer.PUBCOMP, lastId);
        assertThat(subscriber.read()).hasToString("t q2 21");
    }
}
