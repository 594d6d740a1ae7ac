package io.reprise.broker.web.recovery;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.fixture.SettableClock;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.Recoveries;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.RecoveryRequest;
import io.reprise.broker.model.replay.RecoveryRisk;
import io.reprise.broker.model.replay.RecoveryState;
import io.reprise.broker.model.replay.RestorePointRequest;
import io.reprise.broker.model.spi.access.Credentials;
import io.reprise.broker.model.spi.wire.ListenerView;
import io.reprise.broker.model.spi.wire.Protocol;
import io.reprise.broker.model.testing.MqttPeer;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.ra.adapter.WireProtocols;
import io.reprise.broker.ra.wire.WireHost;
import io.reprise.broker.ra.wire.WireServer;
import io.reprise.broker.ra.wire.WireSettings;
import io.reprise.broker.web.HttpCalls;
import io.reprise.broker.web.WebDeployment;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** With a consumer of any protocol, a redo finishes, or says what it waits for. The consumers stay connected throughout. */
class RemoteRedoTest {

    private static final Caller ADMIN = Caller.management("default");
    private static final List<String> TEXTS = List.of("a", "b", "c", "d");
    private static final RecoveryOptions PARALLEL = new RecoveryOptions(false, true, false, 0);

    private final SettableClock clock = new SettableClock();
    private final InMemoryBroker broker = InMemoryBroker.start(clock, settings -> settings);
    private final Recoveries recoveries = broker.broker().replay().recoveries(ADMIN);
    private final WireServer listeners =
            WireProtocols.start(broker.broker(), WireSettings.read(Map.of()), WireHost.plain(Thread::new));
    private final List<AutoCloseable> clients = new ArrayList<>();
    private String queue = "q";

    enum Kind {
        AMQP_AUTO,
        AMQP_DUPS_OK,
        AMQP_CLIENT,
        AMQP_TRANSACTED,
        CORE_AUTO,
        CORE_DUPS_OK,
        CORE_CLIENT,
        CORE_TRANSACTED,
        MQTT,
        HTTP
    }

    private interface Consumer {
        String receive() throws Exception;

        /** Acknowledges all that it has received. */
        void acknowledge() throws Exception;
    }

    @BeforeEach
    void start() throws IOException {
        for (Protocol protocol : List.of(Protocol.CORE, Protocol.AMQP, Protocol.MQTT)) {
            listeners.listen(new ListenerView(protocol, false, "127.0.0.1", 0));
        }
        broker.broker()
                .shared(Credentials.class, Credentials::new)
                .setCheck((user, password) -> Optional.of(ClientIdentity.inServer(user)));
        ReplayLogs.enable(broker.administration());
        broker.administration()
                .createEndpoint(
                        EndpointKind.QUEUE,
                        queue,
                        TestVpn.queue().with(Map.of("permission", "consume")),
                        TestVpn.filters("t"));
    }

    @AfterEach
    void stop() throws Exception {
        disconnect();
        listeners.close();
        broker.close();
    }

    @ParameterizedTest
    @CsvSource({
        "AMQP_AUTO,1",
        "AMQP_DUPS_OK,1",
        "AMQP_CLIENT,1",
        "AMQP_TRANSACTED,2",
        "CORE_AUTO,1",
        "CORE_CLIENT,1",
        "CORE_TRANSACTED,2",
        "MQTT,1",
        "HTTP,1",
        "CORE_CLIENT,2",
        "HTTP,2"
    })
    void aConsumerThatWorksAsBeforeFinishes(Kind kind, int batch) throws Exception {
        Consumer consumer = backUpAndProcess(kind, batch);

        long id = recover(RecoveryOptions.KEEP_SENDS);

        process(consumer, TEXTS, batch);
        await(id, RecoveryState.COMPLETE);
    }

