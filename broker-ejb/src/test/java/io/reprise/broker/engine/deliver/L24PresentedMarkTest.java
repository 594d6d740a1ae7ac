package io.reprise.broker.engine.deliver;

import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.engine.vpn.TestVpn.NOW;
import static io.reprise.broker.engine.vpn.TestVpn.next;
import static io.reprise.broker.engine.vpn.TestVpn.queue;
import static io.reprise.broker.engine.vpn.TestVpn.text;
import static io.reprise.broker.model.testing.Waits.SOON_SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ScriptedStore;
import io.reprise.broker.engine.log.Effect.Presented;
import io.reprise.broker.engine.store.AppendResult;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests which deliveries count as attempts after a crash: those that were passed to application code, and no others [LOG.md L24].
 *
 * <p>A <em>mark</em> records such a delivery in the database log. It is normally written only if the delivery stays unsettled for
 * a while. After a crash, messages that may have been delivered are <em>suspect</em>, and are marked before their next delivery.
 */
class L24PresentedMarkTest {
    private static final Duration NEVER = Duration.ofDays(1);

    private TestVpn broker = start(Duration.ZERO, Duration.ofMillis(1));

    private static TestVpn start(Duration minMarkAge, Duration forcedMarkAge) {
        TestVpn started = TestVpn.start(settings -> settings.withMarkAges(minMarkAge, forcedMarkAge));
        started.createQueue("q", queue().with(EndpointAttributes.DEAD_MSG_QUEUE, ""), "q");
        return started;
    }

    private void restartWithoutTimedMarks() {
        broker.close();
        broker = start(NEVER, NEVER);
    }

    @AfterEach
    void close() {
        broker.close();
    }

    /** Simulates {@code kill -9}: nothing more is written, and a new owner recovers. */
    private void crash() {
        broker.script.interceptNextAppend(
                (entry, realAppend) -> AppendResult.of(AppendResult.Kind.ABANDONED, "the broker dies"));
        broker.vpn.submit(WorkUnit.publishing(TestVpn.message("nobody's", "x"))).await();
        broker.awaitServing();
        broker.awaitCommitter();
    }

    private void awaitMark(Delivery delivery) {
        long endpointId = broker.endpointId("q");
        Awaitility.await()
                .atMost(TestVpn.SOON)
                .pollInterval(Duration.ofMillis(1))
                .until(() -> broker.core()
                        .callOnCommitter(state -> Objects.requireNonNull(state.endpoint(endpointId))
                                        .presented(delivery.msgId())
                                > 0));
    }

    @Test
    void crashCountsAnAttemptOnlyForTheMessageThatTheApplicationReceived() {
        broker.publish("q", "m1");
        broker.publish("q", "m2");
        awaitMark(next(broker.consume("q")));

        crash();

        ConsumerSession after = broker.consume("q");
        Delivery first = next(after);
        assertThat(text(first)).isEqualTo("m1");
        assertThat(first.deliveryCount()).isEqualTo(2);
        assertThat(first.redelivered()).isTrue();
        Delivery second = next(after);
        assertThat(second.deliveryCount()).isEqualTo(1);
        assertThat(second.redelivered()).isFalse();
    }

    @Test
    void deadLetterWhoseOnlyAttemptWasInterruptedNamesTheCrash() {
        broker.change("q", EndpointAttributes.DEAD_MSG_QUEUE, "#DEAD_MSG_QUEUE");
        broker.change("q", EndpointAttributes.MAX_REDELIVERY, 1L);
        broker.publish("q", "interrupted");
        broker.publish("q", "next");
        awaitMark(next(broker.consume("q")));

        crash();

        assertThat(text(next(broker.consume("q")))).isEqualTo("next");
        broker.awaitCommitter();
        assertThat(broker.administration
                        .messages(EndpointKind.QUEUE, "#DEAD_MSG_QUEUE")
                        .after(0, 9))
                .singleElement()
                .satisfies(dead -> assertThat(dead.lastFailure().map(DeliveryFailure::summary))
                        .hasValue("A crash or failover of the broker interrupted the delivery"));
    }

