package io.reprise.broker.engine.replay.recovery;

import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.FakeTransactionLog;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DurableSubscription;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ConsumedPeriod;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.RecoveryRequest;
import io.reprise.broker.model.replay.RecoveryState;
import io.reprise.broker.model.replay.RecoveryStatus;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.replay.RestorePointRequest;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Caller;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The states of a recovery, and what it refuses so that its result can be trusted. */
class RecoveryStateTest extends RecoveryFixture {

    @Test
    void waitsForOpenTransactionsAndIncludesTheirWork() {
        publish("q", "open");
        Delivery open = take("q", 1).get(0);
        long id = recoveries().begin(from("p")).id();

        assertThatThrownBy(() -> recoveries().redo(id, PARALLEL)).hasMessageContaining("still open: 1");
        acknowledge(open);
        await(id, RecoveryState.STOPPED);

        assertThat(recoveries().redo(id, PARALLEL).totalMsgs()).isOne();
        assertThatThrownBy(() -> recoveries().redo(id, PARALLEL)).hasMessageContaining("is redoing");
    }

    @Test
    void deliveryStaysStoppedThroughEgressAndATakeoverUntilItIsCancelled() {
        publish("q", "waiting");
        long id = stop("p");
        set("egressEnabled", true);
        broker.reopen(VPN);
        ConsumerSession session = session("q");

        assertThat(receive(session, Duration.ZERO)).isNull();
        assertThatThrownBy(() -> start("p")).hasMessageContaining("during recovery 1");
        assertThatThrownBy(() -> recoveries().begin(new RecoveryRequest("p", EndpointNames.ofQueues("q"), PARALLEL)))
                .hasMessageContaining("Include all");
        assertThatThrownBy(() -> points().delete("p")).hasMessageContaining("Recovery 1 needs");
        recoveries().cancel(id);

        assertThat(TestVpn.text(TestVpn.next(session))).isEqualTo("waiting");
    }