    @ParameterizedTest
    @EnumSource(names = {"AMQP_CLIENT", "AMQP_TRANSACTED", "CORE_CLIENT", "CORE_TRANSACTED", "MQTT", "HTTP"})
    void aConsumerThatWaitsForALargerBatchIsNamedInAnOrderedAndAParallelRedo(Kind kind) throws Exception {
        Consumer consumer = backUpAndProcess(kind, 1);
        long ordered = recover(RecoveryOptions.KEEP_SENDS);

        assertThat(consumer.receive()).isEqualTo("a");

        awaitReason(ordered, queue, "has not acknowledged", "smaller batches", "in parallel");
        consumer.acknowledge();
        process(consumer, TEXTS.subList(1, 4), 1);
        await(ordered, RecoveryState.COMPLETE);

        long parallel = recover(PARALLEL);
        process(consumer, TEXTS.subList(0, 3), 3);
        assertThat(consumer.receive()).isEqualTo("d");
        awaitReason(parallel, queue, "has not acknowledged", "smaller batches");
        consumer.acknowledge();
        await(parallel, RecoveryState.COMPLETE);
    }

    @ParameterizedTest
    @EnumSource(names = {"AMQP_TRANSACTED", "CORE_TRANSACTED", "MQTT", "HTTP"})
    void thePlanAndTheResultSayThatARemoteConsumerIsNotRestarted(Kind kind) throws Exception {
        Consumer consumer = backUpAndProcess(kind, 1);
        List<RecoveryRisk> planned = recoveries
                .preview(new RecoveryRequest("p", EndpointNames.ofQueues(queue), RecoveryOptions.KEEP_SENDS))
                .risks();

        long id = recover(RecoveryOptions.KEEP_SENDS);
        process(consumer, TEXTS, 1);
        await(id, RecoveryState.COMPLETE);

        assertThat(List.of(planned, recoveries.get(id).risks()))
                .allSatisfy(risks -> assertThat(risks)
                        .filteredOn(risk -> risk.kind() == RecoveryRisk.Kind.NOT_RESTARTED)
                        .extracting(RecoveryRisk::subject)
                        .containsExactly("queue '" + queue + "'"));
    }

    @Test
    void aCoreClientThatAcknowledgesLazilyIsNamedAndCanBeReplaced() throws Exception {
        backUpAndProcess(Kind.CORE_AUTO, 1);
        disconnect();
        long id = recover(RecoveryOptions.KEEP_SENDS);

        assertThat(connect(Kind.CORE_DUPS_OK).receive()).isEqualTo("a");

        awaitReason(id, "has not acknowledged", "smaller batches");
        disconnect();
        process(connect(Kind.CORE_AUTO), TEXTS.subList(1, 4), 1);
        await(id, RecoveryState.COMPLETE);
    }

    private Consumer backUpAndProcess(Kind kind, int batch) throws Exception {
        Consumer consumer = connect(kind);
        broker.broker().replay().restorePoints(ADMIN).create(RestorePointRequest.named("p"));
        TEXTS.forEach(text -> broker.vpn()
                .commit(WorkUnit.publishing(TestVpn.message("t", text)))
                .orThrow());
        process(consumer, TEXTS, batch);
        // Some clients do not wait for the broker to store an acknowledgement.
        soon().until(() -> broker.administration()
                        .endpointStatistics(EndpointKind.QUEUE, queue)
                        .spooledMsgCount()
                == 0);
        return consumer;
    }

    private static void process(Consumer consumer, List<String> expected, int batch) throws Exception {
        for (int n = 1; n <= expected.size(); n++) {
            assertThat(consumer.receive()).isEqualTo(expected.get(n - 1));
            if (n % batch == 0) {
                consumer.acknowledge();
            }
        }
    }

    private long recover(RecoveryOptions options) {
        long id = recoveries
                .begin(new RecoveryRequest("p", EndpointNames.ofQueues(queue), options))
                .id();
        await(id, RecoveryState.STOPPED);
        return recoveries.redo(id, options).id();
    }

    private void await(long id, RecoveryState state) {
        soon().until(() -> recoveries.get(id), status -> status.state() == state);
    }

    private void awaitReason(long id, String... parts) {
        soon().untilAsserted(() -> {
            clock.advance(Duration.ofSeconds(1));
            assertThat(recoveries.get(id).reason()).contains(parts);
        });
    }

