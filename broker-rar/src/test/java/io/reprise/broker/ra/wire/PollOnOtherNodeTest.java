package io.reprise.broker.ra.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.Latches;
import io.reprise.broker.ra.fake.TwoNodes;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An application sends non-persistent messages and polls, on a node that does not own the VPN. A wait for a send would outlast the test. */
@Tag("no-linked-rerun")
class PollOnOtherNodeTest {
    private static final Duration SOON = Duration.ofSeconds(20);

    @RegisterExtension
    final TwoNodes nodes = new TwoNodes(settings -> settings.withSendWait(Duration.ofDays(1)));

    @Test
    void aTimedReceiveReturnsWhileTheOwnerIsSilent() {
        JMSContext context = local();
        JMSConsumer consumer = context.createConsumer(context.createTopic("news"));
        try {
            assertSoon(() -> {
                send(context, "other");
                nodes.node(0).port().hold();
                return consumer.receive(1) == null;
            });
        } finally {
            nodes.node(0).port().release();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"news", "news?topicDelivery=direct"})
    void aPollDoesNotWaitForAMessageThatItHasReceived(String address) {
        JMSContext sender = local();
        JMSContext context = nodes.closedLater(sender.createContext(JMSContext.SESSION_TRANSACTED));
        JMSConsumer consumer = context.createConsumer(context.createTopic(address));
        CountDownLatch written = new CountDownLatch(1);
        try {
            assertSoon(() -> {
                send(sender, "news");
                consumer.receive();
                nodes.store().onAppend(entry -> Latches.await(written));
                send(sender, "other");
                return consumer.receiveNoWait() == null;
            });
        } finally {
            written.countDown();
        }
    }

    private static void assertSoon(Supplier<Boolean> onOneThread) {
        assertThat(CompletableFuture.supplyAsync(onOneThread))
                .succeedsWithin(SOON)
                .isEqualTo(true);
    }

    private static void send(JMSContext context, String topic) {
        context.createProducer().setDeliveryMode(DeliveryMode.NON_PERSISTENT).send(context.createTopic(topic), "m");
    }

    private JMSContext local() {
        return nodes.closedLater(nodes.local(1).createContext());
    }
}