    @Test
    void prefetchedMessagesAreNeverCounted() {
        for (int i = 0; i < 5; i++) {
            broker.publish("q", "m" + i);
        }
        awaitMark(next(broker.consume("q")));
        assertThat(broker.queueStatistics("q").bufferedMsgCount()).isEqualTo(4);

        crash();
        crash();

        ConsumerSession after = broker.consume("q");
        assertThat(next(after).deliveryCount()).isEqualTo(2);
        for (int i = 1; i < 5; i++) {
            assertThat(next(after).deliveryCount()).isEqualTo(1);
        }
    }

    @Test
    void deliveryNotYetRecordedInTheLogIsUncountedOnlyInTheFirstCrash() {
        restartWithoutTimedMarks();
        broker.publish("q", "m");
        assertThat(next(broker.consume("q")).deliveryCount()).isEqualTo(1);
        crash();
        assertThat(next(broker.consume("q")).deliveryCount()).as("missed once").isEqualTo(1);
        crash();
        assertThat(next(broker.consume("q")).deliveryCount())
                .as("suspect, so marked first")
                .isEqualTo(2);
        crash();

        assertThat(next(broker.consume("q")).deliveryCount()).isEqualTo(3);
    }

    @Test
    void messagePublishedAfterTheCrashIsNotSuspect() {
        restartWithoutTimedMarks();
        broker.publish("q", "before");
        crash();
        broker.publish("q", "after");
        ConsumerSession session = broker.consume("q");
        broker.acknowledge(next(session));
        long commits = broker.lastCommitNo();

        next(session);

        broker.awaitCommitter();
        assertThat(broker.lastCommitNo()).as("nothing was written for it").isEqualTo(commits);
    }

    @Test
    void aFastDeliveryIsNotRecordedInTheLog() {
        restartWithoutTimedMarks();
        ConsumerSession session = broker.consume("q");
        Delivery delivery = broker.publishAndReceive(session, "q", "m");
        long commits = broker.lastCommitNo();

        broker.acknowledge(delivery);

        assertThat(broker.lastCommitNo()).isEqualTo(commits + 1);
    }

    @Test
    void returnedDeliveryIsNotCountedEvenIfTheLogRecordedIt() {
        broker.publish("q", "m");
        ConsumerSession session = broker.consume("q");
        Delivery delivery = next(session);
        awaitMark(delivery);

        session.apply(delivery, DeliveryAction.RELEASE);
        broker.awaitCommitter();
        crash();

        assertThat(next(broker.consume("q")).deliveryCount()).isEqualTo(1);
    }

    /** The session must not receive the next message while the removal of the mark is being stored. */
    @Test
    void returnedDeliveryKeepsItsPositionEvenIfTheLogRecordedIt() {
        broker.publish("q", "m1");
        broker.publish("q", "m2");
        ConsumerSession session = broker.consume("q");
        Delivery delivery = next(session);
        awaitMark(delivery);
        ScriptedStore.Gate gate = broker.script.holdAppends();

        session.apply(delivery, DeliveryAction.RELEASE);

        assertThat(receive(session, NOW)).isNull();
        gate.open();
        Delivery again = next(session);
        assertThat(text(again)).isEqualTo("m1");
        assertThat(again.deliveryCount()).isEqualTo(1);
        assertThat(text(next(session))).isEqualTo("m2");
    }

    @Test
    void anInDoubtBranchCountsOnlyWhenItIsRolledBack() {
        BranchId branch = new BranchId(1, new byte[] {1}, new byte[] {1});
        broker.publish("q", "m");
        Delivery delivery = next(broker.consume("q"));
        awaitMark(delivery);
        broker.vpn.prepare(branch, WorkUnit.acknowledging(delivery)).orThrow();

        crash();
        ConsumerSession after = broker.consume("q");
        assertThat(receive(after, NOW)).isNull();
        broker.vpn.rollbackPrepared(branch).orThrow();

        assertThat(next(after).deliveryCount()).isEqualTo(2);
    }

