package io.reprise.broker.engine.redelivery;

import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.engine.vpn.TestVpn.NOW;
import static io.reprise.broker.engine.vpn.TestVpn.SOON;
import static io.reprise.broker.engine.vpn.TestVpn.message;
import static io.reprise.broker.engine.vpn.TestVpn.next;
import static io.reprise.broker.engine.vpn.TestVpn.nextText;
import static io.reprise.broker.engine.vpn.TestVpn.queue;
import static io.reprise.broker.model.testing.Waits.SOON_SECONDS;
import static io.reprise.broker.model.testing.Waits.TOO_LATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ScriptedStore;
import io.reprise.broker.engine.fixture.TestSettings;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which deliveries count as attempts, and when a message is redelivered. */
class RedeliveryTest {
    private static final BranchId BRANCH = new BranchId(1, new byte[] {1}, new byte[] {2});
    /** Makes callers time out after one second. */
    private static final UnaryOperator<TestSettings> SHORT_TIMEOUT =
            settings -> settings.withPublishTimeout(Duration.ofSeconds(1));

    private TestVpn broker = TestVpn.start();

    @BeforeEach
    void createQueue() {
        broker.createQueue("q", queue().with(EndpointAttributes.ACCESS_TYPE, AccessType.NON_EXCLUSIVE), "q");
        broker.createQueue("out", "out");
    }

    @AfterEach
    void close() {
        broker.close();
    }

    @Test
    void failedAttemptIsCountedAndTheRedeliveryIsFlagged() {
        broker.publish("q", "m");
        ConsumerSession session = broker.consume("q");
        Delivery first = next(session);
        assertThat(first.deliveryCount()).isEqualTo(1);
        assertThat(first.redelivered()).isFalse();

        session.apply(first, DeliveryAction.FAIL);

        Delivery second = next(session);
        assertThat(second.deliveryCount()).isEqualTo(2);
        assertThat(second.redelivered()).isTrue();
        assertThat(broker.queueStatistics("q").redeliveredMsgs()).isEqualTo(1);
    }

    @Test
    void messageIsRedeliveredOnlyAfterItsCountIsStored() {
        broker.publish("q", "m");
        ConsumerSession session = broker.consume("q");
        Delivery first = next(session);
        ScriptedStore.Gate gate = broker.script.holdAppends();

        session.apply(first, DeliveryAction.FAIL);
        gate.awaitReached();

        assertThat(receive(session, NOW)).isNull();
        gate.open();
        assertThat(next(session).deliveryCount()).isEqualTo(2);
    }

    @Test
    void failingADeliveryTwiceCountsOnce() {
        broker.publish("q", "m");
        ConsumerSession session = broker.consume("q");
        Delivery first = next(session);

        session.apply(first, DeliveryAction.FAIL);
        session.apply(first, DeliveryAction.FAIL);
        session.close();

        ConsumerSession other = broker.consume("q");
        assertThat(next(other).deliveryCount()).isEqualTo(2);
        broker.awaitCommitter();
        assertThat(receive(other, NOW)).isNull();
    }

    @Test
    void returnedDeliveryIsUncountedAndKeepsItsPosition() {
        broker.publish("q", "a");
        broker.publish("q", "b");
        ConsumerSession session = broker.consume("q");
        Delivery first = next(session);

        session.apply(first, DeliveryAction.RELEASE);
        session.apply(first, DeliveryAction.FAIL);
        session.apply(first, DeliveryAction.RELEASE);

        Delivery again = next(session);
        assertThat(TestVpn.text(again)).isEqualTo("a");
        assertThat(again.deliveryCount()).isEqualTo(1);
        assertThat(nextText(session)).isEqualTo("b");
        assertThat(receive(session, NOW)).isNull();
    }

    @Test
    void closingASessionCountsAnAttemptForItsUnsettledDeliveries() {
        broker.publish("q", "a");
        broker.publish("q", "b");
        ConsumerSession session = broker.consume("q");
        Delivery acknowledged = next(session);
        next(session);
        broker.acknowledge(acknowledged);

        session.close();

        ConsumerSession other = broker.consume("q");
        broker.awaitCommitter();
        Delivery again = next(other);
        assertThat(TestVpn.text(again)).isEqualTo("b");
        assertThat(again.deliveryCount()).isEqualTo(2);
    }

    @Test
    void aClosedFlowsDeliveriesMayStillBeSettled() {
        broker.publish("q", "a");
        broker.publish("q", "b");
        ConsumerFlow flow = broker.bind("q");
        ConsumerSession session = flow.openSession();
        Delivery a = next(session);
        Delivery b = next(session);

        flow.close();

        assertThat(receive(session, SOON)).isNull();
        broker.acknowledge(a);
        session.apply(b, DeliveryAction.FAIL);
        assertThat(next(broker.consume("q")).deliveryCount()).isEqualTo(2);
        assertThat(broker.spooled("q")).isEqualTo(1);
    }

