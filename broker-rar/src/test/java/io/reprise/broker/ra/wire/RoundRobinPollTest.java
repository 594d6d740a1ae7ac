package io.reprise.broker.ra.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.ra.fake.TwoNodes;
import io.reprise.broker.ra.jms.ConnectionSettings;
import io.reprise.broker.ra.jms.RepriseConnectionFactory;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSProducer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One thread polls many subscriptions in turn until a whole round is empty. Node 0 owns the VPN. */
@Tag("no-linked-rerun")
class RoundRobinPollTest {
    private static final Duration SLOW_DISK = Duration.ofMillis(100);
    private static final int TOPICS = 16;
    private static final int STEADY_SENDS = 1_000;

    @RegisterExtension
    final TwoNodes nodes = new TwoNodes();

    /** Four messages are sent during each commit, each to another topic. */
    @ParameterizedTest(name = "{0} on node {1}, {2}")
    @CsvSource({
        "local, 0, direct",
        "local, 1, direct",
        "local, 0, guaranteed",
        "local, 1, guaranteed",
        "amqp, 0, guaranteed",
        "core, 1, guaranteed",
        "core connections, 0, guaranteed"
    })
    void endsBesideASteadySender(String client, int node, String delivery) {
        Supplier<JMSContext> connect =
                () -> nodes.closedLater(factory(client, node).createContext(JMSContext.SESSION_TRANSACTED));
        JMSContext shared = connect.get();
        String options = delivery.equals("direct") ? "?topicDelivery=direct" : "";
        List<JMSConsumer> consumers = IntStream.range(0, TOPICS)
                .mapToObj(topic -> (client.endsWith("connections") ? connect.get() : shared)
                        .createConsumer(shared.createTopic("t" + topic + options)))
                .toList();
        JMSContext sender = nodes.closedLater(factory("local", node).createContext());
        JMSProducer producer = sender.createProducer().setDeliveryMode(DeliveryMode.NON_PERSISTENT);
        nodes.slowDownTheDisk(SLOW_DISK);
        AtomicBoolean done = new AtomicBoolean();
        CompletableFuture<Boolean> wasStopped = CompletableFuture.supplyAsync(() -> {
            for (int i = 0; i < STEADY_SENDS && !done.get(); i++) {
                producer.send(sender.createTopic("t" + i % TOPICS), "m");
                LockSupport.parkNanos(SLOW_DISK.toNanos() / 4);
            }
            return done.get();
        });
        assertThat(consumers.get(0).receive()).isNotNull();

        long received;
        do {
            received = consumers.stream()
                    .map(JMSConsumer::receiveNoWait)
                    .filter(Objects::nonNull)
                    .count();
        } while (received > 0);

        done.set(true);
        nodes.slowDownTheDisk(Duration.ZERO);
        assertThat(wasStopped.join()).isTrue();
    }

    private ConnectionFactory factory(String client, int node) {
        return switch (client) {
            case "amqp" -> nodes.amqp(node, "");
            case "core", "core connections" -> nodes.core(node, "");
            default ->
                new RepriseConnectionFactory(
                        nodes.node(node)::broker, "default", ConnectionSettings.DEFAULTS, ForkJoinPool.commonPool());
        };
    }
}
