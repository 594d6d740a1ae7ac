package io.reprise.broker.engine.replay;

import static io.reprise.broker.engine.fixture.Consumers.receiveNow;
import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static io.reprise.broker.engine.vpn.TestVpn.next;
import static io.reprise.broker.engine.vpn.TestVpn.queue;
import static io.reprise.broker.engine.vpn.TestVpn.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.endpoint.OverflowPolicy;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.management.AlarmView;
import io.reprise.broker.model.management.ReplayLogAttributes;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayEnd;
import io.reprise.broker.model.replay.ReplayFailure;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.replay.ReplayStatus;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replay advances whenever a consumer could receive more, keeps its rate and delivery times, and otherwise raises an alarm. */
class ReplayProgressTest {
    private static final Duration HOUR = Duration.ofHours(1);

    private TestVpn broker = TestVpn.start();

    @BeforeEach
    void createQueueWithASmallWindow() {
        ReplayLogs.enable(broker);
        broker.createQueue(
                "q",
                queue().with(EndpointAttributes.ACCESS_TYPE, AccessType.NON_EXCLUSIVE)
                        .with(EndpointAttributes.MAX_DELIVERED_UNACKED_MSGS_PER_FLOW, 4L),
                "t");
    }

    @AfterEach
    void close() {
        broker.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"n = 10 OR n >= 2499", "JMSCorrelationID IN ('10', '2499', '2500')"})
    void messagesThatMatchNoSelectorDoNotStallTheReplayAndStayQueued(String selector) {
        log(2_500, ReplayProgressTest::numbered);
        ConsumerSession selective = consume(selector);

        start(0);
        broker.publish(numbered(2_500).build()).orThrow();

        assertThat(take(selective, 3)).containsExactly(10, 2_499, 2_500);
        assertThat(take(consume("n < 3"), 3)).containsExactly(0, 1, 2);
        assertThat(broker.spooled("q")).isEqualTo(2_495);
    }

    @Test
    void aLaterSelectorConsumerGetsItsMatchWhileAnotherConsumerIsIdle() {
        log(1_100, ReplayProgressTest::numbered);
        ConsumerSession idle = consume("");
        start(0);
        broker.awaitIdle();

        assertThat(take(consume("n = 1099"), 1)).containsExactly(1_099);
        assertThat(take(idle, 3)).containsExactly(0, 1, 2);
    }

    @Test
    void unmatchedMessagesOfAHigherPriorityDoNotStallTheReplay() {
        broker.change("q", EndpointAttributes.RESPECT_MSG_PRIORITY_ENABLED, true);
        log(30, n -> numbered(n).priority(n < 28 ? 9 : 0));
        ConsumerSession session = consume("JMSPriority = 0");

        start(0);

        assertThat(take(session, 2)).containsExactly(28, 29);
    }

    @Test
    void messagesInBackoffDoNotStallTheReplay() {
        broker.change("q", EndpointAttributes.REDELIVERY_DELAY_ENABLED, true);
        broker.change("q", EndpointAttributes.REDELIVERY_DELAY_ORDER_ENABLED, false);

        assertAllArriveWithoutAcknowledgement((session, delivery) -> session.apply(delivery, DeliveryAction.FAIL));
    }

    @Test
    void messagesThatCannotBeDeadLetteredDoNotStallTheReplay() {
        broker.createQueue("dead", queue().with(EndpointAttributes.INGRESS_ENABLED, false));
        broker.change("q", EndpointAttributes.DEAD_MSG_QUEUE, "dead");
        broker.change("q", EndpointAttributes.MAX_REDELIVERY, 1L);

        assertAllArriveWithoutAcknowledgement((session, delivery) -> session.apply(delivery, DeliveryAction.FAIL));
    }

    @Test
    void messagesInPreparedTransactionsDoNotStallTheReplay() {
        assertAllArriveWithoutAcknowledgement((session, delivery) -> broker.vpn
                .prepare(
                        new BranchId(1, new byte[] {Byte.parseByte(text(delivery))}, new byte[] {1}),
                        WorkUnit.acknowledging(delivery))
                .orThrow());
    }

    private void assertAllArriveWithoutAcknowledgement(BiConsumer<ConsumerSession, Delivery> deliveryAction) {
        log(12, n -> numbered(n).dmqEligible(true));
        ConsumerSession session = consume("");
        start(0);
        broker.publish(numbered(12).dmqEligible(true).build()).orThrow();

        for (int n = 0; n <= 12; n++) {
            Delivery delivery = next(session);
            assertThat(text(delivery)).isEqualTo("" + n);
            deliveryAction.accept(session, delivery);
        }
    }

    @Test
    void aConsumerThatAcknowledgesOnlyFullBatchesGetsItsWholeWindow() {
        broker.change("q", EndpointAttributes.MAX_DELIVERED_UNACKED_MSGS_PER_FLOW, 5_001L);
        log(5_003, ReplayProgressTest::numbered);
        ConsumerSession session = consume("");

        start(0);

        WorkUnit batch = new WorkUnit();
        IntStream.range(0, 5_001).forEach(n -> batch.acknowledge(next(session)));
        broker.awaitIdle();
        assertThat(receiveNow(session)).isNull();
        broker.vpn.commit(batch).orThrow();
        assertThat(take(session, 2)).containsExactly(5_001, 5_002);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void delayedCopiesWaitForTheirDeliveryTimeAndLaterOnesOvertakeThem(boolean restart) {
        long dueMillis = broker.clock.millis() + HOUR.toMillis();
        log(8, n -> numbered(n).deliveryTimeMillis(n < 6 ? dueMillis : 0));
        ConsumerSession session = consume("");
        start(0);
        broker.publish(numbered(8).build()).orThrow();
        assertThat(take(session, 3)).containsExactly(6, 7, 8);
        if (restart) {
            broker.checkpointWholeLog();
            broker = broker.restarted();
            session = consume("");
        }

        broker.clock.set(dueMillis - 1);
        assertThat(drain(session)).isEmpty();
        broker.clock.set(dueMillis);

        assertThat(drain(session)).containsExactly(0, 1, 2, 3, 4, 5);
        assertThat(state()).isEqualTo(ReplayState.COMPLETE);
    }

    @Test
    void aCancelledReplayRestoresTheDelayedOriginal() {
        broker.publish(numbered(0)
                .deliveryTimeMillis(broker.clock.millis() + HOUR.toMillis())
                .build());
        ConsumerSession session = consume("");
        start(0);
        assertThat(drain(session)).isEmpty();

        broker.replay().cancel(MANAGEMENT, EndpointKind.QUEUE, "q");

        assertThat(drain(session)).isEmpty();
        broker.clock.advance(HOUR);
        assertThat(drain(session)).containsExactly(0);
    }

    @Test
    void aSingleCopyFromTheLogWaitsForItsDeliveryTime() {
        broker.createQueue("other");
        long msgId = broker.publish(numbered(0)
                        .deliveryTimeMillis(broker.clock.millis() + HOUR.toMillis())
                        .build())
                .orThrow()
                .firstMsgId();
        ReplicationGroupMsgId id = new ReplicationGroupMsgId(broker.originBits(), msgId);

        broker.replay().copy(MANAGEMENT, id, EndpointKind.QUEUE, "other");
        broker = broker.restarted();

        ConsumerSession session = broker.consume("other");
        assertThat(drain(session)).isEmpty();
        broker.clock.advance(HOUR);
        assertThat(drain(session)).containsExactly(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"idle", "selector", "unbound", "restart"})
    void rateLimitAllowsNoBurstAfterAPause(String pause) {
        broker.change("q", EndpointAttributes.MAX_DELIVERED_UNACKED_MSGS_PER_FLOW, 10_000L);
        log(600, ReplayProgressTest::numbered);
        ConsumerSession session = consume(pause.equals("selector") ? "n >= 0" : "");
        start(20);
        assertThat(receiveFor(session, 2)).isBetween(40, 41);

        if (pause.equals("unbound")) {
            broker.change("q", EndpointAttributes.EGRESS_ENABLED, false);
        }
        for (int second = 0; second < 20; second++) {
            advanceClock(Duration.ofSeconds(1));
        }
        broker.change("q", EndpointAttributes.EGRESS_ENABLED, true);
        if (pause.equals("restart")) {
            broker = broker.restarted();
            session = consume("");
        }

        assertThat(receiveFor(session, 2)).isBetween(40, 60);
    }

    @Test
    void aQueueFullOfUnmatchedReplayedMessagesRaisesAnAlarmUntilThereIsRoom() {
        log(6, n -> numbered(n).bytes(new byte[300_000]));
        broker.change("q", EndpointAttributes.MAX_SPOOL_USAGE, 1L);
        ConsumerSession session = consume("n = 5");
        start(0);
        assertThat(drain(session)).isEmpty();
        assertThat(stallsAfter(Duration.ofSeconds(9))).isEmpty();

        assertThat(stallsAfter(Duration.ofSeconds(1)))
                .singleElement()
                .asString()
                .contains("maxMsgSpoolUsage");

        broker.change("q", EndpointAttributes.MAX_SPOOL_USAGE, 2L);
        assertThat(stallsAfter(Duration.ofSeconds(1))).isEmpty();
        assertThat(next(session).message().properties()).containsEntry("n", 5);
    }

    @Test
    void aReplayThatWaitsForQuotaFailsWhenTheLogIsTrimmedPastIt() {
        log(6, n -> numbered(n).bytes(new byte[300_000]));
        broker.change("q", EndpointAttributes.MAX_SPOOL_USAGE, 1L);
        ReplayLogSettings log =
                broker.administration.replayLogView().orElseThrow().settings();
        broker.administration.changeReplayLog(ReplayLogs.NAME, log.with(ReplayLogAttributes.MAX_SPOOL_USAGE, 3L), -1);
        start(0);
        broker.awaitIdle();

        broker.publish("other", "x".repeat(2_000_000)).orThrow();
        advanceClock(Duration.ofSeconds(1));

        assertThat(state()).isEqualTo(ReplayState.FAILED);
    }

    @Test
    void aReplayWithoutAConsumerFailsWhenTheLogIsTrimmedPastIt() {
        log(1_500, n -> numbered(n).bytes(new byte[1_000]));
        ReplayLogSettings log =
                broker.administration.replayLogView().orElseThrow().settings();
        broker.administration.changeReplayLog(ReplayLogs.NAME, log.with(ReplayLogAttributes.MAX_SPOOL_USAGE, 3L), -1);
        start(0);
        broker.awaitIdle();
        assertThat(state()).isEqualTo(ReplayState.ACTIVE);

        broker.publish("other", "x".repeat(2_500_000)).orThrow();
        advanceClock(Duration.ofSeconds(1));

        assertThat(broker.replay().status(MANAGEMENT, EndpointKind.QUEUE, "q"))
                .returns(ReplayState.FAILED, ReplayStatus::state)
                .returns(ReplayFailure.MESSAGE_UNAVAILABLE, ReplayStatus::lastFailure);
    }

    @Test
    void spaceReservedForLiveMessagesEvictsNoReplayedMessage() {
        log(6, n -> numbered(n).bytes(new byte[300_000]));
        broker.change("q", EndpointAttributes.MAX_SPOOL_USAGE, 1L);
        start(0);
        broker.awaitIdle();
        broker.change("q", EndpointAttributes.OVERFLOW_POLICY, OverflowPolicy.DISCARD_OLD);

        Message live = numbered(6).bytes(new byte[300_000]).build();
        broker.vpn
                .prepare(new BranchId(1, new byte[] {1}, new byte[] {1}), WorkUnit.publishing(live))
                .orThrow();
        advanceClock(Duration.ofSeconds(1));

        assertThat(next(consume("")).message().properties()).containsEntry("n", 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"nothing", "restart", "trim"})
    void aKeptBacklogThatFillsTheQueueWaitsUntilTheReplayedMessagesHaveLeft(String meanwhile) {
        log(5, ReplayProgressTest::third);
        broker.administration.messages(EndpointKind.QUEUE, "q").delete("n < 2");
        discardOldAboveThreeMessages();

        broker.replay()
                .start(
                        MANAGEMENT,
                        EndpointKind.QUEUE,
                        "q",
                        new ReplayRequest(new ReplayStart.Beginning(), new ReplayEnd.WholeLog(), 0, "n < 2", true));
        broker.awaitIdle();
        if (meanwhile.equals("restart")) {
            broker = broker.restarted();
        } else if (meanwhile.equals("trim")) {
            broker.publish("other", "later").orThrow();
            broker.administration
                    .replayLog()
                    .trimOlderThan(broker.clock.instant().plusSeconds(1));
        }
        advanceClock(Duration.ofSeconds(1));

        assertThat(stallsAfter(Duration.ofSeconds(10))).hasSize(1);
        assertThat(drain(consume(""))).containsExactly(0, 1, 2, 3, 4);
        assertThat(state()).isEqualTo(ReplayState.COMPLETE);
    }

    @Test
    void postponedMessagesEvictNoReplayedMessage() {
        log(4, ReplayProgressTest::third);
        discardOldAboveThreeMessages();
        start(0);
        log(3, n -> third(4 + n));
        ConsumerSession session = consume("");

        assertThat(take(session, 1)).containsExactly(0);
        advanceClock(Duration.ofSeconds(1));

        assertThat(drain(session)).containsExactly(1, 2, 3, 4, 5, 6);
    }

    @Test
    void loweringTheQuotaOfAnActiveReplayEvictsNothing() {
        log(8, ReplayProgressTest::third);
        broker.change("q", EndpointAttributes.MAX_SPOOL_USAGE, 2L);
        start(0);
        broker.awaitIdle();

        discardOldAboveThreeMessages();
        advanceClock(Duration.ofSeconds(1));

        assertThat(drain(consume(""))).containsExactly(0, 1, 2, 3, 4, 5, 6, 7);
    }

    /** A message that takes nearly a third of 1 MB. */
    private static MessageBuilder third(int n) {
        return numbered(n).text("0".repeat(300_000) + n);
    }

    private void discardOldAboveThreeMessages() {
        broker.change("q", EndpointAttributes.MAX_SPOOL_USAGE, 1L);
        broker.change("q", EndpointAttributes.OVERFLOW_POLICY, OverflowPolicy.DISCARD_OLD);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void expiryMakesNoRoomForMoreCopiesUntilAConsumerComes(boolean restarts) {
        log(3_000, ReplayProgressTest::numbered);
        broker.change("q", EndpointAttributes.RESPECT_TTL_ENABLED, true);
        broker.change("q", EndpointAttributes.MAX_TTL, 1L);
        broker.change("q", EndpointAttributes.MAX_DELIVERED_UNACKED_MSGS_PER_FLOW, 1_000L);
        start(0);

        for (int round = 0; round < 5; round++) {
            advanceClock(Duration.ofSeconds(2));
            broker = restarts ? broker.restarted() : broker;
        }
        advanceClock(Duration.ofSeconds(2));

        assertThat(broker.spooled(EndpointName.DEAD_MESSAGE_QUEUE.text())).isEqualTo(1_000);
        assertThat(drain(consume(""))).hasSize(2_000).startsWith(1_000);
    }

    @Test
    void aReplayWithoutAConsumerRaisesAnAlarmUntilItIsCancelled() {
        log(1_001, ReplayProgressTest::numbered);
        start(0);

        assertThat(stallsAfter(Duration.ofSeconds(10)))
                .singleElement()
                .asString()
                .contains("no active consumer");

        broker.replay().cancel(MANAGEMENT, EndpointKind.QUEUE, "q");
        assertThat(stallsAfter(Duration.ZERO)).isEmpty();
    }

    @Test
    void aSlowConsumerRaisesNoAlarmButOneThatStopsDoes() {
        broker.change("q", EndpointAttributes.MAX_DELIVERED_UNACKED_MSGS_PER_FLOW, 10L);
        log(30, ReplayProgressTest::numbered);
        ConsumerSession session = consume("");
        start(0);

        for (int i = 0; i < 3; i++) {
            take(session, 1);
            assertThat(stallsAfter(Duration.ofSeconds(45))).isEmpty();
        }

        assertThat(stallsAfter(Duration.ofSeconds(15)))
                .singleElement()
                .asString()
                .contains("acknowledge");
    }

    private static MessageBuilder numbered(int n) {
        return Message.to(TopicName.of("t"))
                .property("n", n)
                .correlationId("" + n)
                .text("" + n);
    }

    private void log(int count, IntFunction<MessageBuilder> message) {
        for (int from = 0; from < count; from += 250) {
            WorkUnit unit = new WorkUnit();
            IntStream.range(from, Math.min(count, from + 250))
                    .forEach(n -> unit.publish(message.apply(n).build()));
            broker.vpn.commit(unit).orThrow();
        }
    }

    private ConsumerSession consume(String selector) {
        return broker.bind(new BindRequest(
                        EndpointKind.QUEUE, "q", "test", selector, Prefetch.INHERIT, RedeliveryOverride.NONE))
                .openSession();
    }

    private void start(int ratePerSecond) {
        broker.replay()
                .start(
                        MANAGEMENT,
                        EndpointKind.QUEUE,
                        "q",
                        new ReplayRequest(new ReplayStart.Beginning(), new ReplayEnd.WholeLog(), ratePerSecond));
    }

    private ReplayState state() {
        return broker.replay().status(MANAGEMENT, EndpointKind.QUEUE, "q").state();
    }

    private List<Integer> take(ConsumerSession session, int count) {
        List<Integer> numbers = new ArrayList<>();
        while (numbers.size() < count) {
            Delivery delivery = next(session);
            numbers.add(Integer.valueOf(text(delivery)));
            broker.acknowledge(delivery);
        }
        return numbers;
    }

    /** Acknowledges everything that arrives while the clock stands still. */
    private List<Integer> drain(ConsumerSession session) {
        List<Integer> numbers = new ArrayList<>();
        int emptyPolls = 0;
        while (emptyPolls < 2) {
            broker.awaitIdle();
            List<String> texts = broker.drain(session);
            texts.forEach(text -> numbers.add(Integer.valueOf(text)));
            emptyPolls = texts.isEmpty() ? emptyPolls + 1 : 0;
        }
        broker.awaitIdle();
        return numbers;
    }

    private int receiveFor(ConsumerSession session, int seconds) {
        int received = drain(session).size();
        for (int step = 0; step < seconds * 10; step++) {
            broker.clock.advance(Duration.ofMillis(100));
            received += drain(session).size();
        }
        return received;
    }

    private void advanceClock(Duration time) {
        broker.awaitIdle();
        broker.clock.advance(time);
        broker.backgroundTasks.runAll();
        broker.awaitIdle();
    }

    private List<String> stallsAfter(Duration time) {
        advanceClock(time);
        return broker.checkAlarms().stream()
                .filter(alarm -> alarm.code().slug().equals("replay-stalled"))
                .map(AlarmView::detail)
                .toList();
    }
}