    @Test
    void aRestartKeepsCounts() {
        broker.publish("q", "m");
        ConsumerSession session = broker.consume("q");
        session.apply(next(session), DeliveryAction.FAIL);
        session.apply(next(session), DeliveryAction.FAIL);
        broker.awaitCommitter();

        broker = broker.restarted();
        broker.backgroundTasks.runAll();
        broker = broker.restarted();

        Delivery third = next(broker.consume("q"));
        assertThat(third.deliveryCount()).isEqualTo(3);
        assertThat(third.redelivered()).isTrue();
    }

    @Test
    void failureAfterATimedOutButStoredAcknowledgementIsIgnored() {
        broker.close();
        broker = TestVpn.start(SHORT_TIMEOUT);
        createQueue();
        broker.publish("q", "m");
        ConsumerSession session = broker.consume("q");
        Delivery delivery = next(session);
        ScriptedStore.Gate gate = broker.script.holdAppends();

        assertThat(broker.vpn.commit(WorkUnit.acknowledging(delivery))).isInstanceOf(CommitOutcome.Unknown.class);
        session.apply(delivery, DeliveryAction.FAIL);
        gate.open();
        broker.awaitCommitter();

        assertThat(broker.spooled("q")).isZero();
        assertThat(receive(session, NOW)).isNull();
        assertThat(broker.queueStatistics("q").inFlightMsgCount()).isZero();
    }

    @Test
    void failureAfterATimedOutAndUnstoredAcknowledgementRedelivers() {
        broker.close();
        broker = TestVpn.start(SHORT_TIMEOUT);
        createQueue();
        broker.publish("q", "m");
        ConsumerSession session = broker.consume("q");
        Delivery delivery = next(session);
        ScriptedStore.Gate gate = broker.script.holdAppends();

        assertThat(broker.vpn.commit(WorkUnit.acknowledging(delivery))).isInstanceOf(CommitOutcome.Unknown.class);
        broker.rows().refuseNextAppend("disk full");
        session.apply(delivery, DeliveryAction.FAIL);
        gate.open();

        assertThat(next(session).deliveryCount()).isEqualTo(2);
    }

    /**
     * Settlements are served before publishes. A failure must still not overtake an earlier transaction that publishes and
     * acknowledges, or the acknowledged message would be redelivered.
     */
    @Test
    void failureNeverOvertakesAnEarlierAcknowledgement() throws Exception {
        broker.publish("q", "m");
        ConsumerFlow flow = broker.bind("q");
        ConsumerSession session = flow.openSession();
        Delivery delivery = next(session);
        ScriptedStore.Gate gate = broker.script.holdAppends();
        PendingOutcome blocker = broker.vpn.submit(WorkUnit.publishing(message("elsewhere", "x")));
        gate.awaitReached();
        for (int i = 0; i < 6; i++) {
            // Fills the next commit, so that the transaction has to wait for the one after it.
            assertThat(broker.vpn.submit(WorkUnit.publishing(message("elsewhere", "x".repeat(250_000)))))
                    .isNotNull();
        }

        PendingOutcome unit = broker.vpn.submit(
                new WorkUnit().publish(message("out", "result")).acknowledge(delivery));
        session.close();
        flow.close();
        gate.open();

        blocker.await().orThrow();
        unit.await().orThrow();
        broker.awaitCommitter();
        assertThat(broker.spooled("q")).isZero();
        assertThat(broker.spooled("out")).isEqualTo(1);
        assertThat(receive(broker.consume("q"), NOW)).isNull();
    }

    @Test
    void attemptIsCountedIfItsSessionClosesAndItsTransactionIsRejected() {
        broker.publish("q", "m");
        ConsumerSession session = broker.consume("q");
        Delivery delivery = next(session);
        ScriptedStore.Gate gate = broker.script.holdAppends();
        PendingOutcome blocker = broker.vpn.submit(WorkUnit.publishing(message("elsewhere", "x")));
        gate.awaitReached();

        PendingOutcome unit = broker.vpn.submit(
                new WorkUnit().publish(message("#P2P/QUE/missing", "result")).acknowledge(delivery));
        session.close();
        gate.open();

        blocker.await().orThrow();
        assertThat(unit.await()).isInstanceOf(CommitOutcome.Rejected.class);
        assertThat(next(broker.consume("q")).deliveryCount()).isEqualTo(2);
    }

