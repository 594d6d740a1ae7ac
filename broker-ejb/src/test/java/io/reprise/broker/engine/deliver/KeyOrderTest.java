package io.reprise.broker.engine.deliver;

import static io.reprise.broker.engine.vpn.TestVpn.next;
import static io.reprise.broker.engine.vpn.TestVpn.nextText;
import static io.reprise.broker.engine.vpn.TestVpn.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Later messages with the same partition key wait until a failed message has been redelivered. All keys share one partition, and
 * a message's key is the first letter of its text.
 */
class KeyOrderTest {
    private static final BranchId BRANCH = new BranchId(7, new byte[] {1}, new byte[] {2});
    private static final Duration DELAY = Duration.ofSeconds(1);

    private TestVpn broker = TestVpn.start();
    private ConsumerFlow flow;
    private ConsumerSession session;

    @BeforeEach
    void createQueue() {
        broker.createQueue(
                "q",
                TestVpn.queue()
                        .with(Map.of(
                                "accessType",
                                "non-exclusive",
                                "partitionCount",
                                1,
                                "redeliveryDelayEnabled",
                                true,
                                "redeliveryDelayMultiplier",
                                100,
                                "respectMsgPriorityEnabled",
                                true,
                                "respectTtlEnabled",
                                true)),
                "q");
        bind();
    }

    @AfterEach
    void close() {
        broker.close();
    }

    @Test
    void failedMessageBlocksItsPartitionKeyButNotOtherKeys() {
        publish("k0", "k1", "a0", "k2", "a1");

        fail(next(session));

        assertThat(broker.drain(session)).containsExactly("a0", "a1");
        publish("k3", "a2");
        assertThat(broker.drain(session)).containsExactly("a2");
        broker.clock.advance(DELAY);
        assertThat(broker.drain(session)).containsExactly("k0", "k1", "k2", "k3");
    }

    @Test
    void failedMessageStillBlocksItsKeyAfterARestart() {
        publish("k0", "k1", "a0");
        fail(next(session));

        restart();

        assertThat(broker.drain(session)).containsExactly("a0");
        broker.clock.advance(DELAY);
        assertThat(broker.drain(session)).containsExactly("k0", "k1");
    }

    @Test
    void failedMessageStillBlocksItsKeyWhenThePartitionIsReassigned() {
        publish("k0", "k1", "a0");
        Delivery running = next(session);
        ConsumerSession successor = broker.consume("q");

        flow.close();

        assertThat(nextText(successor)).isNull();
        fail(running);
        assertThat(broker.drain(successor)).containsExactly("a0");
        broker.clock.advance(DELAY);
        assertThat(broker.drain(successor)).containsExactly("k0", "k1");
    }

    @Test
    void aMessageWithAShorterDelayWaitsForAnEarlierOne() {
        broker.change("q", EndpointAttributes.REDELIVERY_DELAY_MULTIPLIER, 200L);
        publish("k0", "k1", "k2");
        fail(next(session));
        broker.clock.advance(DELAY);

        List.of(next(session), next(session)).forEach(this::fail);

        broker.clock.advance(DELAY);
        assertThat(nextText(session)).isNull();
        broker.clock.advance(DELAY);
        assertThat(broker.drain(session)).containsExactly("k0", "k1", "k2");
    }

    @Test
    void messagesThatWaitedCanShareATransaction() {
        publish("k0", "k1", "k2", "k3");
        fail(next(session));
        assertThat(nextText(session)).isNull();

        broker.clock.advance(DELAY);

        assertThat(DeliveryBatchTest.commitBatches(broker, session, 2)).containsExactly("k02", "k11 k21 k31");
    }

