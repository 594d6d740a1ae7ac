package io.reprise.broker.engine.metrics;

import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.InMemoryCluster.Node;
import io.reprise.broker.engine.fixture.ManualScheduler;
import io.reprise.broker.engine.fixture.SettableClock;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.engine.vpn.EngineInternals;
import io.reprise.broker.engine.vpn.EngineThreads;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.ThreadPools;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.spi.wire.ListenerView;
import io.reprise.broker.model.spi.wire.Protocol;
import io.reprise.broker.model.spi.wire.WireRegistry;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Real engines on the test clock, which run in steps of one scrape interval. Each step does the test's traffic, runs the periodic tasks and
 * scrapes every node. Each queue subscribes to the topic of its name. Not thread-safe.
 */
final class MonitoredCluster implements InMemoryCluster.Environment, AutoCloseable {
    static final int STEPS_PER_MINUTE = 4;

    private final SettableClock clock = new SettableClock();
    private final List<ManualScheduler> schedulers = new CopyOnWriteArrayList<>();
    private final List<Node> discovered = new ArrayList<>();
    private final Set<Node> stopped = new HashSet<>();
    private final List<Consumer> consumers = new ArrayList<>();
    private final Recording recording;
    private final InMemoryCluster cluster;
    private Node owner;
    private boolean databaseAway;

    MonitoredCluster(Recording recording, int nodes, FormatLevel level) {
        this.recording = recording;
        cluster = InMemoryCluster.startAt(level, nodes, settings -> settings, this);
        for (int index = 0; index < nodes; index++) {
            discovered.add(cluster.node(index));
        }
        owner = cluster.owner(Broker.DEFAULT_VPN);
    }

    @Override
    public SettableClock clock() {
        return clock;
    }

    /** The election of owners measures real time, so its checks run by themselves. */
    @Override
    public EngineThreads threads(ThreadPools pools) {
        ManualScheduler tasks = new ManualScheduler();
        tasks.holdRetries();
        schedulers.add(tasks);
        EngineThreads.OwnershipTimer ownership =
                new EngineThreads(pools.factory(), pools.start("ownership", 2), tasks).ownership();
        return new EngineThreads(pools.factory(), tasks, tasks, clock, ownership, tasks);
    }

    // ---- Time ----

    /** @param traffic gets the number of the step, from 0 */
    void run(double minutes, IntConsumer traffic) {
        for (int step = 0; step < minutes * STEPS_PER_MINUTE; step++) {
            traffic.accept(step);
            if (!databaseAway) { // The engine would distrust a fast clock that no database confirms.
                clock.advance(Recording.INTERVAL);
            }
            consumers.forEach(Consumer::work);
            runTasks();
            discovered.forEach(node -> recording.add(node.name(), stopped.contains(node) ? null : scrape(node)));
            recording.next();
        }
    }

    void run(double minutes) {
        run(minutes, step -> {});
    }

    private void runTasks() {
        awaitIdle();
        schedulers.forEach(ManualScheduler::runAll);
        awaitIdle();
    }