    @Test
    void failureThatCannotBeStoredIsStillRedeliveredAndCounted() {
        broker.publish("q", "m");
        ConsumerSession session = broker.consume("q");
        broker.rows().refuseNextAppend("disk full");

        session.apply(next(session), DeliveryAction.FAIL);

        Delivery second = next(session);
        assertThat(second.deliveryCount()).isEqualTo(2);
        session.apply(second, DeliveryAction.FAIL);
        broker.awaitCommitter();
        broker = broker.restarted();
        assertThat(next(broker.consume("q")).deliveryCount()).isEqualTo(3);
    }

    @Test
    void inDoubtMessageIsRedeliveredOnRollbackAndRemovedOnCommit() {
        broker.publish("q", "m");
        ConsumerSession session = broker.consume("q");
        broker.vpn.prepare(BRANCH, WorkUnit.acknowledging(next(session))).orThrow();
        assertThat(broker.queueStatistics("q").inDoubtMsgCount()).isEqualTo(1);
        assertThat(broker.queueStatistics("q").inFlightMsgCount()).isZero();
        assertThat(receive(session, NOW)).isNull();

        broker.vpn.rollbackPrepared(BRANCH).orThrow();

        Delivery again = next(session);
        assertThat(again.deliveryCount()).isEqualTo(2);
        broker.vpn.prepare(BRANCH, WorkUnit.acknowledging(again)).orThrow();
        broker.vpn.commitPrepared(BRANCH).orThrow();
        assertThat(broker.spooled("q")).isZero();
    }

    @Test
    void closingASessionDoesNotRedeliverAnInDoubtMessage() {
        broker.publish("q", "m");
        ConsumerSession session = broker.consume("q");
        Delivery delivery = next(session);
        broker.vpn.prepare(BRANCH, WorkUnit.acknowledging(delivery)).orThrow();

        session.apply(delivery, DeliveryAction.FAIL);
        session.close();
        broker.awaitCommitter();

        ConsumerSession other = broker.consume("q");
        assertThat(receive(other, NOW)).isNull();
        broker.vpn.rollbackPrepared(BRANCH).orThrow();
        assertThat(next(other).deliveryCount()).isEqualTo(2);
    }

    @Test
    void rejectsAnAcknowledgementAfterAFailureAndIgnoresARepeatedOne() {
        broker.publish("q", "m");
        ConsumerSession session = broker.consume("q");
        Delivery first = next(session);
        session.apply(first, DeliveryAction.FAIL);
        Delivery second = next(session);

        assertThat(broker.vpn.commit(WorkUnit.acknowledging(first))).isInstanceOf(CommitOutcome.Rejected.class);

        assertThat(broker.spooled("q")).isEqualTo(1);
        assertThat(broker.queueStatistics("q").inFlightMsgCount()).isEqualTo(1);
        broker.acknowledge(second);
        broker.acknowledge(second);
        assertThat(broker.spooled("q")).isZero();
        assertThat(broker.queueStatistics("q").acknowledgedMsgs()).isEqualTo(1);
    }

    @Test
    void purgeKeepsMessagesInFlightAndLaterMessages() {
        for (int i = 0; i < 1_500; i++) {
            broker.vpn.submit(WorkUnit.publishing(message("q", "m" + i)));
        }
        broker.awaitCommitter();
        ConsumerSession session = broker.consume("q");
        Delivery inFlight = next(session);

        assertThat(broker.administration.purge(EndpointKind.QUEUE, "q")).isEqualTo(1_499);

        session.apply(inFlight, DeliveryAction.FAIL);
        assertThat(next(session).deliveryCount()).isEqualTo(2);
        broker.acknowledge(broker.publishAndReceive(session, "q", "after"));
        assertThat(broker.spooled("q")).isEqualTo(1);
    }

    /**
     * A purge that times out must not make its messages deliverable again, because their removal may still be stored.
     */
    @Test
    void timedOutPurgeDoesNotRedeliverRemovedMessages() throws Exception {
        broker.close();
        broker = TestVpn.start(SHORT_TIMEOUT);
        createQueue();
        broker.publish("q", "m");
        ScriptedStore.Gate gate = broker.script.holdAppends();
        Future<String> purge = broker.inBackground(() -> {
            try {
                return "purged " + broker.administration.purge(EndpointKind.QUEUE, "q");
            } catch (RuntimeException e) {
                return e.getMessage();
            }
        });
        gate.awaitReached();
        assertThat(purge.get(SOON_SECONDS, TimeUnit.SECONDS)).contains("did not answer");

        ConsumerSession session = broker.consume("q");
        assertThat(receive(session, NOW)).isNull();
        gate.open();
        broker.awaitCommitter();

        assertThat(receive(session, NOW)).isNull();
        assertThat(broker.spooled("q")).isZero();
    }