    @Test
    void noMessageIsSuspectAfterACleanStop() {
        restartWithoutTimedMarks();
        broker.publish("q", "m");
        ConsumerSession session = broker.consume("q");
        session.apply(next(session), DeliveryAction.RELEASE);
        broker.drainForStop(TestVpn.SOON);
        broker = broker.restarted();
        long commits = broker.lastCommitNo();

        next(broker.consume("q"));

        broker.awaitCommitter();
        // The broker again stores up to which id it may deliver, but it marks no delivery.
        assertThat(broker.entriesFrom(commits + 1))
                .allSatisfy(entry -> assertThat(entry.effects()).noneMatch(effect -> effect instanceof Presented));
    }

    /** A stop that times out must also count the deliveries that are too recent to be marked. */
    @Test
    void stopWithoutAGracePeriodCountsDeliveriesInProgress() {
        restartWithoutTimedMarks();
        broker.publish("q", "m");
        next(broker.consume("q"));

        broker.drainForStop(Duration.ZERO);
        broker = broker.restarted();

        assertThat(next(broker.consume("q")).deliveryCount()).isEqualTo(2);
    }

    @Test
    void deliveryCountsSurviveCleanRestartsAndCrashes() {
        broker.publish("q", "m");
        ConsumerSession session = broker.consume("q");
        session.apply(next(session), DeliveryAction.FAIL);
        broker.awaitCommitter();

        broker = broker.restarted();
        crash();

        assertThat(next(broker.consume("q")).deliveryCount()).isEqualTo(2);
    }

    private void rejectEntryAfterTheBlockedOne() {
        broker.script.interceptNextAppend((entry, realAppend) -> {
            broker.rows().refuseNextAppend("disk full");
            return realAppend.get();
        });
    }

    /**
     * The mark falls due while the delivery's acknowledgement waits to be committed. It must still be written after that commit
     * is rejected.
     */
    @Test
    void deliveryIsStillRecordedIfItsTransactionIsRejected() {
        broker.publish("q", "m");
        ScriptedStore.Gate gate = broker.holdCommitter();
        Delivery delivery = next(broker.consume("q"));
        PendingOutcome unit = broker.vpn.submit(WorkUnit.acknowledging(delivery));
        rejectEntryAfterTheBlockedOne();
        gate.open();
        assertThat(unit.await()).isInstanceOf(CommitOutcome.Rejected.class);

        awaitMark(delivery);

        crash();
        assertThat(next(broker.consume("q")).deliveryCount()).isEqualTo(2);
    }

    /**
     * The mark falls due while a newer value is about to replace the message. It must still be written after that commit is
     * rejected.
     */
    @Test
    void deliveryIsStillRecordedIfItsLastValueReplacementIsRejected() {
        broker.change("q", EndpointAttributes.MAX_SPOOL_USAGE, 0L);
        broker.publish("q", "m");
        ScriptedStore.Gate gate = broker.holdCommitter();
        Delivery delivery = next(broker.consume("q"));
        PendingOutcome newer = broker.vpn.submit(WorkUnit.publishing(TestVpn.message("q", "newer")));
        rejectEntryAfterTheBlockedOne();
        gate.open();
        assertThat(newer.await()).isInstanceOf(CommitOutcome.Rejected.class);

        awaitMark(delivery);
    }

