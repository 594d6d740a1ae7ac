package io.reprise.broker.engine.commit;

import static io.reprise.broker.engine.vpn.TestVpn.message;
import static io.reprise.broker.engine.vpn.TestVpn.next;
import static io.reprise.broker.model.testing.Waits.SOON_SECONDS;
import static io.reprise.broker.model.testing.Waits.TOO_LATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ScriptedStore;
import io.reprise.broker.engine.log.Effect.Removed;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.Publisher;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.QueuedPublisher;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the input queues of the {@link Committer}, the thread that writes batches of operations as log entries. Publishes and
 * settlements have separate queues, and a timeout can withdraw only an operation that is still queued [LOG.md L5].
 */
class L5IntakeTest {
    private TestVpn broker = TestVpn.start();

    @AfterEach
    void close() {
        broker.close();
    }

    private void startWith(Duration publishTimeout, int intakeKib) {
        broker.close();
        broker = TestVpn.start(
                settings -> settings.withPublishTimeout(publishTimeout).withIntakeKib(intakeKib));
        broker.createQueue("q", "q");
    }

    private static void assertBackPressure(CommitOutcome outcome) {
        assertThat(outcome)
                .isInstanceOfSatisfying(
                        Rejected.class, rejected -> assertThat(rejected.code()).isEqualTo(ErrorCode.BACK_PRESSURE));
    }

    @Test
    void fullInputQueueBlocksPublishesButNotAcknowledgements() throws Exception {
        startWith(TOO_LATE, 64);
        broker.publish("q", "m");
        ConsumerSession session = broker.consume("q");
        Delivery delivery = next(session);
        long from = broker.lastCommitNo() + 2;
        ScriptedStore.Gate gate = broker.holdCommitter();
        List<PendingOutcome> publishes = new ArrayList<>();
        for (int i = 0; i < 64; i++) {
            publishes.add(broker.vpn.submit(WorkUnit.publishing(message("q", "p" + i))));
        }
        Future<PendingOutcome> waiting =
                broker.inBackground(() -> broker.vpn.submit(WorkUnit.publishing(message("q", "no room"))));

        PendingOutcome ack = broker.vpn.submit(WorkUnit.acknowledging(delivery));

        assertThat(waiting.isDone()).isFalse();
        gate.open();
        ack.await().orThrow();
        publishes.forEach(publish -> publish.await().orThrow());
        waiting.get(SOON_SECONDS, TimeUnit.SECONDS).await().orThrow();
        EntryHead first = broker.entriesFrom(from).get(0);
        assertThat(first.effects()).hasAtLeastOneElementOfType(Removed.class);
        assertThat(broker.spooled("q")).isEqualTo(65);
    }

    @Test
    void anAcknowledgementThatNobodyAwaitsIsStoredWithoutOtherTraffic() {
        broker.createQueue("q", "q");
        Delivery delivery = broker.publishAndReceive(broker.consume("q"), "q", "m");

        broker.vpn.submit(WorkUnit.acknowledging(delivery).unawaited()).await().orThrow();

        assertThat(broker.spooled("q")).isZero();
    }

    @Test
    void anAcknowledgementIsDeferredOnlyIfNoMessageCanWaitForIt() {
        broker.createQueue("free", "free");
        broker.createQueue("full", TestVpn.queue().with(Map.of("maxDeliveredUnackedMsgsPerFlow", 1L)), "full");
        broker.createQueue("grouped", "grouped");
        broker.publish(Message.to(TopicName.of("grouped"))
                        .property("JMSXGroupID", "1")
                        .build())
                .orThrow();

        assertThat(Stream.of("free", "full", "grouped").filter(queue -> {
                    Delivery delivery = broker.publishAndReceive(broker.consume(queue), queue, "m");
                    return ((Operation) broker.vpn.submit(
                                    WorkUnit.acknowledging(delivery).unawaited()))
                            .isDeferrable();
                }))
                .containsExactly("free");
    }

