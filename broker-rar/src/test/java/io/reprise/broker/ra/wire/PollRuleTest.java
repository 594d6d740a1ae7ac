package io.reprise.broker.ra.wire;

import static io.reprise.broker.model.testing.Waits.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.SteadySender;
import io.reprise.broker.ra.fake.TwoNodes;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** A receive sees its own sends, and those before its consumer's first receive, and waits for no other [LOG.md L5]. Node 0 owns the VPN. */
@Tag("no-linked-rerun")
@ParameterizedClass(name = "{0} on node {1}, {2}")
@CsvSource({
    "local, 0, orders",
    "local, 1, orders",
    "local, 0, news",
    "local, 0, news?topicDelivery=direct",
    "local, 1, news?topicDelivery=direct",
    "amqp, 0, orders",
    "amqp, 1, orders",
    "amqp without a buffer, 1, orders",
    "amqp, 0, news?topicDelivery=direct",
    "amqp, 1, news?topicDelivery=direct",
    "core, 0, orders",
    "core, 1, orders",
    "core without a buffer, 1, orders",
    "core, 1, news?topicDelivery=direct"
})
class PollRuleTest {
    private static final int ROUNDS = 200;
    private static final Duration SLOW_DISK = Duration.ofMillis(50);

    @RegisterExtension
    final TwoNodes nodes = new TwoNodes(settings -> settings.withSendWait(Duration.ofDays(1)));

    private final String client;
    private final int node;
    private final String address;

    PollRuleTest(String client, int node, String address) {
        this.client = client;
        this.node = node;
        this.address = address;
    }

    @Test
    void aPollGetsItsOwnMessageInEveryRound() {
        JMSContext context = connect(JMSContext.AUTO_ACKNOWLEDGE);
        JMSConsumer consumer = consume(context);
        nodes.slowDownTheDisk(Duration.ofMillis(1));

        long hits = IntStream.range(0, ROUNDS)
                .filter(round -> {
                    send(context, "m" + round);
                    return ("m" + round).equals(consumer.receiveBodyNoWait(String.class));
                })
                .count();

        assertThat(hits).as("%s on node %d, %s", client, node, address).isEqualTo(ROUNDS);
    }

    @Test
    void aShortReceiveGetsItsOwnMessageInEveryRound() {
        JMSContext context = connect(JMSContext.DUPS_OK_ACKNOWLEDGE);
        JMSConsumer consumer = consume(context);
        nodes.slowDownTheDisk(SLOW_DISK);

        for (int round = 0; round < 3; round++) {
            send(context, "m" + round);

            assertThat(consumer.receiveBody(String.class, 1)).isEqualTo("m" + round);
        }
    }

    @Test
    void aConsumerSeesWhatAnotherNodeHasSentBeforeItsFirstReceive() {
        JMSConsumer consumer = consume(connect(JMSContext.DUPS_OK_ACKNOWLEDGE));
        JMSContext sender = nodes.closedLater(nodes.local(1 - node).createContext());
        nodes.slowDownTheDisk(SLOW_DISK);

        CompletableFuture.runAsync(() -> Stream.of("a", "b", "c").forEach(text -> send(sender, text)))
                .join();

        assertThat(count(() -> consumer.receive(1))).isEqualTo(3);
    }

    @Test
    void aTransactedDrainSeesWhatPrecedesItAndEndsBesideASteadySender() {
        JMSContext context = connect(JMSContext.SESSION_TRANSACTED);
        JMSConsumer consumer = consume(context);
        JMSContext sender = nodes.closedLater(nodes.local(node).createContext());
        // The client keeps up with this sender also on a busy machine.
        nodes.slowDownTheDisk(SLOW_DISK.multipliedBy(2));
        AtomicInteger returned = new AtomicInteger();

        new SteadySender(SLOW_DISK.dividedBy(2), 1_000, index -> {
                    send(sender, "m");
                    returned.incrementAndGet();
                })
                .outlast(() -> {
                    int before = returned.get();

                    assertThat(count(consumer::receiveNoWait)).isGreaterThanOrEqualTo(before);
                    context.commit();
                });
    }

    /** The sender shares the consumer's connection, as with Spring. A core connection's requests always wait for its earlier sends. */
    @Test
    void aLaterPollDoesNotWaitForAnotherSendersMessage() {
        JMSContext context = connect(JMSContext.DUPS_OK_ACKNOWLEDGE);
        JMSConsumer consumer = consume(context);
        JMSContext sender = nodes.closedLater(
                client.startsWith("core")
                        ? nodes.local(node).createContext()
                        : context.createContext(JMSContext.AUTO_ACKNOWLEDGE));
        assertThat(consumer.receiveNoWait()).isNull();
        CompletableFuture<Boolean> begun = new CompletableFuture<>();
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        nodes.store().slowAppends(() -> {
            begun.complete(true);
            released.join();
        });
        try {
            send(sender, "later");
            assertThat(begun).succeedsWithin(SOON);

            assertThat(CompletableFuture.supplyAsync(() -> consumer.receiveNoWait() == null))
                    .succeedsWithin(SOON)
                    .isEqualTo(true);
        } finally {
            released.complete(true);
        }

        assertThat(consumer.receiveBody(String.class, SOON.toMillis())).isEqualTo("later");
    }

    private JMSContext connect(int mode) {
        ConnectionFactory factory = switch (client) {
            case "amqp" -> nodes.amqp(node, "");
            case "amqp without a buffer" -> nodes.amqp(node, "?jms.prefetchPolicy.all=0");
            case "core" -> nodes.core(node, "");
            case "core without a buffer" -> nodes.core(node, "&consumerWindowSize=0");
            default -> nodes.local(node);
        };
        return nodes.closedLater(factory.createContext(mode));
    }

    private JMSConsumer consume(JMSContext context) {
        return context.createConsumer(address.equals("orders") ? target(context) : context.createTopic(address));
    }

    private Destination target(JMSContext context) {
        return address.equals("orders") ? context.createQueue(address) : context.createTopic("news");
    }

    private void send(JMSContext context, String text) {
        context.createProducer().setDeliveryMode(DeliveryMode.NON_PERSISTENT).send(target(context), text);
    }

    private static long count(Supplier<?> receive) {
        return Stream.generate(receive).takeWhile(Objects::nonNull).count();
    }
}