    @Test
    void aBackupDuringARecoveryGivesNoPointForItsEndpoints() {
        String earlierPause = points().pause(BOTH, Duration.ofMinutes(1)).id();
        long id = stop("p");
        points().create(RestorePointRequest.named("other").of(EndpointNames.ofQueues("dead")));

        assertThatThrownBy(() -> create("nightly")).hasMessageContaining("during recovery 1");
        assertThatThrownBy(() -> points().pause(BOTH, Duration.ofMinutes(1))).hasMessageContaining("during recovery 1");
        await(recoveries().redo(id, PARALLEL).id(), RecoveryState.COMPLETE);

        assertThatThrownBy(() ->
                        points().create(RestorePointRequest.named("nightly").during(earlierPause)))
                .hasMessageContaining("during recovery 1");
        assertThatThrownBy(() -> stop("other")).hasMessageContaining("was taken while");
        assertThat(create("nightly").covered()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSecondAttemptTakesBackTheDeadLettersOfTheFirst(boolean retried) {
        process("a", "b", "c");
        long first = recover(PARALLEL);
        take("q", 3)
                .forEach(delivery -> broker.broker().vpn(VPN).reject(delivery).await());
        await(first, RecoveryState.INCOMPLETE);
        publish("q", "never done");
        broker.administration().messages(EndpointKind.QUEUE, "q").deadLetter("");
        if (retried) {
            broker.administration().messages(EndpointKind.QUEUE, "dead").retry("");
        }

        long second = recover(RecoveryOptions.DROP_SENDS);

        assertThat(redo(3)).containsExactly("a", "b", "c");
        await(second, RecoveryState.COMPLETE);
        assertThat(backlog(retried ? "q" : "dead")).singleElement().asString().startsWith("never done");
    }

    @ParameterizedTest
    @ValueSource(strings = {"p", "whole"})
    void aRecreatedQueueIsAGapButANewOneIsNot(String point) {
        create("whole");
        process("a", "b");
        broker.advance(Duration.ofSeconds(1));
        broker.administration().createEndpoint(EndpointKind.QUEUE, "new", TestVpn.queue(), List.of());
        assertThat(points().get(point).covered()).isTrue();

        broker.administration().deleteEndpoint(EndpointKind.QUEUE, "q", -1);
        broker.administration().createEndpoint(EndpointKind.QUEUE, "q", TestVpn.queue(), TestVpn.filters("q"));

        assertThat(points().get(point).covered()).isFalse();
        broker.reopen(VPN);
        soon().until(() -> broker.ownerAlarms().isActive(AlarmCode.RESTORE_POINT_AT_RISK, VPN, ""));
        assertThatThrownBy(() -> stop(point)).hasMessageContaining("created again");
        RecoveryOptions accepting = new RecoveryOptions(false, false, true, 0);
        long id =
                recoveries().begin(new RecoveryRequest(point, BOTH, accepting)).id();
        await(recoveries().redo(id, accepting).id(), RecoveryState.INCOMPLETE);
    }

    @Test
    void isRefusedWhileAnotherReplayRunsAndLaterWarnsOfItsDeliveries() {
        process("a");
        replays().start(MANAGEMENT, EndpointKind.QUEUE, "q", ReplayRequest.from(new ReplayStart.Beginning()));

        assertThatThrownBy(() -> stop("p")).hasMessageContaining("A replay to queue 'q' is running");
        assertThat(recoveries().preview(from("p")).warnings().get(0)).contains("A replay to queue 'q' is running");
        assertThat(finish(1)).containsExactly("a");
        assertThat(recoveries().preview(from("p")).warnings().get(0)).contains("redone once");
    }

    @Test
    void isIncompleteIfAMessageReachedAQueueTwice() {
        for (String source : List.of("billing", "shipping")) {
            broker.administration()
                    .createEndpoint(
                            EndpointKind.QUEUE,
                            source,
                            TestVpn.queue().with(Map.of("deadMsgQueue", "q")),
                            TestVpn.filters("orders"));
        }
        publish("orders", "fails on both");
        Stream.of("billing", "shipping")
                .forEach(source -> broker.administration()
                        .messages(EndpointKind.QUEUE, source)
                        .deadLetter(""));
        consume(2);
        assertThat(points().get("p").covered()).isFalse();

        long id = recover(RecoveryOptions.DROP_SENDS);
        redo(1);

        RecoveryStatus ended = soon().until(
                        () -> recoveries().get(id), status -> status.state().hasEnded());
        assertThat(ended.state()).isEqualTo(RecoveryState.INCOMPLETE);
        assertThat(ended.reason()).contains("redone once");
        assertThat(ended.skippedMsgs()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void saysThatItWaitsForTheEndOfAnEarlierBackupsPause(boolean parallel) {
        process("a");
        String pause = points().pause(BOTH, Duration.ofHours(1)).id();
        long id = recover(parallel ? PARALLEL : RecoveryOptions.DROP_SENDS);
        session("q");
        soon().until(() -> !backlog("q").isEmpty());

        assertThat(recoveries().get(id).reason()).contains("a backup's pause");
        assertThat(recoveries().get(id).blockingMsgId()).isZero();
        points().resume(pause);
        assertThat(redo(1)).containsExactly("a");
    }

    @Test
    void itsReplaysCannotBeCancelledOnTheirOwn() {
        process("a");
        long id = recover(RecoveryOptions.DROP_SENDS);

        assertThatThrownBy(() -> replays().cancel(MANAGEMENT, EndpointKind.QUEUE, "q"))
                .hasMessageContaining("reprise recovery cancel");

        assertThat(redo(1)).containsExactly("a");
        await(id, RecoveryState.COMPLETE);
    }

    @Test
    void aMessageThatOnlyLacksAConsumerIsNotReportedAsFailed() {
        process("a");
        long id = recover(RecoveryOptions.DROP_SENDS);
        soon().until(() -> recoveries().get(id).blockingMsgId() > 0);
        assertThat(recoveries().get(id).blockingMsgFailed()).isFalse();

        broker.broker().vpn(VPN).fail(take("q", 1).get(0)).await();

        soon().until(() -> recoveries().get(id).blockingMsgFailed());
    }

    @Test
    void aQueueCreatedJustBeforeItsPointDoesNotReplaceOneDeletedLater() {
        broker.administration().createEndpoint(EndpointKind.QUEUE, "audit", TestVpn.queue(), TestVpn.filters("q"));
        points().create(RestorePointRequest.named("audit").of(EndpointNames.ofQueues("audit")));
        process("a");

        broker.administration().deleteEndpoint(EndpointKind.QUEUE, "q", -1);

        assertThat(covered()).containsExactly("audit");
    }

    @Test
    void aFailedReplayFailsItWithAnAlarmAndAllItsEndpointsStayStopped() {
        process("a");
        publish("r", "b", "waiting");
        acknowledge(take("r", 1).get(0));
        long id = recover(RecoveryOptions.DROP_SENDS);

        failTheReplay();

        assertThat(receive(session("r"), Duration.ZERO)).isNull();
        assertThat(await(id, RecoveryState.FAILED).reason()).contains("queue 'q'");
        soon().until(() -> broker.ownerAlarms().isActive(AlarmCode.RECOVERY_FAILED, VPN, ""));
        recover(RecoveryOptions.DROP_SENDS);
        soon().until(() -> !broker.ownerAlarms().isActive(AlarmCode.RECOVERY_FAILED, VPN, ""));
        assertThat(redo(3)).containsExactly("a", "b", "waiting");
    }

    @Test
    void aLaterPointNeedsNothingOfAnEarlierRecovery() {
        process("a");
        create("later");
        process("b");
        recover(RecoveryOptions.DROP_SENDS);
        redo(2);
        process("c");

        long id = recoveries().redo(stop("later"), RecoveryOptions.DROP_SENDS).id();

        assertThat(redo(2)).containsExactly("b", "c");
        await(id, RecoveryState.COMPLETE);
    }

    @Test
    void aPointAfterACancelledRecoveryNeedsNothingOfTheNext() {
        process("a", "b");
        long cancelled = recover(RecoveryOptions.DROP_SENDS);
        redo(1);
        recoveries().cancel(cancelled);
        create("later");
        recover(RecoveryOptions.DROP_SENDS);
        redo(2);

        assertThat(recoveries().preview(from("later")).endpoints()).allMatch(part -> part.redoMsgs() == 0);
    }

    @Test
    void onlyTheLatestAreKept() {
        IntStream.rangeClosed(0, RecoveryCatalog.MAX_RECOVERIES)
                .forEach(n -> recoveries().begin(from("p")));
        broker.reopen(VPN);

        assertThat(recoveries().list())
                .hasSize(RecoveryCatalog.MAX_RECOVERIES)
                .first()
                .returns(2L, RecoveryStatus::id);
    }

    @Test
    void aPointOfLevelTwoUsesTheOrderOfItsCommits() {
        startWithoutCheckpoints();
        publish("q", "4", "3", "2", "1");
        List<Delivery> open = take("q", 4);
        Stream.of(3, 2).map(open::get).forEach(this::acknowledge);
        BranchId branch = new BranchId(1, new byte[] {1}, new byte[] {1});
        broker.vpn().prepare(branch, WorkUnit.acknowledging(open.get(1))).orThrow();
        upgradeFrom(2);
        broker.vpn().commitPrepared(branch).orThrow();
        acknowledge(take("q", 1).get(0));
        recover(RecoveryOptions.DROP_SENDS);

        assertThat(redo(4)).containsExactly("1", "2", "3", "4");
    }

    @Test
    void aSubscriberCannotChangeItsSelectorMeanwhile() {
        Consumer<String> subscribe = selector -> broker.broker()
                .routing()
                .subscribe(
                        Caller.management(VPN),
                        new DurableSubscription(
                                "s", TopicFilter.of("t"), selector, DurableSubscription.Sharing.ANY, true));
        subscribe.accept("n = 1");
        recoveries().begin(new RecoveryRequest("p", new EndpointNames(List.of(), List.of("s")), PARALLEL));

        assertThatThrownBy(() -> subscribe.accept("n = 2")).hasMessageContainingAll("selector", "during recovery 1");

        subscribe.accept("n = 1");
    }

    @Test
    void includesTopicEndpoints() {
        broker.administration()
                .createEndpoint(
                        EndpointKind.TOPIC_ENDPOINT,
                        "q",
                        EndpointSettings.clientCreated(EndpointKind.TOPIC_ENDPOINT),
                        TestVpn.filters("q"));
        ConsumerSession subscriber = broker.bind(new BindRequest(EndpointKind.TOPIC_ENDPOINT, "q", "test"))
                .openSession();
        process("to both");
        acknowledge(TestVpn.next(subscriber));
        long id = recoveries()
                .begin(new RecoveryRequest(
                        "p", new EndpointNames(List.of("q"), List.of("q")), RecoveryOptions.DROP_SENDS))
                .id();
        recoveries().redo(id, RecoveryOptions.DROP_SENDS);

        Delivery first = take("q", 1).get(0);
        assertThat(receive(subscriber, Duration.ZERO)).isNull();
        acknowledge(first);
        acknowledge(TestVpn.next(subscriber));

        await(id, RecoveryState.COMPLETE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"recovery", "replay", "parallel replay"})
    void aSecondBeanWaitsUntilTheFirstHasAlsoCommittedItsDatabase(String kind) {
        process("a", "b");
        boolean parallel = kind.startsWith("parallel");
        if (kind.equals("recovery")) {
            recover(RecoveryOptions.DROP_SENDS);
        } else {
            replays()
                    .start(
                            MANAGEMENT,
                            EndpointKind.QUEUE,
                            "q",
                            ReplayRequest.consumedIn(
                                    new ConsumedPeriod(Optional.empty(), Optional.empty(), false, "p", parallel)));
        }
        ConsumerSession first = beanSession();
        ConsumerSession second = beanSession();
        BranchId branch = new BranchId(1, new byte[] {1}, new byte[] {1});
        Delivery delivery = Objects.requireNonNull(first.take(TestVpn.SOON));
        first.present(delivery);

        assertThat(second.take(Duration.ZERO) != null).isEqualTo(parallel);
        broker.vpn().prepare(branch, WorkUnit.acknowledging(delivery)).orThrow();
        broker.vpn().commitPrepared(branch).orThrow();

        assertThat(second.take(Duration.ZERO)).isNull();
        assertThat(first.take(Duration.ZERO) == null).isEqualTo(parallel);
    }

    @Test
    void aSerialRecoveryWaitsForTheUnfinishedCommitOfABeanThatHasStopped() {
        FakeTransactionLog log = new FakeTransactionLog("1").attachTo(broker.broker());
        process("a", "b");
        long id = recover(RecoveryOptions.DROP_SENDS);
        try (ConsumerSession first = beanSession()) {
            BranchId branch = new BranchId(1, new byte[] {1}, new byte[] {1});
            Delivery delivery = Objects.requireNonNull(first.take(TestVpn.SOON));
            first.present(delivery);
            broker.vpn().prepare(branch, WorkUnit.acknowledging(delivery)).orThrow();
            broker.vpn().commitPrepared(branch).orThrow();
            log.leaveUnfinished("7", "q");
        }

        soon().until(() -> recoveries().get(id).reason().contains("has yet to commit in java:/Shop"));
        assertThat(beanSession().take(Duration.ZERO)).isNull();
        broker = broker.restarted();
        log.attachTo(broker.broker());
        soon().until(() -> recoveries().get(id).reason().contains("has yet to commit in java:/Shop"));
        assertThat(beanSession().take(Duration.ZERO)).isNull();

        log.commits.clear();
        assertThat(beanSession().take(TestVpn.SOON)).isNotNull();
    }

    private ConsumerSession beanSession() {
        ConsumerSession session = openSession();
        session.requestReadAhead();
        return session;
    }
}
