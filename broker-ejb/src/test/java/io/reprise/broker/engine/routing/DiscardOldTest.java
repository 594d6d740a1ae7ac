package io.reprise.broker.engine.routing;

import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.engine.vpn.TestVpn.SOON;
import static io.reprise.broker.engine.vpn.TestVpn.message;
import static io.reprise.broker.engine.vpn.TestVpn.next;
import static io.reprise.broker.engine.vpn.TestVpn.queue;
import static io.reprise.broker.engine.vpn.TestVpn.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ScriptedStore;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.OverflowPolicy;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests queues that make room for a new message by discarding their oldest messages [ADR 0009]. */
class DiscardOldTest {
    private static final String DMQ = "#DEAD_MSG_QUEUE";
    private static final int MEGABYTE = 1_000_000;

    private TestVpn broker = TestVpn.start();

    @AfterEach
    void close() {
        broker.close();
    }

    private static EndpointSettings discarding() {
        return queue().with(EndpointAttributes.ACCESS_TYPE, AccessType.NON_EXCLUSIVE)
                .with(EndpointAttributes.MAX_SPOOL_USAGE, 1L)
                .with(EndpointAttributes.OVERFLOW_POLICY, OverflowPolicy.DISCARD_OLD);
    }

    /** Returns a message of 1,000 bytes, including the topic, whose text starts with {@code name}. */
    private static Message thousandBytes(String name) {
        return message("q", name + ".".repeat(999 - name.length()));
    }

    private static String name(Delivery delivery) {
        return text(delivery).replace(".", "");
    }

    private void fill() {
        WorkUnit unit = new WorkUnit();
        for (int i = 0; i < 1_000; i++) {
            unit.publish(thousandBytes("m" + i));
        }
        broker.vpn.commit(unit).orThrow();
    }

    private static void await(Callable<Boolean> condition) {
        Awaitility.await().atMost(SOON).pollInterval(Duration.ofMillis(1)).until(condition);
    }

    private void awaitOverflowed(long messages) {
        await(() -> broker.queueStatistics("q").overflowedMsgs() == messages);
    }

    private List<String> drainNames(String queue) {
        List<String> names = new ArrayList<>();
        ConsumerSession session = broker.consume(queue);
        Delivery delivery = receive(session, Duration.ZERO);
        while (delivery != null) {
            names.add(name(delivery));
            broker.acknowledge(delivery);
            delivery = receive(session, Duration.ZERO);
        }
        session.close();
        return names;
    }

    @Test
    void oldestMessagesAreDeadLetteredAsOverflowAndCounted() {
        broker.createQueue("q", discarding(), "q");
        fill();

        for (int i = 0; i < 3; i++) {
            assertThat(broker.publish(thousandBytes("n" + i))).isInstanceOf(Stored.class);
        }

        awaitOverflowed(3);
        assertThat(broker.queueStatistics("q").spooledBytes()).isEqualTo(MEGABYTE);
        Delivery dead = next(broker.consume(DMQ));
        assertThat(name(dead)).isEqualTo("m0");
        DeadLetter deadLetter = dead.deadLetter().orElseThrow();
        assertThat(deadLetter.reason()).isEqualTo(DeathReason.OVERFLOW);
        assertThat(deadLetter.endpointName()).isEqualTo("q");
        assertThat(broker.spooled(DMQ)).isEqualTo(3);
        List<String> left = drainNames("q");
        assertThat(left).hasSize(1_000).startsWith("m3", "m4").endsWith("n0", "n1", "n2");
    }

    @Test
    void oldestMessagesAreDeletedWithoutADeadMessageQueue() {
        broker.createQueue("q", discarding().with(EndpointAttributes.DEAD_MSG_QUEUE, ""), "q");
        fill();

        broker.publish(thousandBytes("n"));

        awaitOverflowed(1);
        assertThat(broker.spooled(DMQ)).isZero();
        assertThat(broker.spooled("q")).isEqualTo(1_000);
    }

