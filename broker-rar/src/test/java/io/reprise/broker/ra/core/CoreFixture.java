package io.reprise.broker.ra.core;

import static io.reprise.broker.model.testing.Waits.SOON_MILLIS;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.TestSettings;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.EndpointStatistics;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.access.AccountCheck.Account;
import io.reprise.broker.model.spi.access.Credentials;
import io.reprise.broker.model.spi.wire.CloseReason;
import io.reprise.broker.model.spi.wire.Protocol;
import io.reprise.broker.model.spi.wire.WireRegistry;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.ra.artemis.SecuritySettings;
import io.reprise.broker.ra.jms.ConnectionSettings;
import io.reprise.broker.ra.jms.RepriseConnectionFactory;
import io.reprise.broker.ra.wire.WireHost;
import io.reprise.broker.ra.wire.WireServer;
import io.reprise.broker.ra.wire.WireSettings;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.activemq.artemis.api.core.client.ClientSession;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.activemq.artemis.jms.client.ActiveMQJMSContext;
import org.apache.activemq.artemis.jms.client.ActiveMQQueue;
import org.apache.activemq.artemis.jms.client.ActiveMQSession;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;

/**
 * An in-memory broker with a core listener and the queue {@code orders}, and Artemis's client as WildFly configures it. Every password is
 * {@code secret}. The user {@code guest} has only the role of that name; all others are clients.
 */
abstract class CoreFixture {
    static final int WAIT_MILLIS = SOON_MILLIS;
    static final String RECONNECT = "&reconnectAttempts=-1&retryInterval=20";
    static final String DEAD = "#DEAD_MSG_QUEUE";

    final InMemoryBroker broker = InMemoryBroker.start(InstantSource.system(), this::engineSettings);
    final WireRegistry registry = broker.broker().shared(WireRegistry.class, WireRegistry::new);
    final AtomicBoolean suspended = new AtomicBoolean();
    final Queue orders = createQueue("orders", Map.of());
    volatile SecuritySettings securitySettings = new SecuritySettings(Map.of());

    private final Map<String, Object> settings =
            new HashMap<>(Map.of("reprise.wire.core.enabled", true, "reprise.wire.core.port", 0));
    private final ArrayDeque<AutoCloseable> clients = new ArrayDeque<>();
    private @Nullable WireServer server;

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

    /** Runs before the subclass is initialized. */
    TestSettings engineSettings(TestSettings defaults) {
        return defaults.withFailurePauses();
    }

    /** Sets a listener property; call it before the first connection. */
    void set(String name, Object value) {
        settings.put("reprise.wire." + name, value);
    }

    int port() {
        if (server == null) {
            broker.broker()
                    .shared(Credentials.class, Credentials::new)
                    .setAccountCheck((user, password, vpn) -> Optional.of(
                                    new Account(ClientIdentity.inServer(user), Set.of(user), !user.equals("guest")))
                            .filter(account -> password.equals("secret")));
            WireHost host = new WireHost(
                    Thread::new, 0, WireHost.plain(Thread::new).sslContexts(), suspended::get, InstantSource.system());
            server = WireServer.start(
                    broker.broker(),
                    WireSettings.read(settings),
                    host,
                    Map.of(Protocol.CORE, context -> new CoreProtocol(context, () -> securitySettings)));
        }
        return server.port(Protocol.CORE);
    }

    final Queue createQueue(String name, Map<String, Object> attributes) {
        broker.administration()
                .createEndpoint(
                        EndpointKind.QUEUE,
                        name,
                        EndpointSettings.standard(EndpointKind.QUEUE).with(attributes),
                        List.of());
        return new ActiveMQQueue("jms.queue." + name);
    }

    /** @param options those of the client's URL, each starting with {@code &} */
    ActiveMQConnectionFactory factory(String options) {
        return closedLater(new ActiveMQConnectionFactory(
                "tcp://127.0.0.1:" + port() + "?useEpoll=false&useKQueue=false&enable1xPrefixes=true" + options,
                "alice",
                "secret"));
    }

    JMSContext context() {
        return context("", JMSContext.AUTO_ACKNOWLEDGE);
    }

    JMSContext context(String options, int mode) {
        return closedLater(factory(options).createContext(mode));
    }

    JMSContext contextOf(String user) {
        return closedLater(factory("").createContext(user, "secret"));
    }

    /** A client inside the broker's JVM. */
    JMSContext local() {
        return closedLater(new RepriseConnectionFactory(
                        broker::broker, "default", ConnectionSettings.DEFAULTS, ForkJoinPool.commonPool())
                .createContext());
    }

    <T extends AutoCloseable> T closedLater(T client) {
        clients.addFirst(client);
        return client;
    }

    void put(String... texts) {
        for (String text : texts) {
            broker.vpn()
                    .commit(WorkUnit.publishing(Message.to(TopicName.queueTopic("orders"))
                            .text(text)
                            .build()))
                    .orThrow();
        }
    }

    static String text(JMSConsumer consumer) {
        return consumer.receiveBody(String.class, WAIT_MILLIS);
    }

    /** Receives messages, and returns each one's text and delivery count. */
    static String attempts(JMSConsumer consumer, int count) throws JMSException {
        List<String> seen = new ArrayList<>();
        while (seen.size() < count) {
            jakarta.jms.Message message = consumer.receive(WAIT_MILLIS);
            seen.add(message.getBody(String.class) + message.getIntProperty("JMSXDeliveryCount"));
        }
        return String.join(" ", seen);
    }

    /** Closes a session's socket without closing the session, as the death of its process does. */
    static void cut(ClientSession session) {
        ((org.apache.activemq.artemis.core.remoting.impl.netty.NettyConnection)
                        session.getSessionFactory().getConnection().getTransportConnection())
                .getNettyChannel()
                .close()
                .syncUninterruptibly();
    }

    void reconnect(JMSContext context) throws InterruptedException {
        reconnect(context, () -> {});
    }

    /** The server is suspended at first, so the client must also retry its login. */
    void reconnect(JMSContext context, Runnable meanwhile) throws InterruptedException {
        CountDownLatch done = new CountDownLatch(1);
        coreSession(context).addFailoverListener(event -> {
            if (event.name().equals("FAILOVER_COMPLETED")) {
                done.countDown();
            }
        });
        suspended.set(true);
        awaitClosed(CloseReason.UNAVAILABLE);
        meanwhile.run();
        suspended.set(false);
        done.await();
    }

    static ClientSession coreSession(JMSContext context) {
        context.createProducer();
        return ((ActiveMQSession) ((ActiveMQJMSContext) context).getUsedSession()).getCoreSession();
    }

    EndpointStatistics statistics(String queue) {
        return broker.administration().endpointStatistics(EndpointKind.QUEUE, queue);
    }

    void awaitDepth(String queue, long messages) {
        until(() -> statistics(queue).spooledMsgCount() == messages);
    }

    void awaitClosed(CloseReason reason) {
        until(() -> registry.closedCount(Protocol.CORE, reason) > 0);
    }

    static void until(Callable<Boolean> condition) {
        await().atMost(Duration.ofMillis(WAIT_MILLIS))
                .pollInterval(Duration.ofMillis(2))
                .until(condition);
    }
}