    @Test
    void rejectedPurgeLeavesAllMessagesDeliverable() {
        broker.publish("q", "m");
        broker.rows().refuseNextAppend("disk full");

        org.assertj.core.api.Assertions.assertThatThrownBy(() -> broker.administration.purge(EndpointKind.QUEUE, "q"))
                .hasMessageContaining("disk full");

        assertThat(nextText(broker.consume("q"))).isEqualTo("m");
    }

    @Test
    void aStalePrepareDuringARefusedPurgeLeavesEveryMessageAvailable() throws Exception {
        broker.close();
        broker = TestVpn.start(settings -> settings.withCacheBytes(0));
        createQueue();
        broker.publish("q", "m1");
        broker.publish("q", "m2");
        Delivery staleDelivery = next(broker.consume("q"));
        broker.script.interceptNextAppend(ScriptedStore.Script.THROW_AFTER_STORING);
        broker.publish("elsewhere", "x");
        broker.awaitServing();
        broker.awaitCommitter();
        ScriptedStore.Gate reading = broker.script.holdReads();
        Future<Boolean> purge = broker.inBackground(() -> {
            try {
                return broker.administration.purge(EndpointKind.QUEUE, "q") < 0;
            } catch (RuntimeException e) {
                return true;
            }
        });
        reading.awaitReached();
        assertThat(broker.vpn.prepare(BRANCH, WorkUnit.acknowledging(staleDelivery)))
                .isInstanceOf(CommitOutcome.Rejected.class);

        broker.rows().refuseNextAppend("disk full");
        reading.open();

        assertThat(purge.get(SOON_SECONDS, TimeUnit.SECONDS)).as("refused").isTrue();
        ConsumerSession other = broker.consume("q");
        assertThat(nextText(other)).isEqualTo("m1");
        assertThat(nextText(other)).isEqualTo("m2");
        assertThat(receive(other, NOW)).isNull();
    }

    @Test
    void closingASessionDuringReceiveReturnsNullAndLosesNothing() throws Exception {
        ConsumerSession session = broker.consume("q");
        Future<Delivery> receiving = broker.inBackground(() -> receive(session, TOO_LATE));

        session.close();

        assertThat(receiving.get(SOON_SECONDS, TimeUnit.SECONDS)).isNull();
        broker.publish("q", "m");
        assertThat(nextText(broker.consume("q"))).isEqualTo("m");
    }

    /** Otherwise the message would stay in flight on a closed session. */
    @Test
    void closingASessionDuringABodyReadReturnsTheMessageUncounted() throws Exception {
        broker.close();
        broker = TestVpn.start(settings -> settings.withCacheBytes(0));
        createQueue();
        broker.publish("q", "m");
        ConsumerSession session = broker.consume("q");
        ScriptedStore.Gate gate = broker.script.holdReads();
        Future<Delivery> receiving = broker.inBackground(() -> receive(session, TOO_LATE));
        gate.awaitReached();

        session.close();
        gate.open();

        assertThat(receiving.get(SOON_SECONDS, TimeUnit.SECONDS)).isNull();
        assertThat(broker.queueStatistics("q").inFlightMsgCount()).isZero();
        assertThat(next(broker.consume("q")).deliveryCount()).isEqualTo(1);
    }

    @Test
    void messageIsNotDeliveredIfItsQueueIsDeletedDuringTheRead() throws Exception {
        broker.close();
        broker = TestVpn.start(settings -> settings.withCacheBytes(0));
        createQueue();
        broker.publish("q", "m");
        ConsumerSession session = broker.consume("q");
        ScriptedStore.Gate gate = broker.script.holdReads();
        Future<Delivery> receiving = broker.inBackground(() -> receive(session, TOO_LATE));
        gate.awaitReached();

        broker.administration.deleteEndpoint(EndpointKind.QUEUE, "q");
        gate.open();

        assertThat(receiving.get(SOON_SECONDS, TimeUnit.SECONDS)).isNull();
    }

    @Test
    void interruptedReceiveReturnsNullAndKeepsTheInterruptFlag() throws Exception {
        ConsumerSession session = broker.consume("q");
        Future<Boolean> receiving = broker.inBackground(() -> {
            Thread.currentThread().interrupt();
            return receive(session, TOO_LATE) == null && Thread.interrupted();
        });

        assertThat(receiving.get(SOON_SECONDS, TimeUnit.SECONDS)).isTrue();
    }
}