    @Test
    void messageLargerThanTheQuotaIsRejectedAndEvictsNothing() {
        broker.createQueue("q", discarding(), "q");
        fill();

        CommitOutcome outcome = broker.publish(message("q", "x".repeat(MEGABYTE)));

        assertThat(outcome)
                .isInstanceOfSatisfying(
                        Rejected.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.QUEUE_QUOTA_EXCEEDED));
        broker.backgroundTasks.runAll();
        assertThat(broker.spooled("q")).isEqualTo(1_000);
        assertThat(broker.queueStatistics("q").overflowedMsgs()).isZero();
    }

    @Test
    void transactionAsLargeAsTheQuotaReplacesTheWholeBacklog() {
        broker.createQueue("q", discarding(), "q");
        fill();

        fill();

        awaitOverflowed(1_000);
        assertThat(broker.spooled("q")).isEqualTo(1_000);
        assertThat(broker.spooled(DMQ)).isEqualTo(1_000);
        assertThat(drainNames("q")).startsWith("m0").endsWith("m999");
    }

    @Test
    void evictionSkipsMessagesInFlightButTakesPrefetchedOnes() {
        broker.createQueue("q", discarding(), "q");
        fill();
        ConsumerSession session = broker.consume("q");
        Delivery inFlight = next(session);
        assertThat(broker.queueStatistics("q").bufferedMsgCount()).isPositive();

        broker.publish(thousandBytes("n0"));
        broker.publish(thousandBytes("n1"));

        awaitOverflowed(2);
        assertThat(name(next(session))).isEqualTo("m3");
        broker.acknowledge(inFlight);
        assertThat(drainNames(DMQ)).containsExactly("m1", "m2");
    }

    @Test
    void oldestMessagesAreEvictedRegardlessOfPriorityAndDelay() {
        broker.createQueue("q", discarding().with(EndpointAttributes.RESPECT_MSG_PRIORITY_ENABLED, true), "q");
        broker.publish(Message.to(TopicName.of("q")).priority(9).text("high").build());
        broker.publish(Message.to(TopicName.of("q"))
                .deliveryTimeMillis(broker.clock.millis() + 60_000)
                .text("waiting")
                .build());
        broker.publish(Message.to(TopicName.of("q")).priority(1).text("low").build());

        broker.publish(message("q", "x".repeat(MEGABYTE - 5)));

        awaitOverflowed(2);
        assertThat(drainNames(DMQ)).containsExactly("high", "waiting");
        assertThat(broker.queueStatistics("q").delayedMsgCount()).isZero();
    }

    /**
     * A message that cannot be dead-lettered is not lost, and stays deliverable. The queue rejects new messages, like any full
     * queue.
     */
    @Test
    void whileTheDeadMessageQueueIsFullNewMessagesAreRefused() throws InterruptedException {
        broker.change(DMQ, EndpointAttributes.MAX_MSG_SIZE, 10L);
        broker.createQueue("q", discarding(), "q");
        fill();
        assertThat(broker.publish(thousandBytes("over"))).isInstanceOf(Stored.class);
        await(() -> broker.publish(thousandBytes("refused")) instanceof Rejected rejected
                && rejected.code() == ErrorCode.QUEUE_QUOTA_EXCEEDED);
        // While an earlier eviction is still running, runAll would leave the work to it and return early.
        broker.backgroundTasks.awaitIdle();
        long spooledBefore = broker.spooled("q");
        assertThat(broker.queueStatistics("q").heldMsgCount()).isZero();
        assertThat(broker.queueStatistics("q").overflowedMsgs()).isZero();

        broker.change(DMQ, EndpointAttributes.MAX_MSG_SIZE, 10_000L);
        broker.backgroundTasks.runAll();
        assertThat(broker.publish(thousandBytes("new"))).isInstanceOf(Stored.class);

        awaitOverflowed(spooledBefore + 1 - 1_000);
        assertThat(broker.spooled("q")).isEqualTo(1_000);
        assertThat(broker.spooled(DMQ)).isEqualTo(spooledBefore + 1 - 1_000);
    }

    /** Until eviction catches up, the queue may exceed its quota by at most a tenth plus the messages of one commit. */
    @Test
    void queueFarAboveItsQuotaRejectsUntilEvictionCatchesUp() {
        broker.createQueue("q", discarding(), "q");
        fill();
        // Only the periodic run evicts. An eviction after each commit can keep up with the publishes.
        broker.core().dispatch().onOverflow(endpointId -> {});
        ScriptedStore.Gate gate = broker.holdCommitter();
        List<PendingOutcome> pending = new ArrayList<>();
        for (int i = 0; i < 3_000; i++) {
            pending.add(broker.vpn.submit(WorkUnit.publishing(thousandBytes("n" + i))));
        }
        gate.open();
        long stored =
                pending.stream().filter(each -> each.await() instanceof Stored).count();

        broker.backgroundTasks.runAll();
        awaitOverflowed(stored);

        assertThat(stored).isBetween(1L, 2_999L);
        assertThat(broker.queueStatistics("q").spooledBytes()).isEqualTo(MEGABYTE);
        assertThat(broker.spooled(DMQ)).isEqualTo(stored);
        assertThat(broker.publish(thousandBytes("n"))).isInstanceOf(Stored.class);
    }

    @Test
    void aPreparedSendThatIsRolledBackEvictsNothingAndBlocksNoSender() throws InterruptedException {
        BranchId branch = BranchId.parse("1:01:01");
        broker.createQueue("q", discarding().with(EndpointAttributes.MAX_SPOOL_USAGE, 2L), "q");
        fill();
        fill();

        broker.vpn
                .prepare(branch, WorkUnit.publishing(message("q", "x".repeat(1_500_000))))
                .orThrow();
        broker.backgroundTasks.awaitIdle();
        broker = broker.restarted();
        broker.backgroundTasks.runAll();
        assertThat(broker.spooled(DMQ)).isZero();

        broker.publish(thousandBytes("n")).orThrow();
        awaitOverflowed(1);
        broker.vpn.rollbackPrepared(branch).orThrow();
        assertThat(broker.spooled("q")).isEqualTo(2_000);
    }

    @Test
    void preparedSendsCannotReserveWithoutBound() {
        broker.createQueue("q", discarding(), "q");

        assertThat(IntStream.range(0, 5)
                        .mapToObj(i -> broker.vpn.prepare(
                                BranchId.parse("1:01:0" + i), WorkUnit.publishing(message("q", "x".repeat(900_000))))))
                .last()
                .isInstanceOf(Rejected.class);
    }

    @Test
    void aPreparedSendEvictsAtItsCommit() {
        BranchId branch = new BranchId(1, new byte[] {1}, new byte[] {2});
        broker.createQueue("q", discarding(), "q");
        fill();
        broker.vpn.prepare(branch, WorkUnit.publishing(thousandBytes("n"))).orThrow();

        broker.vpn.commitPrepared(branch).orThrow();
        awaitOverflowed(1);

        assertThat(broker.spooled("q")).isEqualTo(1_000);
        assertThat(drainNames(DMQ)).containsExactly("m0");
    }

    /** Simulates a stop after the commit that stored the new message, but before the commit that evicts the oldest. */
    @Test
    void excessLeftAtARestartIsEvictedAfterwards() {
        broker.createQueue("q", discarding().with(EndpointAttributes.DEAD_MSG_QUEUE, ""), "q");
        fill();
        broker.change("q", EndpointAttributes.OVERFLOW_POLICY, OverflowPolicy.REJECT);
        broker.change("q", EndpointAttributes.MAX_SPOOL_USAGE, 2L);
        broker.publish(thousandBytes("n"));
        broker.change("q", EndpointAttributes.MAX_SPOOL_USAGE, 1L);
        broker.change("q", EndpointAttributes.OVERFLOW_POLICY, OverflowPolicy.DISCARD_OLD);
        broker = broker.restarted();
        assertThat(broker.spooled("q")).isEqualTo(1_001);

        broker.backgroundTasks.runAll();

        awaitOverflowed(1);
        assertThat(drainNames("q")).hasSize(1_000).startsWith("m1");
    }

    @Test
    void aDeadMessageQueueMayDiscardItsOldestToo() {
        broker.createQueue("dead", discarding().with(EndpointAttributes.DEAD_MSG_QUEUE, ""));
        broker.createQueue("q", discarding().with(EndpointAttributes.DEAD_MSG_QUEUE, "dead"), "q");
        fill();
        fill();
        awaitOverflowed(1_000);

        broker.publish(thousandBytes("n"));

        awaitOverflowed(1_001);
        await(() -> broker.queueStatistics("dead").overflowedMsgs() == 1);
        assertThat(broker.spooled("dead")).isEqualTo(1_000);
    }
}
