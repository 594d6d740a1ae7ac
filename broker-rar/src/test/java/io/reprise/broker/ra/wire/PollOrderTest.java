package io.reprise.broker.ra.wire;

import static io.reprise.broker.model.testing.Waits.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.configuration.PollWait;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.ra.fake.TwoNodes;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSProducer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** A consumer has received before, and its next message is overtaken or replaced by a non-persistent send [LOG.md L5]. Node 0 owns the VPN. */
@Tag("no-linked-rerun")
@ParameterizedClass(name = "on node {0}, {1}")
@CsvSource({"0, urgent", "1, urgent", "0, newer", "1, newer"})
class PollOrderTest {
    private static final Duration SLOW_DISK = Duration.ofMillis(50);

    @RegisterExtension
    final TwoNodes nodes = new TwoNodes(settings -> settings.withSendWait(Duration.ofDays(1)));

    private final int node;
    private final String text;

    PollOrderTest(int node, String text) {
        this.node = node;
        this.text = text;
    }

    @Test
    void itsOwnMessageComesFirst() {
        JMSContext context = connect(nodes);
        JMSConsumer consumer = consumeBeforeAStoredMessage(nodes, context);
        nodes.slowDownTheDisk(SLOW_DISK);

        send(context);

        assertThat(consumer.receiveBodyNoWait(String.class)).isEqualTo(text);
    }

    @Test
    void anotherThreadsMessageDoesNotHoldItUp() {
        JMSContext context = connect(nodes);
        JMSConsumer consumer = consumeBeforeAStoredMessage(nodes, context);
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        nodes.store().slowAppends(released::join);
        try {
            send(context);

            assertThat(CompletableFuture.supplyAsync(() -> consumer.receiveBodyNoWait(String.class)))
                    .succeedsWithin(SOON)
                    .isEqualTo("stored");
        } finally {
            released.complete(true);
        }
    }

    @Nested
    class IfPollsAlwaysWait {
        @RegisterExtension
        final TwoNodes always = new TwoNodes(
                settings -> settings.withSendWait(Duration.ofDays(1)).withPollWait(PollWait.ALWAYS));

        @Test
        void anotherThreadsMessagesAreSeen() {
            JMSContext context = connect(always);
            JMSConsumer consumer = consumeBeforeAStoredMessage(always, context);
            always.slowDownTheDisk(SLOW_DISK);

            for (int round = 0; round < 2; round++) {
                CompletableFuture.runAsync(() -> send(context)).join();

                assertThat(consumer.receiveBodyNoWait(String.class)).isEqualTo(text);
            }
        }
    }

    private JMSContext connect(TwoNodes cluster) {
        EndpointSettings settings = EndpointSettings.clientCreated(EndpointKind.QUEUE)
                .with(Map.of("permission", "consume", "respectMsgPriorityEnabled", true, "lastValueKey", "key"));
        cluster.node(0).administration().createEndpoint(EndpointKind.QUEUE, "jobs", settings, List.of());
        return cluster.closedLater(cluster.local(node).createContext(JMSContext.SESSION_TRANSACTED));
    }

    private JMSConsumer consumeBeforeAStoredMessage(TwoNodes cluster, JMSContext context) {
        JMSConsumer consumer = context.createConsumer(context.createQueue("jobs"));
        assertThat(consumer.receiveNoWait()).isNull();
        try (JMSContext sender = cluster.local(node).createContext()) {
            sender.createProducer().setProperty("key", "a").send(sender.createQueue("jobs"), "stored");
        }
        return consumer;
    }

    private void send(JMSContext context) {
        try (JMSContext sender = context.createContext(JMSContext.AUTO_ACKNOWLEDGE)) {
            JMSProducer producer = sender.createProducer().setDeliveryMode(DeliveryMode.NON_PERSISTENT);
            (text.equals("urgent") ? producer.setPriority(9) : producer.setProperty("key", "a"))
                    .send(sender.createQueue("jobs"), text);
        }
    }
}