    @Test
    void aPublishThatCouldBlockIsQueuedAndLaterOnesStayBehindIt() {
        broker.createQueue("q", "q");
        Queue<Runnable> tasks = new ArrayDeque<>();
        Publisher publisher = QueuedPublisher.eager(broker::vpn, tasks::add);

        publisher.submit(WorkUnit.publishing(message("q", "small"))).await().orThrow();
        publisher.submit(WorkUnit.publishing(message("q", "x".repeat(300_000))));
        PendingOutcome last = publisher.submit(WorkUnit.publishing(message("q", "last")));

        assertThat(broker.spooled("q")).isOne();
        tasks.remove().run();
        last.await().orThrow();
        assertThat(broker.drain(broker.consume("q"))).extracting(String::length).containsExactly(5, 300_000, 4);
    }

    @Test
    void submittingWithoutBlockingLeavesHalfOfTheInputQueueFree() {
        startWith(TOO_LATE, 64);
        ScriptedStore.Gate gate = broker.holdCommitter();

        long submitted = Stream.generate(() -> broker.vpn.trySubmit(WorkUnit.publishing(message("q", "m"))))
                .limit(100)
                .takeWhile(Objects::nonNull)
                .count();

        gate.open();
        assertThat(submitted).isEqualTo(32);
        broker.publish("q", "last").orThrow();
        assertThat(broker.spooled("q")).isEqualTo(33);
    }

    @Test
    void acknowledgementsAreServedBeforePublishesThatCameEarlier() {
        broker.createQueue("q", "q");
        broker.publish("q", "m");
        Delivery delivery = next(broker.consume("q"));
        long from = broker.lastCommitNo() + 2;
        ScriptedStore.Gate gate = broker.holdCommitter();
        String large = "x".repeat(200_000);
        List<PendingOutcome> publishes = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            publishes.add(broker.vpn.submit(WorkUnit.publishing(message("q", large))));
        }
        PendingOutcome ack = broker.vpn.submit(WorkUnit.acknowledging(delivery));
        gate.open();

