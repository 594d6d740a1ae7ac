package io.reprise.broker.web.push;

import static io.reprise.broker.web.Waiting.await;

import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.PushStatistics;
import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.spi.management.PushCountersRegistry;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.ManualTickExecutor;
import io.reprise.broker.web.TestEngine;
import io.reprise.broker.web.TestQueue;
import io.reprise.broker.web.broker.BrokerSource;
import io.reprise.broker.web.settings.AllowedTargets;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;

/**
 * An engine with the queue {@code orders} and the REST delivery point {@code shop}. The clock advances only when a test
 * advances it.
 */
abstract class PushFixture {
    static final ObjectName POINT = ObjectName.of(ObjectKind.REST_DELIVERY_POINT, "shop");
    static final ObjectName CONSUMER = new ObjectName(ObjectKind.REST_CONSUMER, "shop", "hook");
    static final ObjectName BINDING = new ObjectName(ObjectKind.QUEUE_BINDING, "shop", "orders");

    final TestEngine engine;
    final BrokerSpi broker;
    final TestQueue queue;
    final ManualTickExecutor executor = new ManualTickExecutor();
    final List<Thread> threads = new CopyOnWriteArrayList<>();
    final Pushing pushing = new Pushing();
    final WebHook hook = new WebHook();
    final Map<String, String> secrets = new ConcurrentHashMap<>();

    PushFixture() {
        this(new TestEngine());
    }

    PushFixture(TestEngine engine) {
        this.engine = engine;
        this.broker = engine.broker();
        this.queue = new TestQueue(engine, "orders");
    }

    void start(String allowed) {
        start(allowed, InetAddress::getAllByName);
    }

    void start(String allowed, HostResolver resolver) {
        start(engine::observed, allowed, resolver);
    }

    void start(BrokerSource source, String allowed, HostResolver resolver) {
        pushing.start(
                source,
                new Pushing.Dependencies(
                        executor,
                        executor,
                        this::newThread,
                        AllowedTargets.parse(allowed),
                        resolver,
                        this::secret,
                        engine::now));
        tick();
    }

    private String secret(String alias) throws GeneralSecurityException {
        return Optional.ofNullable(secrets.get(alias)).orElseThrow(() -> new GeneralSecurityException("missing"));
    }

    private Thread newThread(Runnable task) {
        Thread thread = new Thread(task);
        threads.add(thread);
        return thread;
    }

    @AfterEach
    void stop() {
        pushing.stop();
        hook.close();
        engine.close();
        executor.shutdownNow();
    }

    void configure(int port, Map<String, ?> overrides) {
        var objects = engine.vpn().objects();
        Map<String, Object> consumer = new HashMap<>(Map.of(
                "enabled",
                true,
                "remoteHost",
                "127.0.0.1",
                "remotePort",
                (long) port,
                "retryDelay",
                1L,
                "outgoingConnectionCount",
                1L));
        consumer.putAll(overrides);
        objects.create(
                POINT, ObjectKind.REST_DELIVERY_POINT.attributes().defaults().with(Map.of("enabled", true)));
        objects.create(
                CONSUMER, ObjectKind.REST_CONSUMER.attributes().defaults().with(consumer));
        objects.create(
                BINDING, ObjectKind.QUEUE_BINDING.attributes().defaults().with(Map.of("postRequestTarget", "/in?a=1")));
    }

    void change(ObjectName name, Map<String, ?> change) {
        var objects = engine.vpn().objects();
        objects.change(name, objects.find(name).orElseThrow().values().with(change), -1);
        tick();
    }

    static Message text(String body) {
        return Message.to(TopicName.of("orders/new"))
                .body(BodyKind.TEXT, body.getBytes(StandardCharsets.UTF_8))
                .property("colour", "grün")
                .property("n", 7)
                .build();
    }

    PushStatistics statistics(ObjectName name) {
        return broker.shared(PushCountersRegistry.class, PushCountersRegistry::new)
                .statistics("default", name);
    }

    boolean isAlarmActive() {
        return broker.shared(Alarms.class, Alarms::new)
                .isActive(AlarmCode.REST_CONSUMER_DOWN, "default", CONSUMER.label());
    }

    static void eventually(BooleanSupplier condition) {
        await().until(condition::getAsBoolean);
    }

    /** Runs the periodic check and waits for the work that it causes. */
    void tick() {
        executor.runConsumerTimeouts();
        executor.awaitIdle();
    }

    void advanceSeconds(int seconds) {
        executor.awaitIdle();
        engine.advance(Duration.ofSeconds(seconds));
        tick();
    }

    /** Lets the retry delay pass whenever no request is in flight, until the condition holds. */
    void retryUntil(BooleanSupplier condition) {
        eventually(() -> {
            executor.awaitIdle();
            if (statistics(CONSUMER).inFlightMsgs() == 0 && !condition.getAsBoolean()) {
                advanceSeconds(1);
            }
            return condition.getAsBoolean();
        });
    }

    List<String> settled() {
        return queue.events().stream().filter(event -> !event.equals("closed")).toList();
    }
}