    private void disconnect() throws Exception {
        while (!clients.isEmpty()) {
            clients.remove(0).close();
        }
    }

    private Consumer connect(Kind kind) throws Exception {
        return switch (kind) {
            case AMQP_AUTO, CORE_AUTO -> jms(kind, Session.AUTO_ACKNOWLEDGE);
            case AMQP_DUPS_OK, CORE_DUPS_OK -> jms(kind, Session.DUPS_OK_ACKNOWLEDGE);
            case AMQP_CLIENT, CORE_CLIENT -> jms(kind, Session.CLIENT_ACKNOWLEDGE);
            case AMQP_TRANSACTED, CORE_TRANSACTED -> jms(kind, Session.SESSION_TRANSACTED);
            case MQTT -> mqtt();
            case HTTP -> http();
        };
    }

    private Consumer jms(Kind kind, int mode) throws JMSException {
        ConnectionFactory factory = kind.name().startsWith("AMQP")
                ? new JmsConnectionFactory(
                        "amqp://127.0.0.1:" + listeners.port(Protocol.AMQP) + "?transport.useEpoll=false")
                : new ActiveMQConnectionFactory(
                        "tcp://127.0.0.1:" + listeners.port(Protocol.CORE) + "?useEpoll=false&useKQueue=false");
        Connection connection = factory.createConnection("client", "secret");
        clients.add(connection);
        connection.start();
        Session session = connection.createSession(mode);
        MessageConsumer consumer = session.createConsumer(session.createQueue(queue));
        return new Consumer() {
            private Message last;

            @Override
            public String receive() throws JMSException {
                last = consumer.receive(TestVpn.SOON.toMillis());
                assertThat(last)
                        .as("the next message, in %s", recoveries.list())
                        .isNotNull();
                return last.getBody(String.class);
            }

            @Override
            public void acknowledge() throws JMSException {
                if (session.getTransacted()) {
                    session.commit();
                } else if (mode == Session.CLIENT_ACKNOWLEDGE) {
                    last.acknowledge();
                }
            }
        };
    }

    private Consumer mqtt() throws IOException {
        MqttPeer peer = new MqttPeer(listeners.port(Protocol.MQTT), 5);
        clients.add(peer);
        peer.connect("device", "client", "secret", 0, MqttPeer.PERSISTENT, "");
        peer.subscribe("t", 1);
        queue = EndpointName.ofMqttSession("device").text();
        List<Integer> open = new ArrayList<>();
        return new Consumer() {
            @Override
            public String receive() throws IOException {
                MqttPeer.Packet packet = peer.read();
                open.add(packet.id());
                return packet.payload();
            }

            @Override
            public void acknowledge() throws IOException {
                while (!open.isEmpty()) {
                    peer.acknowledge(MqttPeer.PUBACK, open.remove(0));
                }
                peer.flush();
            }
        };
    }

    private Consumer http() throws Exception {
        WebDeployment web = WebDeployment.serving(broker.broker(), clock);
        clients.add(web);
        HttpCalls calls = new HttpCalls(web.root().resolve("rest/v1/default/"), "client");
        String path = "QUEUE/q/consumers/"
                + calls.json("POST", "QUEUE/q/consumers", "{'prefetch':10,'idleTimeout':'PT1H'}")
                        .json()
                        .getString("consumerId");
        List<String> open = new ArrayList<>();
        return new Consumer() {
            @Override
            public String receive() {
                JsonObject message = soon().until(
                                () -> calls.json("POST", path + "/messages", "{'max':1,'wait':'PT0S'}")
                                        .json()
                                        .getJsonArray("messages"),
                                messages -> !messages.isEmpty())
                        .getJsonObject(0);
                open.add(message.getString("token"));
                return message.getString("body");
            }

            @Override
            public void acknowledge() {
                calls.json("POST", path + "/settlements", "{'accept':['" + String.join("','", open) + "']}");
                open.clear();
            }
        };
    }
}