    private void awaitIdle() {
        try {
            long submitted;
            do {
                submitted = submitted();
                for (ManualScheduler tasks : schedulers) {
                    tasks.awaitIdle();
                }
                VpnCore core =
                        stopped.contains(owner) ? null : EngineInternals.core(owner.engine(), Broker.DEFAULT_VPN);
                if (core != null && !databaseAway) {
                    core.callOnCommitter(state -> true);
                }
            } while (submitted != submitted());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private long submitted() {
        return schedulers.stream().mapToLong(ManualScheduler::submitted).sum();
    }

    String scrape(Node node) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            node.broker().writeMetrics(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toString(UTF_8);
    }

    // ---- Servers ----

    /** Reports the certificate of the listener {@code mqtts}, as the adapter does. */
    void presentCertificate(Duration remaining) {
        owner.broker()
                .shared(WireRegistry.class, WireRegistry::new)
                .certificateRead(
                        new ListenerView(Protocol.MQTT, true, "127.0.0.1", 8883),
                        Optional.of(clock.instant().plus(remaining)));
    }

    Node owner() {
        return owner;
    }

    Node node(int index) {
        return cluster.node(index);
    }

    InMemoryVpnStore store() {
        return cluster.catalog().store(Broker.DEFAULT_VPN);
    }

    void handOver(Node to) {
        consumers.forEach(Consumer::unbind);
        cluster.handOver(Broker.DEFAULT_VPN, to);
        owner = to;
    }

    void killOwner() {
        consumers.forEach(Consumer::unbind);
        stopped.add(owner);
        owner.kill();
        owner = cluster.owner(Broker.DEFAULT_VPN);
    }

    void stop(Node node) {
        if (node == owner) {
            consumers.forEach(Consumer::unbind);
        }
        stopped.add(node);
        node.stop();
        if (node == owner && !stopped.containsAll(discovered)) {
            owner = cluster.owner(Broker.DEFAULT_VPN);
        }
    }

    void start(Node node) {
        node.restart();
        stopped.remove(node);
        owner = cluster.owner(Broker.DEFAULT_VPN);
    }

    /** The node keeps running, as when Prometheus has a wrong password for it. */
    void refuseScrapes(Node node) {
        stopped.add(node);
    }

    void setDiscovered(Node node, boolean listed) {
        discovered.remove(node);
        if (listed) {
            discovered.add(node);
        }
    }

    void setDatabaseAway(boolean away) {
        databaseAway = away;
        if (away) {
            store().beginOutage();
        } else {
            store().endOutage();
        }
        InMemoryCluster.soon()
                .until(() -> owner.engine().health().stream()
                        .anyMatch(check -> check.name().equals("database") && check.up() != away));
    }

    // ---- Traffic ----

    void createQueue(String name, Map<String, ?> attributes) {
        owner.administration().createEndpoint(QUEUE, name, TestVpn.queue().with(attributes), TestVpn.filters(name));
    }

    /** Creates the queues {@code q0}, {@code q1} and so on, which subscribe to one topic. */
    void createQueues(int count, String topic) {
        for (int number = 0; number < count; number++) {
            owner.administration().createEndpoint(QUEUE, "q" + number, TestVpn.queue(), TestVpn.filters(topic));
        }
    }

    void change(String queue, Map<String, ?> attributes) {
        EndpointView view = owner.administration().endpoint(QUEUE, queue).orElseThrow();
        owner.administration().changeEndpoint(QUEUE, queue, view.settings().with(attributes), view.version());
    }

    void publish(String topic, int count) {
        publish(topic, count, message -> message);
    }

    void publish(String topic, int count, UnaryOperator<MessageBuilder> change) {
        Message message =
                change.apply(Message.to(TopicName.of(topic)).text("order")).build();
        for (int left = count; left > 0; left -= 1_000) {
            owner.vpn()
                    .commit(new WorkUnit().withPublishes(Collections.nCopies(Math.min(left, 1_000), message)))
                    .orThrow();
        }
    }

    Consumer consume(String queue, int perMinute) {
        return consume(queue, perMinute, "");
    }

    Consumer consume(String queue, int perMinute, String selector) {
        Consumer consumer = new Consumer(queue, selector);
        consumer.perMinute = perMinute;
        consumers.add(consumer);
        return consumer;
    }

    /** Takes messages at a rate. It binds to the owner whenever it is deployed and may. */
    final class Consumer {
        int perMinute;
        boolean deployed = true;
        Settling settling = Settling.ACKNOWLEDGE;

        private final String queue;
        private final String selector;
        private @Nullable ConsumerFlow flow;
        private @Nullable ConsumerSession session;
        private int credit;

        private Consumer(String queue, String selector) {
            this.queue = queue;
            this.selector = selector;
        }

        private void work() {
            if (!deployed || stopped.contains(owner) || !isEgressEnabled()) {
                unbind();
                return;
            }
            if (session == null) {
                flow = owner.bind(
                        new BindRequest(kind(), queue, "test", selector, Prefetch.INHERIT, RedeliveryOverride.NONE));
                session = flow.openSession();
            }
            credit += perMinute;
            take(session, credit / STEPS_PER_MINUTE);
            credit %= STEPS_PER_MINUTE;
        }

        private EndpointKind kind() {
            return EndpointName.isTemporary(queue) ? EndpointKind.TOPIC_ENDPOINT : QUEUE;
        }

        private boolean isEgressEnabled() {
            return owner.administration()
                    .endpoint(kind(), queue)
                    .orElseThrow()
                    .settings()
                    .egressEnabled();
        }

        private void take(ConsumerSession from, int count) {
            WorkUnit acknowledgements = new WorkUnit();
            for (int taken = 0; taken < count; taken++) {
                Delivery delivery = receive(from, Duration.ZERO);
                if (delivery == null) {
                    break;
                } else if (settling == Settling.ACKNOWLEDGE) {
                    acknowledgements.acknowledge(delivery);
                } else if (settling == Settling.FAIL) {
                    from.apply(delivery, DeliveryAction.FAIL);
                    awaitIdle();
                }
            }
            if (!acknowledgements.isEmpty()) {
                owner.vpn().commit(acknowledgements).orThrow();
            }
        }

        void unbind() {
            if (flow != null && session != null) {
                session.close();
                flow.close();
            }
            flow = null;
            session = null;
        }
    }

    enum Settling {
        ACKNOWLEDGE,
        FAIL,
        NEVER
    }

    @Override
    public void close() {
        cluster.close();
        schedulers.forEach(ManualScheduler::shutdownNow);
    }
}
