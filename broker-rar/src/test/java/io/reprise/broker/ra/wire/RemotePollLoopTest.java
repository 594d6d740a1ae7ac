package io.reprise.broker.ra.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.SteadySender;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.wire.Protocol;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.ra.fake.TwoNodes;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Stock clients poll for non-persistent messages that are sent on their node, which owns the VPN if it is node 0. */
@Tag("no-linked-rerun")
class RemotePollLoopTest {
    private static final Duration SLOW_DISK = Duration.ofMillis(20);
    private static final int STEADY_SENDS = 300;

    @RegisterExtension
    final TwoNodes nodes = new TwoNodes();

    static Stream<Arguments> clients() {
        return Stream.of(Protocol.AMQP, Protocol.CORE)
                .flatMap(protocol -> Stream.of(0, 1)
                        .flatMap(node -> Stream.of(true, false).map(buffers -> Arguments.of(protocol, node, buffers))));
    }

    @ParameterizedTest(name = "{0} on node {1}, with a buffer: {2}")
    @MethodSource("clients")
    void eachPollSeesTheBurstsOfASenderThatWaitsForIt(Protocol protocol, int node, boolean buffers) {
        JMSConsumer consumer = consume(protocol, node, buffers);

        for (int i = 0; i < 6; i++) {
            send(node);
            send(node);

            assertThat(consumer.receiveNoWait()).as("round %d", i).isNotNull();
            assertThat(consumer.receiveNoWait()).as("round %d", i).isNotNull();
            // An acknowledgement between the next two sends would count as a receive.
            if (protocol == Protocol.AMQP) {
                nodes.awaitEmptyQueue();
            }
        }
    }

    @ParameterizedTest(name = "{0} on node {1}, with a buffer: {2}")
    @MethodSource("clients")
    void aLoopSeesWhatPrecedesItAndEndsBesideASteadySender(Protocol protocol, int node, boolean buffers) {
        JMSConsumer consumer = consume(protocol, node, buffers);
        // The client keeps up with this sender also on a busy machine.
        Duration commit = SLOW_DISK.multipliedBy(8);
        nodes.slowDownTheDisk(commit);
        AtomicInteger sent = new AtomicInteger();
        SteadySender sender = new SteadySender(commit.dividedBy(2), STEADY_SENDS, index -> {
            send(node);
            sent.incrementAndGet();
        });

        sender.outlast(() -> {
            InMemoryCluster.soon().until(() -> sent.get() >= 3);
            int sentBefore = sent.get();

            assertThat(Stream.generate(consumer::receiveNoWait)
                            .takeWhile(Objects::nonNull)
                            .count())
                    .isGreaterThanOrEqualTo(sentBefore);
        });
    }

    @Test
    void aCoreClientThatHasAcknowledgedOnlySomeMessagesSeesTheNextOnes() {
        JMSContext context =
                nodes.closedLater(nodes.core(0, "&dupsOKBatchSize=5000").createContext(JMSContext.DUPS_OK_ACKNOWLEDGE));
        JMSConsumer consumer = context.createConsumer(context.createQueue("orders"));
        nodes.put(0, "fills a batch of acknowledgements".repeat(200));
        consumer.receive();
        nodes.put(0, "open");
        consumer.receive();
        nodes.slowDownTheDisk(SLOW_DISK.multipliedBy(10));

        send(0);
        send(0);

        assertThat(consumer.receiveNoWait()).isNotNull();
    }

    private JMSConsumer consume(Protocol protocol, int node, boolean buffers) {
        ConnectionFactory factory = protocol == Protocol.AMQP
                ? nodes.amqp(node, buffers ? "" : "?jms.prefetchPolicy.all=0")
                : nodes.core(node, buffers ? "" : "&consumerWindowSize=0");
        JMSContext context = nodes.closedLater(factory.createContext(JMSContext.DUPS_OK_ACKNOWLEDGE));
        JMSConsumer consumer = context.createConsumer(context.createQueue("orders"));
        nodes.slowDownTheDisk(SLOW_DISK);
        return consumer;
    }

    private void send(int node) {
        Message message = Message.to(TopicName.queueTopic("orders"))
                .deliveryMode(DeliveryMode.NON_PERSISTENT)
                .text("m")
                .build();
        nodes.node(node).vpn().commit(WorkUnit.sending(message)).orThrow();
    }
}
