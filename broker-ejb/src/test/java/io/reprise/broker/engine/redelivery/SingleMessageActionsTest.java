package io.reprise.broker.engine.redelivery;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.management.ActionCounts;
import io.reprise.broker.model.management.ActionOutcome;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.MessageAction;
import io.reprise.broker.model.management.MessageSelection;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SingleMessageActionsTest {
    private static final String DMQ = "#DEAD_MSG_QUEUE";
    private static final MessageAction DELETE = new MessageAction.Delete();
    private static final MessageAction DEAD_LETTER = new MessageAction.DeadLetter();
    private static final MessageAction MOVE = new MessageAction.Move("parked");

    private InMemoryBroker broker = InMemoryBroker.start();
    private ConsumerSession session;
    private long poison;

    @BeforeEach
    void publishAndBind() {
        for (String name : List.of("q", "parked")) {
            broker.administration().createEndpoint(EndpointKind.QUEUE, name, TestVpn.queue(), TestVpn.filters(name));
        }
        poison = broker.vpn()
                .commit(WorkUnit.publishing(TestVpn.message("q", "poison")))
                .orThrow()
                .firstMsgId();
        session = broker.bind(new BindRequest(EndpointKind.QUEUE, "q", "test")).openSession();
    }

    @AfterEach
    void close() {
        broker.close();
    }

    private EndpointMessages messages(String queue) {
        return broker.administration().messages(EndpointKind.QUEUE, queue);
    }

    private void change(String queue, Map<String, ?> change) {
        broker.administration()
                .changeEndpoint(EndpointKind.QUEUE, queue, TestVpn.queue().with(change), -1);
    }

    private ActionOutcome actNow(MessageAction action) {
        return messages("q").act(poison, action, Duration.ZERO);
    }

    private void awaitCounts(long source, long dead, long parked) {
        InMemoryCluster.soon()
                .untilAsserted(() -> assertThat(Stream.of("q", DMQ, "parked")
                                .map(name -> messages(name).count()))
                        .containsExactly(source, dead, parked));
    }

    static Stream<MessageAction> actions() {
        return Stream.of(DELETE, DEAD_LETTER, MOVE);
    }

    @ParameterizedTest
    @MethodSource("actions")
    void takesEffectWhenTheAttemptFailsAndSurvivesARestart(MessageAction action) {
        Delivery running = TestVpn.next(session);
        broker.vpn().commit(WorkUnit.publishing(TestVpn.message("q", "good"))).orThrow();

        assertThat(actNow(action)).isEqualTo(ActionOutcome.PENDING);
        assertThat(messages("q").message(poison).flatMap(MessageView::pendingAction))
                .contains(action);
        session.apply(running, DeliveryAction.FAIL);

        assertThat(TestVpn.text(TestVpn.next(session))).isEqualTo("good");
        awaitCounts(1, action == DEAD_LETTER ? 1 : 0, action == MOVE ? 1 : 0);
        session.close();
        broker = broker.restarted();
        awaitCounts(1, action == DEAD_LETTER ? 1 : 0, action == MOVE ? 1 : 0);
    }

    @Test
    void waitsForAMessageThatFailsWithoutPauseAndKeepsItsFailure() {
        broker.vpn().commit(WorkUnit.publishing(TestVpn.message("q", "good"))).orThrow();
        CompletableFuture<Void> consumer = CompletableFuture.runAsync(() -> {
            for (Delivery next = TestVpn.next(session); next.msgId() == poison; next = TestVpn.next(session)) {
                next.recordFailure(new DeliveryFailure("E", "bad"));
                session.apply(next, DeliveryAction.FAIL);
            }
        });
        InMemoryCluster.soon()
                .until(() -> messages("q").message(poison).orElseThrow().deliveryCount() > 5);

        assertThat(messages("q").act(poison, DEAD_LETTER, TestVpn.SOON)).isEqualTo(ActionOutcome.DONE);

        consumer.join();
        MessageView letter = messages(DMQ).after(0, 1).get(0);
        assertThat(letter.deadLetter().orElseThrow().reason()).isEqualTo(DeathReason.ADMIN);
        assertThat(letter.lastFailure().map(DeliveryFailure::message)).contains("bad");
    }

    @Test
    void anAcknowledgementWins() {
        Delivery running = TestVpn.next(session);
        var outcome = CompletableFuture.supplyAsync(() -> messages("q").act(poison, MOVE, TestVpn.SOON));
        InMemoryCluster.soon()
                .until(() -> messages("q")
                        .message(poison)
                        .flatMap(MessageView::pendingAction)
                        .isPresent());

        broker.vpn().commit(WorkUnit.acknowledging(running)).orThrow();

        assertThat(outcome.join()).isEqualTo(ActionOutcome.GONE);
        awaitCounts(0, 0, 0);
    }

    @Test
    void waitsForAPreparedAcknowledgementToRollBack() {
        BranchId branch = new BranchId(1, new byte[] {1}, new byte[] {1});
        broker.vpn()
                .prepare(branch, WorkUnit.acknowledging(TestVpn.next(session)))
                .orThrow();
        assertThat(actNow(MOVE)).isEqualTo(ActionOutcome.PENDING);

        broker.vpn().rollbackPrepared(branch).orThrow();

        awaitCounts(0, 0, 1);
    }

    @Test
    void aReplayCancelsTheActionSoThatItCannotHitTheCopy() {
        ReplayLogs.enable(broker.administration());
        messages("q").deleteOne(poison);
        poison = broker.vpn()
                .commit(WorkUnit.publishing(TestVpn.message("q", "logged")))
                .orThrow()
                .firstMsgId();
        TestVpn.next(session);
        assertThat(actNow(DELETE)).isEqualTo(ActionOutcome.PENDING);

        broker.replay().start(MANAGEMENT, EndpointKind.QUEUE, "q", ReplayRequest.from(new ReplayStart.Beginning()));

        session.apply(TestVpn.next(session), DeliveryAction.FAIL);
        Delivery copy = TestVpn.next(session);
        assertThat(copy.msgId()).isEqualTo(poison);
        assertThat(copy.replay()).isPositive();
    }

    @Test
    void theLatestActionWinsEvenOverTheDeliveryLimit() {
        change("q", Map.of("maxRedelivery", 1, "deadMsgQueue", ""));
        TestVpn.next(session);
        actNow(DELETE);
        actNow(MOVE);

        session.close();

        awaitCounts(0, 0, 1);
        MessageView moved = messages("parked").after(0, 1).get(0);
        assertThat(moved.deliveryCount()).isZero();
        assertThat(moved.replicationGroupMsgId().msgId()).isEqualTo(poison);
        assertThat(messages("parked").content(moved.msgId()).orElseThrow().body())
                .asString()
                .isEqualTo("poison");
    }

    @Test
    void aMessageThatTheTargetRefusesIsDeliveredAgain() {
        change("parked", Map.of("ingressEnabled", false));
        change(DMQ, Map.of("ingressEnabled", false, "deadMsgQueue", ""));
        assertThatThrownBy(() -> actNow(MOVE))
                .isInstanceOf(BrokerException.class)
                .hasMessageContaining("parked");
        assertThatThrownBy(() -> actNow(DEAD_LETTER)).hasMessageContaining("cannot be dead-lettered");
        Delivery running = TestVpn.next(session);
        assertThat(actNow(MOVE)).isEqualTo(ActionOutcome.PENDING);

        session.apply(running, DeliveryAction.FAIL);

        assertThat(TestVpn.next(session).deliveryCount()).isEqualTo(2);
    }

    @Test
    void aKeyWaitsForAMessageWhoseMoveMayStillBeRefused() {
        broker.administration()
                .createEndpoint(
                        EndpointKind.QUEUE,
                        "keyed",
                        TestVpn.queue().with(Map.of("accessType", "non-exclusive", "partitionCount", 1)),
                        TestVpn.filters("keyed"));
        change("parked", Map.of("ingressEnabled", false));
        for (int i = 0; i < 2; i++) {
            Message message = Message.to(TopicName.of("keyed"))
                    .property("JMSXGroupID", "a")
                    .build();
            broker.vpn().commit(WorkUnit.publishing(message)).orThrow();
        }
        session = broker.bind(new BindRequest(EndpointKind.QUEUE, "keyed", "test"))
                .openSession();
        Delivery running = TestVpn.next(session);
        long first = running.msgId();

        // The refusal races with the next delivery, so a single round could miss a fault.
        for (int round = 0; round < 20; round++) {
            assertThat(messages("keyed").act(first, MOVE, Duration.ZERO)).isEqualTo(ActionOutcome.PENDING);
            session.apply(running, DeliveryAction.FAIL);
            running = TestVpn.next(session);
            assertThat(running.msgId()).isEqualTo(first);
        }
    }

    @Test
    void refusesAnImpossibleActionBeforeTheAttemptEnds() {
        change("q", Map.of("deadMsgQueue", ""));
        TestVpn.next(session);

        assertThatThrownBy(() -> actNow(DEAD_LETTER)).hasMessageContaining("has no dead message queue");
        assertThatThrownBy(() -> actNow(new MessageAction.Move("none"))).hasMessageContaining("does not exist");
        assertThatThrownBy(() -> actNow(new MessageAction.Move("q"))).hasMessageContaining("already on the target");
        assertThatThrownBy(() -> messages("q").act(99, DELETE, Duration.ZERO)).hasMessageContaining("is not on");
        assertThatThrownBy(() -> messages("q").actOnAll("", MOVE, Duration.ZERO))
                .hasMessageContaining("deadLetter");
    }

    @Test
    void aBulkActionTakesAMessageInFlightOnlyIfItHasFailedBefore() {
        Delivery first = TestVpn.next(session);
        assertThat(messages("q").actOnAll("", DEAD_LETTER, Duration.ZERO)).isEqualTo(new ActionCounts(0, 0));
        session.apply(first, DeliveryAction.FAIL);
        Delivery second = TestVpn.next(session);

        assertThat(messages("q").actOnAll("JMSPriority = 0", DEAD_LETTER, Duration.ZERO))
                .isEqualTo(new ActionCounts(0, 0));
        assertThat(messages("q").actOnAll("", DEAD_LETTER, Duration.ZERO)).isEqualTo(new ActionCounts(0, 1));

        session.apply(second, DeliveryAction.FAIL);
        awaitCounts(0, 1, 0);
    }

    @Test
    void aBoundSparesANewerMessageThatIsBeingRedelivered() {
        session.apply(TestVpn.next(session), DeliveryAction.FAIL);
        long running = TestVpn.next(session).msgId();

        assertThat(messages("q").actOnSelected(new MessageSelection("", "", running - 1), DELETE, Duration.ZERO))
                .isEqualTo(new ActionCounts(0, 0));
        assertThat(messages("q").actOnSelected(new MessageSelection("", "", running), DELETE, Duration.ZERO))
                .isEqualTo(new ActionCounts(0, 1));
    }
}