        ack.await().orThrow();
        publishes.forEach(publish -> publish.await().orThrow());
        List<EntryHead> entries = broker.entriesFrom(from);
        assertThat(entries).hasSizeGreaterThan(2);
        assertThat(entries.get(0).effects()).hasAtLeastOneElementOfType(Removed.class);
    }

    @Test
    void publishThatTimesOutOnAFullInputQueueIsRejectedAndNotStored() {
        startWith(Duration.ofSeconds(1), 4);
        ScriptedStore.Gate gate = broker.holdCommitter();
        for (int i = 0; i < 4; i++) {
            assertThat(broker.vpn.submit(WorkUnit.publishing(message("elsewhere", "x"))))
                    .isNotNull();
        }

        CommitOutcome outcome = broker.publish("q", "no room");

        assertBackPressure(outcome);
        gate.open();
        broker.awaitCommitter();
        assertThat(broker.spooled("q")).isZero();
    }

    @Test
    void timeoutWithdrawsAQueuedOperation() {
        startWith(Duration.ofSeconds(1), 1_000);
        ScriptedStore.Gate gate = broker.holdCommitter();

        CommitOutcome outcome = broker.publish("q", "too late");

        assertBackPressure(outcome);
        gate.open();
        broker.awaitCommitter();
        assertThat(broker.spooled("q")).isZero();
    }

    @Test
    void operationInProgressHasAnUnknownOutcomeAtTheTimeoutAndCompletesLater() {
        startWith(Duration.ofSeconds(1), 1_000);
        ScriptedStore.Gate gate = broker.script.holdAppends();
        PendingOutcome pending = broker.vpn.submit(WorkUnit.publishing(message("q", "m")));
        gate.awaitReached();

        assertThat(pending.await()).isInstanceOf(CommitOutcome.Unknown.class);

        CompletableFuture<CommitOutcome> later = new CompletableFuture<>();
        pending.whenSettled(Runnable::run, later::complete);
        gate.open();
        assertThat(later.join()).isInstanceOf(Stored.class);
        assertThat(pending.await()).isInstanceOf(Stored.class);
        assertThat(broker.spooled("q")).isEqualTo(1);
    }

    @Test
    void callbacksDoNotRunOnTheCommitterThread() throws Exception {
        broker.createQueue("q", "q");
        CompletableFuture<String> wokenBy = new CompletableFuture<>();
        CompletableFuture<String> settledBy = new CompletableFuture<>();
        ConsumerSession session = broker.consume("q");
        session.whenAvailable(() -> wokenBy.complete(Thread.currentThread().getName()));
        ScriptedStore.Gate gate = broker.script.holdAppends();

        PendingOutcome pending = broker.vpn.submit(WorkUnit.publishing(message("q", "m")));
        pending.whenSettled(
                broker.backgroundTasks,
                outcome -> settledBy.complete(Thread.currentThread().getName()));
        gate.open();

        assertThat(wokenBy.get(SOON_SECONDS, TimeUnit.SECONDS)).isEqualTo("background");
        assertThat(settledBy.get(SOON_SECONDS, TimeUnit.SECONDS)).isEqualTo("background");
    }

    /** Blocked publishers must wake immediately, not at the end of their publish timeout. */
    @Test
    void blockedPublisherIsRejectedWhenTheVpnStops() throws Exception {
        startWith(TOO_LATE, 4);
        ScriptedStore.Gate gate = broker.holdCommitter();
        for (int i = 0; i < 4; i++) {
            assertThat(broker.vpn.submit(WorkUnit.publishing(message("elsewhere", "x"))))
                    .isNotNull();
        }
        Future<CommitOutcome> waiting = broker.inBackground(() -> broker.publish("q", "no room"));

        broker.core().close(new Rejected(ErrorCode.VPN_DOWN, "stopping"));

        assertThat(waiting.get(SOON_SECONDS, TimeUnit.SECONDS))
                .isInstanceOfSatisfying(
                        Rejected.class, rejected -> assertThat(rejected.code()).isEqualTo(ErrorCode.VPN_DOWN));
        gate.open();
    }

    /**
     * Rejected operations add nothing to an entry. They must still count towards the batch limit, or a stream of them
     * would delay the write indefinitely.
     */
    @Test
    void floodOfRejectionsDoesNotStarveTheWriteOfAnEntry() {
        broker.createQueue("q", "q");
        ScriptedStore.Gate gate = broker.holdCommitter();
        PendingOutcome good = broker.vpn.submit(WorkUnit.publishing(message("q", "m")));
        AtomicInteger refused = new AtomicInteger();
        for (int i = 0; i < 5_000; i++) {
            broker.vpn
                    .submit(WorkUnit.publishing(message("#P2P/QUE/missing", "x")))
                    .whenSettled(Runnable::run, outcome -> refused.incrementAndGet());
        }
        AtomicInteger refusedWhenWritten = new AtomicInteger();
        broker.script.interceptNextAppend((entry, realAppend) -> {
            refusedWhenWritten.set(refused.get());
            return realAppend.get();
        });
        gate.open();

        good.await().orThrow();
        broker.publish("q", "behind the flood").orThrow();
        assertThat(refusedWhenWritten.get()).isEqualTo(1_000);
        assertThat(refused.get()).isEqualTo(5_000);
    }

    @Test
    void failedDeliveryIsRecordedEvenIfTheInputQueueIsFull() {
        startWith(TOO_LATE, 4);
        broker.publish("q", "m");
        ConsumerSession session = broker.consume("q");
        Delivery delivery = next(session);
        ScriptedStore.Gate gate = broker.holdCommitter();
        for (int i = 0; i < 4; i++) {
            assertThat(broker.vpn.submit(WorkUnit.publishing(message("elsewhere", "x"))))
                    .isNotNull();
        }

        session.apply(delivery, DeliveryAction.FAIL);
        gate.open();

        assertThat(next(session).deliveryCount()).isEqualTo(2);
    }

    @Test
    void publishesOfOneThreadAreStoredInTheirOrder() {
        broker.createQueue("q", "q");
        List<PendingOutcome> pending = new ArrayList<>();
        for (int i = 0; i < 2_000; i++) {
            pending.add(broker.vpn.submit(WorkUnit.publishing(message("q", "m" + i))));
        }

        long last = 0;
        for (PendingOutcome each : pending) {
            long id = each.await().orThrow().firstMsgId();
            assertThat(id).isGreaterThan(last);
            last = id;
        }
    }
}
