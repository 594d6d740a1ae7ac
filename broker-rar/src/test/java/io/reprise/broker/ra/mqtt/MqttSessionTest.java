package io.reprise.broker.ra.mqtt;

import static io.reprise.broker.model.testing.MqttPeer.CLEAN;
import static io.reprise.broker.model.testing.MqttPeer.DUP;
import static io.reprise.broker.model.testing.MqttPeer.PERSISTENT;
import static io.reprise.broker.model.testing.MqttPeer.PUBREC;
import static io.reprise.broker.model.testing.MqttPeer.PUBREL;
import static io.reprise.broker.model.testing.MqttPeer.RETAIN;
import static io.reprise.broker.model.testing.MqttPeer.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.build.BuildInfo;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.testing.MqttPeer;
import io.reprise.broker.model.testing.MqttPeer.Packet;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Caller;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MqttSessionTest extends MqttFixture {
    private static final int WILL_AT_QOS_1 = 0x0C;
    private static final int WILL_RETAINED = 0x20;

    private MqttPeer withWill(String clientId, String properties, String willProperties) throws IOException {
        MqttPeer peer = open(5);
        peer.connect(
                clientId,
                "ann",
                "secret",
                WILL_AT_QOS_1,
                properties,
                peer.properties(willProperties) + text("will") + text(clientId));
        return peer;
    }

    private MqttPeer watchingWills() throws IOException {
        MqttPeer watcher = persistent("watcher");
        watcher.subscribe("will", 1);
        return watcher;
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 5})
    void resendsWithTheOriginalPacketIds(int level) throws IOException {
        MqttPeer peer = connect(level, "a", 0, PERSISTENT);
        peer.subscribe("t", 2);
        peer.publish("t", 2, "received");
        peer.publish("t", 1, "one");
        peer.publish("t", 2, "two");
        List<Integer> ids =
                List.of(peer.read().id(), peer.read().id(), peer.read().id());
        peer.acknowledge(PUBREC, ids.get(0));
        peer.read();
        peer.disconnect();

        for (int round = 0; round < 2; round++) {
            peer = open(level);
            assertThat(peer.connect("a", "ann", "secret", 0, PERSISTENT, "")).hasToString("CONNACK 0100");
            List<Packet> again = List.of(peer.read(), peer.read(), peer.read());
            assertThat(again).map(Packet::toString).containsExactly("PUBREL", "t q1 dup one", "t q2 dup two");
            assertThat(again).map(Packet::id).isEqualTo(ids);
            restart();
        }
        assertThat(open(level).connect("a", "ann", "secret", CLEAN, "", "")).hasToString("CONNACK 0000");
        assertThat(queues()).isEmpty();
    }

    @Test
    void storesARetransmittedQos2MessageOnce() throws IOException {
        MqttPeer peer = persistent("a");
        persistent("sub").subscribe("t", 2);
        peer.startPublish("t", 2, 0, 1, "", "x");
        peer.startPublish("t", 2, DUP, 1, "", "x");
        assertThat(peer.receive(2)).containsOnly("PUBREC");
        restart();

        peer = persistent("a");
        peer.publish("t", 2, DUP, "", "x");
        peer.publish("t", 2, "same id");

        MqttPeer subscriber = persistent("sub");
        assertThat(List.of(subscriber.receive(), subscriber.receive()))
                .map(Packet::payload)
                .containsExactly("x", "same id");
        peer.acknowledge(PUBREL, 1);
        assertThat(peer.read()).hasToString("PUBCOMP 92");
    }

    @Test
    void eachQos2ReplyWaitsForItsCommit() throws IOException {
        MqttPeer peer = persistent("a");
        peer.subscribe("t", 2);

        peer.startPublish("t", 2, 0, 1, "", "x");
        assertWaitsForTheDatabase(peer, "PUBREC");
        int id = peer.read().id();
        assertThat(engine.administration().sessionRecords().of("a")).containsKeys("in/1", "out/" + id);
        peer.acknowledge(PUBREL, 1);
        assertWaitsForTheDatabase(peer, "PUBCOMP");
        peer.acknowledge(PUBREC, id);
        assertWaitsForTheDatabase(peer, "PUBREL");
    }

    /** Sends the peer's buffered packet while nothing can be stored; a later ping must overtake the reply. */
    private void assertWaitsForTheDatabase(MqttPeer peer, String reply) throws IOException {
        engine.store(VPN).beginOutage();
        peer.send(0xC0, "");
        Packet first = peer.reply();
        engine.store(VPN).endOutage();
        assertThat(first).hasToString("PINGRESP");
        assertThat(peer.reply()).hasToString(reply);
    }

    @Test
    void qos0FlowsWhileManySessionsWaitForTheDatabase() throws IOException {
        MqttPeer live = clean("live");
        live.subscribe("t", 0);
        List<MqttPeer> waiting = new ArrayList<>();
        for (int i = 0; i < 24; i++) {
            waiting.add(clean("waiting" + i));
        }
        engine.store(VPN).beginOutage();

        for (MqttPeer peer : waiting) {
            peer.send(0x82, "0001 00" + text("u") + "00");
        }
        for (int i = 0; i < 3; i++) {
            live.publish("t", 0, "x");
        }

        assertThat(live.receive(3)).containsOnly("t q0 x");
        engine.store(VPN).endOutage();
        for (MqttPeer peer : waiting) {
            assertThat(peer.read()).hasToString("SUBACK 00");
        }
    }

    @Test
    void aSessionResumesAfterItsVpnWasReopened() throws IOException {
        MqttPeer peer = persistent("a");
        peer.subscribe("t", 1);
        peer.publish("t", 1, "x");
        int id = peer.read().id();

        engine.reopen(VPN);

        assertThat(peer.read().type()).isEqualTo("DISCONNECT");
        assertThat(persistent("a").read())
                .hasToString("t q1 dup x")
                .extracting(Packet::id)
                .isEqualTo(id);
    }

    @Test
    void releasesThePacketIdOfAPurgedMessage() throws IOException {
        MqttPeer peer = persistent("a");
        peer.subscribe("t", 2);
        peer.publish("t", 2, "x");
        int id = peer.read().id();
        peer.close();

        eventually(() -> engine.administration().purge(EndpointKind.QUEUE, SessionQueues.nameOf("a")) == 1);

        assertThat(persistent("a").read())
                .hasToString("PUBREL")
                .extracting(Packet::id)
                .isEqualTo(id);
    }

    @Test
    void onlyTheSessionsOwnUserCanTakeItOver() throws IOException {
        MqttPeer first = clean("a");

        assertThat(open(5).connect("a", "bob", "secret", CLEAN, "", "")).hasToString("CONNACK 0087");
        first.publish("t", 1, "undisturbed");
        persistent("a").disconnect();

        assertThat(first.read()).hasToString("DISCONNECT 8e");
        assertThat(open(4).connect("a", "bob", "secret", CLEAN, "", "")).hasToString("CONNACK 0005");
    }

    @Test
    void reportsTheAssignedIdAndTheLimitedIntervals() throws IOException {
        Packet accepted = open(5).connect("", "ann", "secret", 0, "11 ffffffff", "");

        assertThat(accepted.properties())
                .contains(
                        "1100093a80",
                        "130258",
                        "12" + text(sessions().clientIds(VPN).get(0)));
    }

    @Test
    void reportsTheVersionIfTheClientsPacketLimitAllows() throws IOException {
        Packet unlimited = open(5).connect("a", "ann", "secret", CLEAN, "", "");
        Packet limited = open(5).connect("b", "ann", "secret", CLEAN, "27 00000020", "");

        assertThat(unlimited.properties())
                .contains("26" + text("version") + text(BuildInfo.current().version()));
        assertThat(limited).hasToString("CONNACK 0000");
        assertThat(limited.properties()).doesNotContain(text("version"));
    }

    @Test
    void publishesAWillUnlessTheDisconnectIsNormal() throws IOException {
        MqttPeer watcher = watchingWills();
        withWill("normal", "", "").disconnect();
        eventually(() -> sessions().find(VPN, "normal").isEmpty());

        withWill("lost", "", "18 00000e10").close();
        withWill("asked", "", "").send(0xE0, "04");
        withWill("invalid", PERSISTENT, "").send(0x00, "");
        withWill("taken", PERSISTENT, "");
        persistent("taken");

        assertThat(watcher.receive(4))
                .containsExactlyInAnyOrder("will q1 lost", "will q1 asked", "will q1 invalid", "will q1 taken");
    }

    @Test
    void aRetainedWillBeyondTheQuotaForSnapshotsIsDeliveredAndRemovesTheOldValue() throws IOException {
        MqttPeer device = open(5);
        device.connect(
                "device",
                "ann",
                "secret",
                WILL_AT_QOS_1 | WILL_RETAINED,
                "",
                device.properties("") + text("will") + text("offline"));
        MqttPeer watcher = watchingWills();
        device.publish("will", 1, RETAIN, "", "online");
        device.publish("filler", 1, RETAIN, "", "x".repeat(1_000_000));
        assertThat(watcher.receive().payload()).isEqualTo("online");
        define("'maxSnapshotUsage':1");

        device.close();

        assertThat(watcher.receive().payload()).isEqualTo("offline");
        assertThat(engine.vpn().live().snapshot(TopicName.of("will"))).isEmpty();
    }

    @Test
    void aDelayedWillIsDueAtItsDelayOrAtTheSessionsEnd() throws IOException {
        MqttPeer watcher = watchingWills();
        withWill("returns", PERSISTENT, "18 00000e00").close();
        persistent("returns").send(0xE0, "00 05 1100000000");
        eventually(() -> sessions().find(VPN, "returns").isEmpty());

        withWill("delayed", PERSISTENT, "18 00000001").close();
        withWill("expires", "11 00000001", "18 00000e10").close();

        assertThat(watcher.receive(2)).containsExactlyInAnyOrder("will q1 delayed", "will q1 expires");
        eventually(() -> sessions().find(VPN, "expires").isEmpty());
        assertThat(queues())
                .containsExactlyInAnyOrder(SessionQueues.nameOf("watcher"), SessionQueues.nameOf("delayed"));
    }

    @Test
    void aRestartPublishesWillsAndRemovesCleanSessions() throws IOException {
        watchingWills();
        MqttPeer peer = withWill("clean", "", "");
        peer.subscribe("t", 1);
        peer.subscribe("$share/g/t", 1);

        restart();

        assertThat(persistent("watcher").receive().payload()).isEqualTo("clean");
        eventually(() -> sessions().find(VPN, "clean").isEmpty());
        assertThat(queues()).containsExactly(SessionQueues.nameOf("watcher"));
    }

    @Test
    void anAdministratorDeletesAConnectedSession() throws IOException {
        MqttPeer peer = persistent("a");

        assertThat(sessions().delete(VPN, "a")).isTrue();

        assertThat(peer.read()).hasToString("DISCONNECT 98");
        assertThat(queues()).isEmpty();
        assertThat(sessions().delete(VPN, "a")).isFalse();
    }

    @Test
    void aQueueThatIsNearlyFullRaisesAnAlarm() throws IOException {
        MqttPeer offline = persistent("a");
        offline.subscribe("t", 1);
        offline.disconnect();
        MqttPeer publisher = clean("pub");

        publisher.publish("t", 0, "not queued");
        publisher.publish("t", 1, "x".repeat(950_000));

        assertThat(queueOf("a").spooledMsgCount()).isEqualTo(1);
        eventually(() -> engine.ownerAlarms()
                .isActive(AlarmCode.ENDPOINT_FILLING, VPN, "queue '" + SessionQueues.nameOf("a") + "'"));
    }

    @Test
    void limitsTheQueuesOfAUser() throws IOException {
        for (int i = 0; i < 4; i++) {
            persistent("a" + i);
        }

        assertThat(open(5).connect("more", "ann", "secret", 0, PERSISTENT, "")).hasToString("CONNACK 0097");
        assertThat(clean("more").subscribe("t", 1)).hasToString("SUBACK 97");
        assertThat(persistent("a0").subscribe("t", 1)).hasToString("SUBACK 01");
    }

    @Test
    void appliesAccessRulesAlsoToExistingSessions() throws IOException {
        MqttPeer before = persistent("a");
        before.subscribe("secret", 1);
        MqttPeer member = open(5);
        member.connect("member", "bob", "secret", CLEAN, "", "");
        member.subscribe("$share/g/secret", 1);

        define("'aclProfiles':[{'aclProfileName':'p','clientConnectDefaultAction':'allow',"
                + "'publishTopicExceptions':[{'publishTopicException':'ok/>'}],"
                + "'subscribeTopicExceptions':[{'subscribeTopicException':'ok/>'}]}],"
                + "'clientUsernames':[{'clientUsername':'ann','enabled':true,'aclProfileName':'p'}]");

        assertThat(before.read()).hasToString("DISCONNECT 87");
        member.publish("secret", 1, "x");
        MqttPeer peer = persistent("a");
        assertThat(peer.subscribe("#", 0)).hasToString("SUBACK 87");
        assertThat(peer.subscribe("$share/g/secret", 1)).hasToString("SUBACK 87");
        assertThat(peer.subscribe("ok/#", 1)).hasToString("SUBACK 01");
        member.publish("ok", 1, "parent");
        peer.publish("ok/1", 1, "x");
        assertThat(peer.receive()).hasToString("ok/1 q1 x");
        peer.startPublish("secret", 2, 0, 1, "", "x");
        assertThat(peer.read()).hasToString("PUBREC 87");
        MqttPeer old = connect(4, "old", CLEAN, "");
        old.startPublish("secret", 1, 0, 1, "", "x");
        assertThat(old.read()).hasToString("CLOSED");
        assertThat(open(4).connect("w", "ann", "secret", WILL_AT_QOS_1, "", text("secret") + text("x")))
                .hasToString("CONNACK 0005");
        BindRequest byName =
                new BindRequest(EndpointKind.QUEUE, SessionQueues.nameOf(MqttFilter.parse("$share/g/secret")), "jms");
        assertThatThrownBy(() -> engine.broker()
                        .redelivery()
                        .bindFlow(Caller.client(VPN, ClientIdentity.inServer("ann")), byName))
                .hasMessageContaining("subscribing");
    }
}