    @Test
    void theRestOfAFailedBatchWaitsForTheMessageThatFailsAlone() {
        publish("k0", "k1", "k2", "a0");
        DeliveryBatchTest.batch(session).acknowledgements().forEach(this::fail);

        broker.acknowledge(next(session));
        fail(next(session));

        assertThat(broker.drain(session)).containsExactly("a0");
        broker.clock.advance(DELAY);
        assertThat(broker.drain(session)).containsExactly("k1", "k2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void keyStaysBlockedWhenItsPreparedBranchRollsBack(boolean restart) {
        publish("k0", "k1", "a0");
        broker.vpn.prepare(BRANCH, WorkUnit.acknowledging(next(session))).orThrow();
        if (restart) {
            restart();
        }

        assertThat(broker.drain(session)).containsExactly("a0");
        broker.vpn.rollbackPrepared(BRANCH).orThrow();

        broker.clock.advance(DELAY);
        assertThat(broker.drain(session)).containsExactly("k0", "k1");
    }

    @Test
    void keyIsUnblockedWhenItsInDoubtBranchCommits() {
        publish("k0", "k1", "a0");
        broker.vpn.prepare(BRANCH, WorkUnit.acknowledging(next(session))).orThrow();
        session.close();
        session = flow.openSession();
        assertThat(broker.drain(session)).containsExactly("a0");
        CompletableFuture<Void> woken = new CompletableFuture<>();
        session.whenAvailable(() -> woken.complete(null));

        broker.vpn.commitPrepared(BRANCH).orThrow();

        assertThat(woken).succeedsWithin(TestVpn.SOON);
        assertThat(broker.drain(session)).containsExactly("k1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void keyIsUnblockedWhenItsMessageIsDeadLetteredOrHeld(boolean held) {
        broker.change("#DEAD_MSG_QUEUE", EndpointAttributes.INGRESS_ENABLED, !held);
        broker.publish(message("k0").ttlMillis(DELAY.toMillis() / 2).build());
        publish("k1");
        fail(next(session));
        assertThat(nextText(session)).isNull();

        broker.clock.advance(DELAY);

        assertThat(text(next(session))).isEqualTo("k1");
        assertThat(broker.spooled("#DEAD_MSG_QUEUE")).isEqualTo(held ? 0 : 1);
    }

    @Test
    void waitingMessagesCanBeReservedForRemovalAndKeepTheirOrderWhenRestored() {
        publish("k0", "k1", "k2");
        fail(next(session));
        assertThat(nextText(session)).isNull();
        EndpointDispatch queue = Objects.requireNonNull(broker.core().dispatch().endpoint(broker.endpointId("q")));

        List<Long> reserved = queue.reservations().reserve(10, Long.MAX_VALUE);
        queue.reservations().restore(reserved);

        assertThat(reserved).hasSize(3);
        assertThat(nextText(session)).isNull();
        broker.clock.advance(DELAY);
        assertThat(broker.drain(session)).containsExactly("k0", "k1", "k2");
    }

    @Test
    void aFailedMessageBlocksItsKeyAgainWhenItIsNoLongerHeld() {
        broker.change("#DEAD_MSG_QUEUE", EndpointAttributes.INGRESS_ENABLED, false);
        broker.publish(message("k0").ttlMillis(DELAY.toMillis() / 2).build());
        fail(next(session));
        broker.clock.advance(DELAY.dividedBy(2));
        broker.backgroundTasks.runAll();
        assertThat(broker.queueStatistics("q").heldMsgCount()).isOne();

        broker.change("q", EndpointAttributes.RESPECT_TTL_ENABLED, false);
        publish("k1", "a0");

        assertThat(broker.drain(session)).containsExactly("a0");
        broker.clock.advance(DELAY);
        assertThat(broker.drain(session)).containsExactly("k0", "k1");
    }

    @Test
    void onlyAHigherPriorityOvertakesTheFailedMessage() {
        publish("k0");
        fail(next(session));

        broker.publish(message("k-low").priority(1).build());
        broker.publish(message("k-high").priority(8).build());

        assertThat(broker.drain(session)).containsExactly("k-high");
        broker.clock.advance(DELAY);
        assertThat(broker.drain(session)).containsExactly("k0", "k-low");
    }

    @Test
    void messagesWithoutAKeyDoNotWait() {
        broker.publish("q", "first");
        broker.publish("q", "second");

        fail(next(session));

        assertThat(broker.drain(session)).containsExactly("second");
    }

    private void bind() {
        flow = broker.bind("q");
        session = flow.openSession();
    }

    private void restart() {
        broker = broker.restarted();
        bind();
    }

    private void fail(Delivery delivery) {
        broker.vpn.fail(delivery).await().orThrow();
    }

    private void publish(String... texts) {
        for (String text : texts) {
            broker.publish(message(text).build()).orThrow();
        }
    }

    private static MessageBuilder message(String text) {
        return Message.to(TopicName.of("q"))
                .property("JMSXGroupID", text.substring(0, 1))
                .text(text);
    }
}
