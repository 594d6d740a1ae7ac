package io.reprise.broker.ra.wire;

import static io.reprise.broker.model.testing.Waits.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.configuration.PollWait;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.ra.fake.TwoNodes;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An AMQP client sends non-persistent messages with a duplicate id, which the broker answers only after the commit in progress, and polls at once.
 * The queue {@code jobs} subscribes to the topic {@code jobs}. Node 0 owns the VPN.
 */
@Tag("no-linked-rerun")
@ParameterizedClass(name = "on node {0}")
@ValueSource(ints = {0, 1})
class PollAfterUnansweredSendTest {
    @RegisterExtension
    final TwoNodes nodes = new TwoNodes(settings -> settings.withSendWait(Duration.ofDays(1)));

    private final int node;

    PollAfterUnansweredSendTest(int node) {
        this.node = node;
    }

    @ParameterizedTest(name = "sent to {0}, polling {1}")
    @CsvSource({
        "queue:jobs, queue:jobs",
        "jobs, queue:jobs",
        "news, news",
        "news, news?topicDelivery=direct",
    })
    void waitsForAMessageThatItWouldMiss(String target, String source) {
        JMSContext context = connect(nodes);
        JMSConsumer consumer = context.createConsumer(destination(context, source));
        nodes.slowDownTheDisk(Duration.ofMillis(50));

        send(context, "queue:orders", 0);
        send(context, target, 0);

        assertThat(consumer.receiveNoWait()).isNotNull();
    }

    /** An event loop leaves such a message to a worker, and the poll must not overtake it. */
    @ParameterizedTest(name = "{0} bytes on {1}")
    @CsvSource({"100000, queue:jobs", "400000, queue:jobs", "1500000, queue:jobs", "400000, news"})
    void waitsForALargeMessage(int bytes, String name) {
        JMSContext context = connect(nodes);
        JMSConsumer consumer = context.createConsumer(destination(context, name));
        nodes.slowDownTheDisk(Duration.ofMillis(50));

        context.createProducer()
                .setDeliveryMode(DeliveryMode.NON_PERSISTENT)
                .send(destination(context, name), new byte[bytes]);

        assertThat(consumer.receiveNoWait()).isNotNull();
    }

    /** A worker passes the direct messages on first, so the poll could reach the owner before the message. */
    @ParameterizedTest
    @CsvSource({"queue:jobs, queue:jobs", "news, news?topicDelivery=direct"})
    void waitsForAMessageBehindDirectOnes(String target, String source) {
        JMSContext context = connect(nodes);
        JMSConsumer consumer = context.createConsumer(destination(context, source));

        for (int round = 0; round < 30; round++) {
            for (int i = 0; i < 20; i++) {
                context.createProducer()
                        .setDeliveryMode(DeliveryMode.NON_PERSISTENT)
                        .setProperty("JMS_Reprise_DeliveryMode", "DIRECT")
                        .send(context.createTopic("prices"), "direct");
            }
            send(context, target, 0);

            assertThat(consumer.receiveNoWait()).as("round %d", round).isNotNull();
        }
    }

    @Test
    void doesNotWaitForAMessageThatItsSelectorRejects() {
        assertPollsWhileCommitsHang(nodes, "queue:jobs", "queue:jobs", "colour = 'red'", 0);
    }

    @ParameterizedTest(name = "sent to {0} with a delay of {2}, polling {1}")
    @CsvSource({
        "queue:orders, queue:jobs, 0",
        "news, queue:jobs, 0",
        "queue:jobs, queue:jobs, 600000",
        "queue:orders, news, 0",
        "jobs, news, 0",
        "jobs, news?topicDelivery=direct, 0"
    })
    void doesNotWaitForAMessageThatItWouldNotGet(String target, String source, long delayMillis) {
        assertPollsWhileCommitsHang(nodes, target, source, "", delayMillis);
    }

    @Nested
    class IfPollsNeverWait {
        @RegisterExtension
        final TwoNodes never = new TwoNodes(
                settings -> settings.withSendWait(Duration.ofDays(1)).withPollWait(PollWait.NEVER));

        @Test
        void doesNotWait() {
            assertPollsWhileCommitsHang(never, "queue:jobs", "queue:jobs", "", 0);
        }
    }

    @Nested
    class IfACommitHangs {
        @RegisterExtension
        final TwoNodes limited = new TwoNodes(settings -> settings.withSendWait(Duration.ofSeconds(2)));

        /** If each poll waited anew, the steps would take longer than any test may. */
        @ParameterizedTest
        @CsvSource({"queue:jobs, queue:jobs", "news, news?topicDelivery=direct"})
        void waitsOnlyOnce(String target, String source) {
            JMSContext context = connect(limited);
            JMSConsumer consumer = context.createConsumer(destination(context, source));
            CompletableFuture<Boolean> released = new CompletableFuture<>();
            limited.store().slowAppends(released::join);
            try {
                assertThat(CompletableFuture.runAsync(() -> {
                            for (int step = 0; step < 100; step++) {
                                send(context, target, 0);
                                assertThat(consumer.receiveNoWait()).isNull();
                            }
                        }))
                        .succeedsWithin(SOON);
            } finally {
                released.complete(true);
            }
        }
    }

    private void assertPollsWhileCommitsHang(
            TwoNodes cluster, String target, String source, String selector, long delayMillis) {
        JMSContext context = connect(cluster);
        JMSConsumer consumer = context.createConsumer(destination(context, source), selector);
        CompletableFuture<Boolean> begun = new CompletableFuture<>();
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        cluster.store().slowAppends(() -> {
            begun.complete(true);
            released.join();
        });
        try {
            send(context, "queue:orders", 0);
            assertThat(begun).succeedsWithin(SOON);

            send(context, target, delayMillis);

            assertThat(CompletableFuture.supplyAsync(() -> consumer.receiveNoWait() == null))
                    .succeedsWithin(SOON)
                    .isEqualTo(true);
        } finally {
            released.complete(true);
        }
    }

    private JMSContext connect(TwoNodes cluster) {
        cluster.node(0)
                .administration()
                .createEndpoint(
                        EndpointKind.QUEUE,
                        "jobs",
                        EndpointSettings.clientCreated(EndpointKind.QUEUE).with(Map.of("permission", "consume")),
                        List.of(TopicFilter.of("jobs")));
        return cluster.closedLater(cluster.amqp(node, "").createContext(JMSContext.DUPS_OK_ACKNOWLEDGE));
    }

    private static void send(JMSContext context, String target, long delayMillis) {
        context.createProducer()
                .setDeliveryMode(DeliveryMode.NON_PERSISTENT)
                .setDeliveryDelay(delayMillis)
                .setProperty("_AMQ_DUPL_ID", UUID.randomUUID().toString())
                .send(destination(context, target), "m");
    }

    private static Destination destination(JMSContext context, String name) {
        return name.startsWith("queue:") ? context.createQueue(name.replace("queue:", "")) : context.createTopic(name);
    }
}
