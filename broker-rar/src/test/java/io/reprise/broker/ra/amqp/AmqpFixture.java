package io.reprise.broker.ra.amqp;

import static io.reprise.broker.model.testing.Waits.SOON_MILLIS;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.EndpointStatistics;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.access.Credentials;
import io.reprise.broker.model.spi.wire.CloseReason;
import io.reprise.broker.model.spi.wire.Protocol;
import io.reprise.broker.model.spi.wire.WireRegistry;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.ra.adapter.WireProtocols;
import io.reprise.broker.ra.jms.ConnectionSettings;
import io.reprise.broker.ra.jms.RepriseConnectionFactory;
import io.reprise.broker.ra.wire.WireHost;
import io.reprise.broker.ra.wire.WireServer;
import io.reprise.broker.ra.wire.WireSettings;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.apache.qpid.jms.JmsQueue;
import org.apache.qpid.protonj2.types.transport.Open;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;

/** An in-memory broker with an AMQP listener and the queue {@code orders}. Every user's password is {@code secret}. */
abstract class AmqpFixture {
    static final int WAIT_MILLIS = SOON_MILLIS;
    static final String DEAD = "#DEAD_MSG_QUEUE";

    final InMemoryBroker broker = InMemoryBroker.start();
    final WireRegistry registry = broker.broker().shared(WireRegistry.class, WireRegistry::new);
    final AtomicBoolean suspended = new AtomicBoolean();
    final AtomicInteger realmFailures = new AtomicInteger();
    final JmsQueue orders = createQueue("orders", Map.of());
    private final Map<String, Object> settings =
            new HashMap<>(Map.of("reprise.wire.amqp.enabled", true, "reprise.wire.amqp.port", 0));
    private final List<AutoCloseable> clients = new ArrayList<>();
    private @Nullable WireServer server;
    int portOffset;

    @AfterEach
    void stop() throws Exception {
        try {
            for (AutoCloseable client : clients) {
                client.close();
            }
        } finally {
            if (server != null) {
                server.close();
            }
            broker.close();
        }
    }

    /** Sets a listener property; call it before the first connection. */
    void set(String name, Object value) {
        settings.put("reprise.wire." + name, value);
    }

    WireServer server() {
        if (server == null) {
            broker.broker().shared(Credentials.class, Credentials::new).setCheck((user, password) -> {
                if (password.equals("secret")) {
                    return Optional.of(ClientIdentity.inServer(user));
                }
                realmFailures.incrementAndGet();
                return Optional.empty();
            });
            WireHost host = new WireHost(
                    Thread::new,
                    portOffset,
                    WireHost.plain(Thread::new).sslContexts(),
                    suspended::get,
                    InstantSource.system());
            server = WireProtocols.start(broker.broker(), WireSettings.read(settings), host);
        }
        return server;
    }

    final JmsQueue createQueue(String name, Map<String, Object> attributes) {
        EndpointSettings open =
                EndpointSettings.clientCreated(EndpointKind.QUEUE).with(Map.of("permission", "consume"));
        broker.administration().createEndpoint(EndpointKind.QUEUE, name, open.with(attributes), List.of());
        return new JmsQueue(name);
    }

    JmsConnectionFactory factory(String options) {
        return new JmsConnectionFactory(
                "alice", "secret", "amqp://127.0.0.1:" + server().port(Protocol.AMQP) + options);
    }

    JMSContext context() {
        return context("", JMSContext.AUTO_ACKNOWLEDGE);
    }

    JMSContext context(String options, int mode) {
        return closedLater(factory(options).createContext(mode));
    }

    /** A client inside the broker's JVM. */
    JMSContext local() {
        return closedLater(new RepriseConnectionFactory(
                        broker::broker, "default", ConnectionSettings.DEFAULTS, ForkJoinPool.commonPool())
                .createContext());
    }

    RawPeer socket() throws IOException {
        return closedLater(new RawPeer(server().port(Protocol.AMQP)));
    }

    /** A peer with an open session. */
    RawPeer peer() throws IOException {
        return socket().open(new Open()).begin(Integer.MAX_VALUE);
    }

    <T extends AutoCloseable> T closedLater(T client) {
        clients.add(client);
        return client;
    }

    void put(String... texts) {
        for (String text : texts) {
            broker.vpn()
                    .commit(WorkUnit.publishing(
                            io.reprise.broker.model.message.Message.to(TopicName.queueTopic("orders"))
                                    .text(text)
                                    .build()))
                    .orThrow();
        }
    }

    static String text(JMSConsumer consumer) {
        return consumer.receiveBody(String.class, WAIT_MILLIS);
    }

    EndpointStatistics statistics(String queue) {
        return broker.administration().endpointStatistics(EndpointKind.QUEUE, queue);
    }

    void awaitDepth(String queue, long messages) {
        until(() -> statistics(queue).spooledMsgCount() == messages);
    }

    void awaitClosed(CloseReason reason) {
        until(() -> registry.closedCount(Protocol.AMQP, reason) > 0);
    }

    static void until(Callable<Boolean> condition) {
        await().atMost(Duration.ofMillis(WAIT_MILLIS))
                .pollInterval(Duration.ofMillis(2))
                .until(condition);
    }
}
