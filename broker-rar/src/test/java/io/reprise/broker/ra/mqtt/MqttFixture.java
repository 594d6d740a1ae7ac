package io.reprise.broker.ra.mqtt;

import static io.reprise.broker.model.testing.MqttPeer.CLEAN;
import static io.reprise.broker.model.testing.MqttPeer.PERSISTENT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.TestSettings;
import io.reprise.broker.engine.fixture.TestTime;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.definition.DefinitionsReader;
import io.reprise.broker.model.definition.ImportOptions;
import io.reprise.broker.model.definition.OnConflict;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.management.EndpointStatistics;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.access.Credentials;
import io.reprise.broker.model.spi.mqtt.MqttSessions;
import io.reprise.broker.model.spi.wire.Protocol;
import io.reprise.broker.model.testing.MqttPeer;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.ra.adapter.WireProtocols;
import io.reprise.broker.ra.wire.WireHost;
import io.reprise.broker.ra.wire.WireServer;
import io.reprise.broker.ra.wire.WireSettings;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;

/** The engine in memory behind an MQTT listener. Every user's password is {@code secret}. */
abstract class MqttFixture {
    static final String VPN = Broker.DEFAULT_VPN;

    private final List<MqttPeer> peers = new ArrayList<>();
    /** Moves the engine's clock ahead. */
    final AtomicLong skippedMillis = new AtomicLong();

    InMemoryBroker engine = InMemoryBroker.start(
            (TestTime) () -> Instant.now().plusMillis(skippedMillis.get()), UnaryOperator.identity());
    private WireServer server = listen(engine.broker());

    private static WireServer listen(BrokerSpi broker) {
        broker.shared(Credentials.class, Credentials::new)
                .setCheck((user, password) ->
                        Optional.of(ClientIdentity.inServer(user)).filter(known -> password.equals("secret")));
        Map<String, String> settings = Map.of(
                "reprise.wire.amqp.enabled",
                "true",
                "reprise.wire.amqp.port",
                "0",
                "reprise.wire.mqtt.enabled",
                "true",
                "reprise.wire.mqtt.port",
                "0",
                "reprise.wire.mqtt.maxKeepAlive",
                "600",
                "reprise.wire.maxLinks",
                "4",
                "reprise.wire.maxEndpointsPerUser",
                "4",
                "reprise.wire.mqtt.sessionQueueSize",
                "1");
        return WireProtocols.start(broker, WireSettings.read(settings), WireHost.plain(Thread::new));
    }

    @AfterEach
    void stop() throws IOException {
        for (MqttPeer peer : peers) {
            peer.close();
        }
        server.close();
        engine.close();
    }

    /** Stops the engine before the listener, so that no session can store anything more, and starts both again. */
    void restart() {
        engine.close();
        server.close();
        engine = engine.restarted();
        server = listen(engine.broker());
    }

    /** Replaces the engine by an empty one with other settings. */
    void startAnew(UnaryOperator<TestSettings> settings) {
        engine.close();
        server.close();
        engine = InMemoryBroker.start(InstantSource.system(), settings);
        server = listen(engine.broker());
    }

    int port(Protocol protocol) {
        return server.port(protocol);
    }

    MqttPeer open(int level) throws IOException {
        MqttPeer peer = new MqttPeer(port(Protocol.MQTT), level);
        peers.add(peer);
        return peer;
    }

    MqttPeer connect(int level, String clientId, int flags, String properties) throws IOException {
        MqttPeer peer = open(level);
        assertThat(peer.connect(clientId, "ann", "secret", flags, properties, "")
                        .toString())
                .matches("CONNACK 0.00");
        return peer;
    }

    MqttPeer clean(String clientId) throws IOException {
        return connect(5, clientId, CLEAN, "");
    }

    MqttPeer persistent(String clientId) throws IOException {
        return connect(5, clientId, 0, PERSISTENT);
    }

    MqttSessions sessions() {
        return MqttSessions.of(engine.broker());
    }

    List<String> queues() {
        return engine.administration().endpoints(EndpointKind.QUEUE, "", 100).stream()
                .map(EndpointView::name)
                .filter(EndpointName::isMqtt)
                .toList();
    }

    EndpointStatistics queueOf(String clientId) {
        return engine.administration().endpointStatistics(EndpointKind.QUEUE, SessionQueues.nameOf(clientId));
    }

    /** Imports members of the default VPN's definition. Single quotes in the JSON stand for double quotes. */
    void define(String members) {
        String document =
                ("{'definitionsVersion':1,'msgVpns':[{'msgVpnName':'default'," + members + "}]}").replace('\'', '"');
        assertThat(engine.broker()
                        .definitions()
                        .importDocument(
                                DefinitionsReader.read(document.getBytes(UTF_8), "test"),
                                ImportOptions.of(OnConflict.REPLACE))
                        .problems())
                .isEmpty();
    }

    static void eventually(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(5)).until(condition);
    }
}
