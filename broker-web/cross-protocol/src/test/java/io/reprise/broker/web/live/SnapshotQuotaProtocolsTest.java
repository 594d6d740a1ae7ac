package io.reprise.broker.web.live;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.SettableClock;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.live.LiveMessage;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.access.Credentials;
import io.reprise.broker.model.spi.wire.ListenerView;
import io.reprise.broker.model.spi.wire.Protocol;
import io.reprise.broker.model.testing.MqttPeer;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.ra.adapter.WireProtocols;
import io.reprise.broker.ra.jms.ConnectionSettings;
import io.reprise.broker.ra.jms.RepriseConnectionFactory;
import io.reprise.broker.ra.wire.WireHost;
import io.reprise.broker.ra.wire.WireServer;
import io.reprise.broker.ra.wire.WireSettings;
import io.reprise.broker.web.HttpCalls;
import io.reprise.broker.web.TestResponse;
import io.reprise.broker.web.WebDeployment;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSProducer;
import jakarta.jms.JMSRuntimeException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each protocol tells its sender that the quota for snapshots is full, and then still replaces a snapshot on the same connection. */
class SnapshotQuotaProtocolsTest {
    private static final String QUOTA = "maxSnapshotUsage=1000000 B";

    private final InMemoryBroker broker = InMemoryBroker.start();
    private final WireServer listeners =
            WireProtocols.start(broker.broker(), WireSettings.read(Map.of()), WireHost.plain(Thread::new));

    @BeforeEach
    void fillTheQuota() throws IOException {
        for (Protocol protocol : List.of(Protocol.CORE, Protocol.AMQP, Protocol.MQTT)) {
            listeners.listen(new ListenerView(protocol, false, "127.0.0.1", 0));
        }
        broker.broker()
                .shared(Credentials.class, Credentials::new)
                .setCheck((user, password) -> Optional.of(ClientIdentity.inServer(user)));
        broker.administration()
                .changeVpn(broker.administration().vpn().settings().with(Map.of("maxSnapshotUsage", 1)), -1);
        broker.vpn()
                .commit(WorkUnit.publishing(Message.to(TopicName.of("old"))
                        .retained(true)
                        .bytes(new byte[999_997])
                        .build()))
                .orThrow();
    }

    @AfterEach
    void stop() {
        listeners.close();
        broker.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"in-process", "amqp", "core"})
    void jakartaMessagingThrows(String client) {
        try (JMSContext context = factory(client).createContext("client", "secret")) {
            JMSProducer producer = context.createProducer().setProperty("JMS_Reprise_Retained", true);

            assertThatThrownBy(() -> producer.send(context.createTopic("new"), "x"))
                    .isInstanceOf(JMSRuntimeException.class)
                    .hasMessageContaining(QUOTA);
            producer.send(context.createTopic("old"), "x");
        }
        assertOnlyTheReplacementIsStored();
    }

    @Test
    void mqtt5AnswersQuotaExceeded() throws IOException {
        try (MqttPeer peer = mqtt(5)) {
            for (int qos = 1; qos <= 2; qos++) {
                peer.startPublish("new", qos, MqttPeer.RETAIN, qos, "", "x");

                MqttPeer.Packet answer = peer.read();
                assertThat(answer).hasToString(qos == 1 ? "PUBACK 97" : "PUBREC 97");
                assertThat(answer.properties()).contains(MqttPeer.text(QUOTA).substring(4));
            }
            peer.publish("old", 1, MqttPeer.RETAIN, "", "x");
        }
        assertOnlyTheReplacementIsStored();
    }

    @Test
    void mqtt3CanOnlyCloseTheConnection() throws IOException {
        try (MqttPeer peer = mqtt(4)) {
            peer.startPublish("new", 1, MqttPeer.RETAIN, 1, "", "x");

            assertThat(peer.read()).hasToString("CLOSED");
        }
        assertThat(snapshot("new")).isEmpty();
    }

    @Test
    void mqttAtQos0IsDeliveredAndCountedAsNotRetained() throws IOException {
        try (MqttPeer peer = mqtt(5)) {
            peer.subscribe("new", 0);
            peer.publish("new", 0, MqttPeer.RETAIN, "", "x");

            assertThat(peer.read()).hasToString("new q0 x");
        }
        soon().until(() -> broker.vpn().live().statistics().notRetainedMsgs() == 1);
        assertThat(snapshot("new")).isEmpty();
    }

    @Test
    void httpAnswers503() throws Exception {
        try (WebDeployment web = WebDeployment.serving(broker.broker(), new SettableClock())) {
            HttpCalls calls = new HttpCalls(web.root().resolve("rest/"), "client");

            TestResponse refused = calls.post("produce?subject=new", "x");

            assertThat(refused.status()).isEqualTo(503);
            assertThat(refused.text()).contains(QUOTA);
            assertThat(calls.post("produce?subject=old", "x").status()).isEqualTo(200);
        }
        assertOnlyTheReplacementIsStored();
    }

    @Test
    void aWebSocketAnswersFailed() throws Exception {
        try (WebDeployment web = WebDeployment.serving(broker.broker(), new SettableClock());
                SocketClient socket = SocketClient.open(new HttpCalls(web.root(), "client"), "")) {
            socket.send("{'type':'publish','id':1,'subject':'new','content':'x','retained':true}");
            assertThat(socket.nextText()).contains("FAILED", QUOTA);

            socket.send("{'type':'publish','id':2,'subject':'old','content':'x','retained':true}");
            assertThat(socket.nextText()).contains("OK");
        }
        assertOnlyTheReplacementIsStored();
    }

    private void assertOnlyTheReplacementIsStored() {
        assertThat(snapshot("new")).isEmpty();
        assertThat(snapshot("old").orElseThrow().message().bodyLength()).isOne();
    }

    private Optional<LiveMessage> snapshot(String subject) {
        return broker.vpn().live().snapshot(TopicName.of(subject));
    }

    private ConnectionFactory factory(String client) {
        return switch (client) {
            case "amqp" ->
                new JmsConnectionFactory(
                        "amqp://127.0.0.1:" + listeners.port(Protocol.AMQP) + "?transport.useEpoll=false");
            case "core" ->
                new ActiveMQConnectionFactory(
                        "tcp://127.0.0.1:" + listeners.port(Protocol.CORE) + "?useEpoll=false&useKQueue=false");
            default ->
                new RepriseConnectionFactory(
                        broker::broker, "default", ConnectionSettings.DEFAULTS, task -> new Thread(task).start());
        };
    }

    private MqttPeer mqtt(int level) throws IOException {
        MqttPeer peer = new MqttPeer(listeners.port(Protocol.MQTT), level);
        peer.connect("device", "client", "secret", MqttPeer.CLEAN, "", "");
        return peer;
    }
}