    /**
     * A session claims the message before recovery has stored the attempt that the crash interrupted. Storing that attempt must
     * not take the message from the session and leave the session's new mark behind.
     */
    @Test
    void receiveDuringTheCountOfInterruptedDeliveriesAddsNoAttempt() throws Exception {
        broker.publish("q", "m");
        awaitMark(next(broker.consume("q")));
        ScriptedStore.Gate gate = crashAndBlockTheNextEntry();
        ConsumerSession session = broker.consume("q");
        Future<Delivery> receiving = broker.inBackground(() -> receive(session, NOW));
        broker.awaitQueuedOperations(1);

        session.close();
        gate.open();
        assertThat(receiving.get(SOON_SECONDS, TimeUnit.SECONDS)).isNull();
        broker.awaitCommitter();

        crash();
        assertThat(next(broker.consume("q")).deliveryCount())
                .as("one was made, and then the session was closed before the next")
                .isEqualTo(2);
    }

    private ScriptedStore.Gate crashAndBlockTheNextEntry() {
        ScriptedStore.Gate[] gate = new ScriptedStore.Gate[1];
        broker.script.interceptNextAppend((entry, realAppend) -> {
            gate[0] = broker.script.holdAppends();
            return AppendResult.of(AppendResult.Kind.ABANDONED, "the broker dies");
        });
        broker.vpn.submit(WorkUnit.publishing(TestVpn.message("nobody's", "x"))).await();
        broker.awaitServing();
        gate[0].awaitReached();
        return gate[0];
    }

    @Test
    void onlyTheHeadOfALargeBacklogIsSuspectAfterACrash() {
        restartWithoutTimedMarks();
        for (int i = 0; i < 3_000; i++) {
            broker.publish("q", "m" + i);
        }
        broker.acknowledge(next(broker.consume("q")));
        crash();
        long endpointId = broker.endpointId("q");

        long suspectUpTo = broker.core()
                .callOnCommitter(state ->
                        Objects.requireNonNull(state.endpoint(endpointId)).suspectUpTo(4));

        assertThat(suspectUpTo).isBetween(1L, 2_000L);
    }

    /**
     * After taking a message, the adapter may still wait for a transaction and a free bean. A kill during that wait
     * must not count as an attempt.
     */
    @Test
    void deliveryThatNeverReachedTheApplicationIsNotCountedAfterACrash() {
        broker.publish("q", "m1");
        broker.publish("q", "m2");
        ConsumerSession session = broker.consume("q");
        Delivery taken = Objects.requireNonNull(session.take(TestVpn.SOON));
        assertThat(text(taken)).isEqualTo("m1");
        // Once a later delivery is marked, the first one would have been marked too.
        Delivery other = Objects.requireNonNull(session.take(TestVpn.SOON));
        assertThat(session.present(other)).isTrue();
        awaitMark(other);

        crash();

        ConsumerSession after = broker.consume("q");
        assertThat(next(after).deliveryCount()).as("merely taken").isEqualTo(1);
        assertThat(next(after).deliveryCount()).as("presented").isEqualTo(2);
    }

    @Test
    void deliveryThatNeverReachedTheApplicationIsUncountedOnFailureOrClose() {
        broker.publish("q", "m");
        ConsumerSession session = broker.consume("q");
        Delivery taken = Objects.requireNonNull(session.take(TestVpn.SOON));
        session.apply(taken, DeliveryAction.FAIL);
        taken = Objects.requireNonNull(session.take(TestVpn.SOON));
        assertThat(taken.deliveryCount()).isEqualTo(1);

        session.close();

        assertThat(session.present(taken)).isFalse();
        assertThat(broker.queueStatistics("q").inFlightMsgCount()).isZero();
    }

    @Test
    void suspectMessageIsRecordedOnlyWhenItReachesTheApplication() {
        restartWithoutTimedMarks();
        broker.publish("q", "m");
        crash();
        ConsumerSession session = broker.consume("q");
        Delivery taken = Objects.requireNonNull(session.take(TestVpn.SOON));
        crash();
        session = broker.consume("q");
        taken = Objects.requireNonNull(session.take(TestVpn.SOON));
        assertThat(taken.deliveryCount()).as("only taken before").isEqualTo(1);
        assertThat(session.present(taken)).isTrue();

        crash();

        assertThat(next(broker.consume("q")).deliveryCount()).isEqualTo(2);
    }
}
