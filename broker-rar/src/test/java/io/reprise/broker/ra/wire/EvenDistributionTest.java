package io.reprise.broker.ra.wire;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static io.reprise.broker.model.testing.Waits.SOON_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.spi.wire.Protocol;
import io.reprise.broker.ra.fake.TwoNodes;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Topic;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Idle remote consumers with the stock clients' large buffers, on the VPN's owner and on another node. */
@Tag("no-linked-rerun")
class EvenDistributionTest {

    @RegisterExtension
    final TwoNodes nodes = new TwoNodes();

    @ParameterizedTest
    @CsvSource({"CORE, false", "CORE, true", "AMQP, false", "AMQP, true"})
    void oneCommitIsSharedEvenly(Protocol protocol, boolean subscription) {
        JMSContext sender = connect(protocol, 0, JMSContext.SESSION_TRANSACTED);
        Destination jobs = subscription ? sender.createTopic("jobs") : sender.createQueue("orders");
        for (int i = 0; i < 4; i++) {
            JMSContext context = connect(protocol, i % 2, JMSContext.AUTO_ACKNOWLEDGE);
            nodes.closedLater(
                    subscription
                            ? context.createSharedDurableConsumer((Topic) jobs, "workers")
                            : context.createConsumer(jobs));
        }
        EndpointKind kind = subscription ? EndpointKind.TOPIC_ENDPOINT : EndpointKind.QUEUE;
        // A consumer's first message shows that its credit has arrived.
        while (held(kind).contains(0L)) {
            send(sender, jobs, kind, 1);
        }

        for (int messages : List.of(40, 4, 120)) {
            List<Long> before = held(kind);
            send(sender, jobs, kind, messages);

            assertThat(held(kind))
                    .isEqualTo(
                            before.stream().map(count -> count + messages / 4).toList());
        }
    }

    @Test
    void aConsumerWithoutCreditLeavesItsShareToTheOthers() {
        JMSContext slow =
                nodes.closedLater(nodes.amqp(1, "?jms.prefetchPolicy.all=2").createContext());
        slow.createConsumer(slow.createQueue("orders"));
        JMSContext context = connect(Protocol.CORE, 0, JMSContext.SESSION_TRANSACTED);
        JMSConsumer consumer = context.createConsumer(context.createQueue("orders"));

        send(context, context.createQueue("orders"), EndpointKind.QUEUE, 40);

        assertThat(Stream.generate(() -> consumer.receive(SOON_MILLIS)).limit(38))
                .doesNotContainNull();
    }

    /** Commits the messages, and waits until consumers hold them all. */
    private void send(JMSContext sender, Destination jobs, EndpointKind kind, int messages) {
        long before = total(kind);
        IntStream.range(0, messages).forEach(i -> sender.createProducer().send(jobs, "job"));
        sender.commit();
        soon().until(() -> total(kind) == before + messages);
    }

    private long total(EndpointKind kind) {
        return held(kind).stream().mapToLong(Long::longValue).sum();
    }

    private List<Long> held(EndpointKind kind) {
        return nodes.node(0).administration().flows(kind, kind == EndpointKind.QUEUE ? "orders" : "workers").stream()
                .map(flow -> (long) flow.unackedMsgCount())
                .toList();
    }

    private JMSContext connect(Protocol protocol, int node, int sessionMode) {
        ConnectionFactory factory = protocol == Protocol.AMQP ? nodes.amqp(node, "") : nodes.core(node, "");
        return nodes.closedLater(factory.createContext(sessionMode));
    }
}
