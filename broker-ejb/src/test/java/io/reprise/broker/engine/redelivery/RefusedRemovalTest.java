package io.reprise.broker.engine.redelivery;

import static io.reprise.broker.engine.fixture.ErrorAssertions.assertFails;
import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.Faults;
import io.reprise.broker.engine.fixture.QueueFixture;
import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.fixture.ScriptedStore;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.ActionCounts;
import io.reprise.broker.model.management.ActionOutcome;
import io.reprise.broker.model.management.MessageAction;
import io.reprise.broker.model.management.MessageState;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.management.RetryObstacle;
import io.reprise.broker.model.management.RetryResult;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that a message is kept if its removal is refused, fails, or is overtaken by a change. */
class RefusedRemovalTest extends QueueFixture {
    private static final MessageAction DELETE = new MessageAction.Delete();
    private static final MessageAction DEAD_LETTER = new MessageAction.DeadLetter();

    @Test
    void deadLetteringNeitherMovesNorDeletesAnIneligibleMessage() {
        change("q", Map.of("respectDmqEligibleEnabled", true));
        broker.publish(Message.to(TopicName.of("t"))
                        .text("kept")
                        .dmqEligible(false)
                        .build())
                .orThrow();
        ConsumerSession session = broker.consume("q");
        Delivery failed = TestVpn.next(session);
        broker.vpn.fail(failed).await().orThrow();

        assertFails(ErrorCode.NOT_ALLOWED, () -> act(failed.msgId(), DEAD_LETTER), "not eligible");
        assertThat(messages("q").actOnAll("", DEAD_LETTER, Duration.ZERO)).isEqualTo(new ActionCounts(0, 0));

        assertThat(broker.drain(session)).containsExactly("kept");
    }

    @Test
    void anEndpointKeepsAtMost256PendingActions() {
        publishMany(257);
        ConsumerSession session = broker.consume("q");
        Delivery first = TestVpn.next(session);
        for (int i = 0; i < 256; i++) {
            assertThat(act(TestVpn.next(session).msgId(), DELETE)).isEqualTo(ActionOutcome.PENDING);
        }

        assertFails(ErrorCode.NOT_ALLOWED, () -> act(first.msgId(), DELETE), "too many actions");

        session.close();
        soon().untilAsserted(() -> assertThat(broker.messageIdsOn("q")).containsExactly(first.msgId()));
    }

    @Test
    void anActionOnAMessageThatWasJustAcknowledgedReportsItAsGone() {
        Delivery delivery = broker.publishAndReceive(broker.consume("q"), "t", "done");
        Faults.beforeNextRead(broker, () -> broker.acknowledge(delivery));

        assertThat(act(delivery.msgId(), DEAD_LETTER)).isEqualTo(ActionOutcome.GONE);
        assertThat(broker.spooled(DMQ)).isZero();
    }

    @Test
    void aDeletionThatCannotReadKeepsTheMessage() {
        publish("kept");

        Faults.withoutReads(
                broker,
                () -> assertFails(
                        ErrorCode.DATABASE_UNAVAILABLE, () -> messages("q").delete(""), "messages of queue 'q'"));

        assertThat(drain("q")).containsExactly("kept");
    }

    @Test
    void aPendingMoveThatCannotReadKeepsTheMessage() {
        ConsumerSession session = broker.consume("q");
        Delivery delivery = broker.publishAndReceive(session, "t", "kept");
        assertThat(act(delivery.msgId(), new MessageAction.Move(DMQ))).isEqualTo(ActionOutcome.PENDING);

        Faults.withoutReads(broker, () -> {
            broker.vpn.fail(delivery).await().orThrow();
            broker.awaitIdle();
        });

        assertThat(broker.drain(session)).containsExactly("kept");
    }

    @Test
    void anAgeLimitThatIsRaisedDuringASweepDeletesNothing() {
        change("q", Map.of("maxMsgAge", 10));
        publish("kept");
        broker.clock.advance(Duration.ofSeconds(11));
        Faults.beforeNextRead(broker, () -> change("q", Map.of("maxMsgAge", 60)));

        new AgeSweeper(broker.core()).runOnce();

        assertThat(drain("q")).containsExactly("kept");
    }

    @Test
    void aDeadLetterIsNotRetriedToTheQueueThatHoldsIt() {
        broker.createQueue("between");
        change("q", Map.of("deadMsgQueue", "between"));
        publish("kept");
        messages("q").deadLetter("");
        change("q", Map.of("deadMsgQueue", ""));
        change("between", Map.of("deadMsgQueue", "q"));
        messages("between").deadLetter("");
        broker.administration.deleteEndpoint(QUEUE, "between");

        assertThat(messages("q").retry("")).isEqualTo(new RetryResult(0, Map.of(RetryObstacle.NO_ROOM, 1L)));
        assertThat(drain("q")).containsExactly("kept");
    }

    @Test
    void overflowEvictsNoMessageInFlight() {
        ConsumerSession session = broker.consume("q");
        long first = broker.publishAndReceive(session, "t", "a".repeat(1_200)).msgId();
        long second = broker.publishAndReceive(session, "t", "b".repeat(1_200)).msgId();
        change("q", Map.of("maxMsgSpoolBytes", 2_000, "overflowPolicy", "discardOld"));

        broker.backgroundTasks.runAll();
        broker.awaitIdle();

        assertThat(broker.messageIdsOn("q")).containsExactly(first, second);
    }

    @Test
    void aHeldMessageMovesOnceItsLastValueDeadMessageQueueIsEnabled() {
        change("q", Map.of("respectTtlEnabled", true, "maxTtl", 1));
        change(DMQ, Map.of("maxMsgSpoolUsage", 0, "ingressEnabled", false));
        long msgId = publish("expired");
        broker.clock.advance(Duration.ofSeconds(2));
        broker.backgroundTasks.runAll();
        assertThat(messages("q").message(msgId).map(MessageView::state)).contains(MessageState.HELD);

        change(DMQ, Map.of("ingressEnabled", true));

        soon().untilAsserted(() -> {
            broker.backgroundTasks.runAll();
            assertThat(drain(DMQ)).containsExactly("expired");
        });
    }

    @Test
    void aReplayThatStartsDuringDeadLetteringKeepsItsCopy() {
        ReplayLogs.enable(broker);
        publish("kept");
        // Queue the start first, and let the committer go on when the reserved message has followed it.
        Faults.beforeNextRead(broker, () -> {
            ScriptedStore.Gate gate = broker.holdCommitter();
            new Thread(() -> broker.replay().start(ADMIN, QUEUE, "q", ReplayRequest.from(new ReplayStart.Beginning())))
                    .start();
            broker.awaitQueuedOperations(1);
            new Thread(() -> {
                        broker.awaitQueuedOperations(2);
                        gate.open();
                    })
                    .start();
        });

        assertThat(messages("q").deadLetter("")).isZero();

        assertThat(TestVpn.next(broker.consume("q")).replay()).isPositive();
        assertThat(broker.spooled(DMQ)).isZero();
    }

    private ActionOutcome act(long msgId, MessageAction action) {
        return messages("q").act(msgId, action, Duration.ZERO);
    }
}
