package io.reprise.broker.ra.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.PollClock;
import io.reprise.broker.engine.fixture.SteadySender;
import io.reprise.broker.ra.fake.TwoNodes;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One thread polls topic subscriptions in turn until a whole round is empty. Node 0 owns the VPN. */
@Tag("no-linked-rerun")
class RoundRobinPollTest {
    private static final Duration SLOW_DISK = Duration.ofMillis(100);
    private static final int TOPICS = 16;
    private static final int STEADY_SENDS = 1_000;

    @RegisterExtension
    final TwoNodes nodes = new TwoNodes();

    private final PollClock clock = new PollClock();

    /** Four messages are sent during each commit, each to another topic. */
    @ParameterizedTest(name = "{0} on node {1}, {2}, sender on node {3}")
    @CsvSource({
        "local, 0, direct, 0",
        "local, 1, direct, 1",
        "local, 0, guaranteed, 0",
        "local, 1, guaranteed, 1",
        "local connections, 0, guaranteed, 0",
        "local connections, 1, guaranteed, 0",
        "local connections, 1, guaranteed, 1",
        "amqp, 0, guaranteed, 0",
        "amqp connections, 1, direct, 1",
        "core, 1, guaranteed, 1",
        "core connections, 0, guaranteed, 0",
        "core connections, 1, guaranteed, 1",
        "core connections, 1, direct, 1"
    })
    void endsBesideASteadySender(String client, int node, String delivery, int senderNode) {
        JMSContext shared = connect(client, node);
        List<JMSConsumer> consumers = IntStream.range(0, TOPICS)
                .mapToObj(topic -> (client.endsWith("connections") ? connect(client, node) : shared)
                        .createConsumer(shared.createTopic(address("t" + topic, delivery))))
                .toList();

        besideASender(senderNode, TOPICS, () -> {
            assertThat(consumers.get(0).receive()).isNotNull();
            long received;
            do {
                received = consumers.stream()
                        .map(consumer -> clock.poll(consumer::receiveNoWait))
                        .filter(Objects::nonNull)
                        .count();
            } while (received > 0);
        });
    }

    /** The thread's own sends are not for its consumer, which has {@code noLocal}. */
    @ParameterizedTest(name = "on node {0}, {1}, to {2}")
    @CsvSource({
        "0, direct, t0",
        "0, guaranteed, t0",
        "1, direct, t0",
        "1, direct, other",
        "1, guaranteed, t0",
        "1, guaranteed, other"
    })
    void endsAlthoughItForwardsEachMessage(int node, String delivery, String target) {
        JMSContext context = nodes.closedLater(factory("local", node).createContext(JMSContext.DUPS_OK_ACKNOWLEDGE));
        JMSConsumer consumer = context.createConsumer(context.createTopic(address("t0", delivery)), null, true);

        besideASender(0, 1, () -> {
            for (Message next = consumer.receive(); next != null; next = consumer.receiveNoWait()) {
                send(context, target);
            }
        });
    }

    private void besideASender(int node, int topics, Runnable reader) {
        JMSContext sender = nodes.closedLater(factory("local", node).createContext());
        nodes.store().slowAppends(() -> clock.pass(SLOW_DISK));
        SteadySender steady = new SteadySender(Duration.ZERO, STEADY_SENDS, index -> {
            clock.pass(SLOW_DISK.dividedBy(4));
            send(sender, "t" + index % topics);
        });
        try {
            steady.outlast(reader);
        } finally {
            nodes.slowDownTheDisk(Duration.ZERO);
        }
    }

    private static void send(JMSContext context, String topic) {
        context.createProducer().setDeliveryMode(DeliveryMode.NON_PERSISTENT).send(context.createTopic(topic), "m");
    }

    private static String address(String topic, String delivery) {
        return delivery.equals("direct") ? topic + "?topicDelivery=direct" : topic;
    }

    private JMSContext connect(String client, int node) {
        return nodes.closedLater(factory(client, node).createContext(JMSContext.SESSION_TRANSACTED));
    }

    private ConnectionFactory factory(String client, int node) {
        return switch (client) {
            case "amqp", "amqp connections" -> nodes.amqp(node, "");
            case "core", "core connections" -> nodes.core(node, "");
            default -> nodes.local(node);
        };
    }
}
