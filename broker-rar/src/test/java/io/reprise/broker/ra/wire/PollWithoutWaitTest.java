package io.reprise.broker.ra.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.configuration.PollWait;
import io.reprise.broker.engine.fixture.Latches;
import io.reprise.broker.ra.fake.TwoNodes;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code reprise.engine.pollWait=never}. Node 0 owns the VPN. A wait for a send would outlast the test. */
@Tag("no-linked-rerun")
class PollWithoutWaitTest {
    private static final Duration SOON = Duration.ofSeconds(20);

    @RegisterExtension
    final TwoNodes nodes =
            new TwoNodes(settings -> settings.withSendWait(Duration.ofDays(1)).withPollWait(PollWait.NEVER));

    @ParameterizedTest(name = "{0} on node {1}, {2}")
    @CsvSource({
        "local, 0, orders",
        "local, 1, orders",
        "local, 0, news",
        "local, 1, news",
        "local, 0, news?topicDelivery=direct",
        "local, 1, news?topicDelivery=direct",
        "amqp, 0, orders",
        "amqp, 1, orders",
        "core, 0, orders",
        "core, 1, orders"
    })
    void aPollReturnsWhatIsOnDisk(String client, int node, String address) {
        JMSContext sender = nodes.closedLater(nodes.local(node).createContext());
        JMSContext context = nodes.closedLater(factory(client, node).createContext());
        boolean isQueue = address.equals("orders");
        Destination target = isQueue ? sender.createQueue(address) : sender.createTopic("news");
        JMSConsumer consumer =
                context.createConsumer(isQueue ? context.createQueue(address) : context.createTopic(address));
        CountDownLatch written = new CountDownLatch(1);
        nodes.store().onAppend(entry -> Latches.await(written));
        try {
            assertThat(CompletableFuture.supplyAsync(() -> {
                        sender.createProducer()
                                .setDeliveryMode(DeliveryMode.NON_PERSISTENT)
                                .send(target, "m");
                        return consumer.receiveNoWait() == null && consumer.receive(1) == null;
                    }))
                    .succeedsWithin(SOON)
                    .isEqualTo(true);
        } finally {
            written.countDown();
        }

        assertThat(consumer.receiveBody(String.class, SOON.toMillis())).isEqualTo("m");
    }

    private ConnectionFactory factory(String client, int node) {
        return switch (client) {
            case "amqp" -> nodes.amqp(node, "");
            case "core" -> nodes.core(node, "");
            default -> nodes.local(node);
        };
    }
}
