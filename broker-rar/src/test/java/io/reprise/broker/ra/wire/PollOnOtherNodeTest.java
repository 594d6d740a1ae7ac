package io.reprise.broker.ra.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.Latches;
import io.reprise.broker.engine.fixture.SteadySender;
import io.reprise.broker.ra.fake.TwoNodes;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An application sends non-persistent messages and polls, on a node that does not own the VPN. A wait for a send would outlast the test. */
@Tag("no-linked-rerun")
class PollOnOtherNodeTest {
    private static final Duration SOON = Duration.ofSeconds(20);
    private static final Duration SLOW_DISK = Duration.ofMillis(20);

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

    /** The remote client uses up its budget, which such a thread must not share. */
    @Test
    void aThreadWithTwoContextsSeesAnotherThreadsSendsBesideARemotePoller() {
        JMSContext remote = nodes.closedLater(nodes.amqp(0, "").createContext(JMSContext.DUPS_OK_ACKNOWLEDGE));
        JMSConsumer busy = remote.createConsumer(remote.createTopic("busy"));
        JMSContext context = local();
        JMSConsumer idle = local().createConsumer(context.createTopic("idle"));
        JMSConsumer consumer = context.createConsumer(context.createTopic("news"));
        JMSContext steady = local();
        JMSContext sender = local();
        nodes.slowDownTheDisk(SLOW_DISK);

        new SteadySender(SLOW_DISK.dividedBy(4), 5_000, index -> send(steady, "busy"))
                .outlast(() -> new SteadySender(Duration.ZERO, Integer.MAX_VALUE, index -> busy.receiveNoWait())
                        .outlast(() -> {
                            for (int i = 0; i < 30; i++) {
                                assertThat(idle.receiveNoWait()).isNull();
                                CompletableFuture.runAsync(
                                                () -> Stream.of("news", "news").forEach(topic -> send(sender, topic)))
                                        .join();

                                assertThat(Stream.generate(consumer::receiveNoWait)
                                                .limit(2))
                                        .as("round %d", i)
                                        .doesNotContainNull();
                            }
                        }));

        nodes.slowDownTheDisk(Duration.ZERO);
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
