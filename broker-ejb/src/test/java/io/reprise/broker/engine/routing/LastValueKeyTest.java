package io.reprise.broker.engine.routing;

import static io.reprise.broker.engine.fixture.Consumers.receiveNow;
import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static io.reprise.broker.engine.vpn.TestVpn.next;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.KeyFixture;
import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.fixture.ScriptedStore;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.MessageAction;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.management.RetryObstacle;
import io.reprise.broker.model.management.RetryResult;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayEnd;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A queue that keeps the newest message per key. A message's key is the first letter of its text. */
class LastValueKeyTest extends KeyFixture {
    private static final String DEAD = EndpointName.DEAD_MESSAGE_QUEUE.text();

    @BeforeEach
    void enable() {
        broker.change("q", EndpointAttributes.LAST_VALUE_KEY, "symbol");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNewMessageReplacesTheWaitingOneWithItsKey(boolean fromCheckpoint) {
        broker.createQueue("all", "t");
        send(value("a0"), value("b0"), value("a1"), message("plain"), message("plain"));
        restart(fromCheckpoint);

        send(value("a2"));

        assertThat(drain()).containsExactly("b0", "plain", "plain", "a2");
        assertThat(broker.queueStatistics("q").spooledBytes()).isZero();
        assertThat(broker.spooled("all")).isEqualTo(6);
        assertThat(keyRows()).isEmpty();
    }

    @Test
    void aQueueWithPreparedSendsCannotBecomeALastValueQueue() {
        send(value("a0"));
        broker.vpn.prepare(BRANCH, unit(value("b0"))).orThrow();

        assertThatThrownBy(this::keepOnlyOneMessage).hasMessageContaining("prepared transactions");
        broker.vpn.commitPrepared(BRANCH).orThrow();

        assertThat(drain()).containsExactly("a0", "b0");
    }

    @Test
    void aFullQueueAcceptsAReplacementButNoNewKey() {
        broker.change("q", EndpointAttributes.MAX_SPOOL_USAGE, 1L);
        send(value("a").bytes(new byte[600_000]));

        send(value("a").bytes(new byte[900_000]));

        assertRejected(unit(value("b").bytes(new byte[200_000])), ErrorCode.QUEUE_QUOTA_EXCEEDED);
        assertThat(broker.spooled("q")).isOne();
    }

    @Test
    void aReplacedMessageThatFailsIsNotRedelivered() {
        send(value("a0"));
        Delivery running = next(broker.consume("q"));
        send(value("a1"));

        fail(running);

        assertThat(drain()).containsExactly("a1");
    }

    /** The callback runs on the first wake-up, which can come while the commit is being applied. */
    @Test
    void replacingARunningMessageDoesNotAdmitAnotherThatTheSameCommitReplaces() {
        broker.change("q", EndpointAttributes.MAX_DELIVERED_UNACKED_MSGS_PER_FLOW, 1L);
        send(value("a0"), value("b0"));
        ConsumerSession session = broker.consume("q");
        next(session);
        CompletableFuture<Delivery> admitted = new CompletableFuture<>();
        session.whenAvailable(() -> Optional.ofNullable(receiveNow(session)).ifPresent(admitted::complete));
        assertThat(receiveNow(session)).isNull();

        send(value("a1"), value("b1"));

        assertThat(admitted.thenApply(TestVpn::text))
                .succeedsWithin(TestVpn.SOON)
                .isEqualTo("a1");
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 2})
    void aRunningMessageOfAGroupOrPartitionStaysAheadOfItsReplacement(long partitions) {
        broker.change("q", EndpointAttributes.PARTITION_COUNT, partitions);
        ConsumerFlow flow = broker.bind("q");
        send(grouped("a0"));
        Delivery running = next(flow.openSession());

        send(grouped("a1"));
        ConsumerSession other = flow.openSession();
        assertThat(broker.drain(other)).isEmpty();
        send(grouped("a2"));
        fail(running);

        assertThat(broker.drain(other)).containsExactly("a0", "a2");
    }

    @Test
    void aFailedCommitReplacesNothing() {
        send(grouped("a0"));
        broker.rows().refuseNextAppend("full");

        assertRejected(unit(grouped("a1")), ErrorCode.NOT_STORED);

        assertThat(drain()).containsExactly("a0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anXaTransactionReplacesOnlyWhenItCommits(boolean commits) {
        broker.vpn.prepare(BRANCH, unit(value("a-xa"))).orThrow();
        send(value("a0"));
        restart(commits);

        (commits ? broker.vpn.commitPrepared(BRANCH) : broker.vpn.rollbackPrepared(BRANCH)).orThrow();

        assertThat(drain()).containsExactly(commits ? "a-xa" : "a0");
    }

    @Test
    void aMessageReplacedInTheCommitThatPreparesItIsNotInDoubt() {
        send(value("a0"));
        Delivery running = next(broker.consume("q"));
        ScriptedStore.Gate gate = broker.holdCommitter();
        var prepared = broker.inBackground(() -> broker.vpn.prepare(BRANCH, WorkUnit.acknowledging(running)));
        broker.awaitQueuedOperations(1);
        PendingOutcome replaced = broker.vpn.submit(unit(value("a1")));
        gate.open();
        replaced.await().orThrow();
        await().until(prepared::isDone);

        broker.vpn.rollbackPrepared(BRANCH).orThrow();

        assertThat(broker.queueStatistics("q").inDoubtMsgCount()).isZero();
        assertThat(drain()).containsExactly("a1");
    }

    @Test
    void aScheduledMessageNeitherReplacesNorIsReplaced() {
        send(value("a0"), value("a-later").deliveryTimeMillis(broker.clock.millis() + 1_000));
        assertThat(drain()).containsExactly("a0");

        send(value("a1"));
        broker.clock.advance(HOUR);

        assertThat(drain()).containsExactly("a-later", "a1");
    }

    @Test
    void aDeadLetterIsRetriedOnlyIfNoNewerValueWaits() {
        send(value("a0"), value("b0"));
        messages("q").deadLetter("");
        send(value("a1"));

        RetryResult result = messages(DEAD).retry("");
        send(value("b1"));

        assertThat(result.stayed()).containsOnlyKeys(RetryObstacle.REPLACED);
        assertThat(drain()).containsExactly("a1", "b1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void retryingSeveralValuesOfAKeyLeavesTheNewest(boolean fromCheckpoint) {
        for (int version = 0; version < 4; version++) {
            send(value("a" + version).property("version", version));
            messages("q").deadLetter("");
        }
        messages(DEAD).retry("version = 1");
        restart(fromCheckpoint);

        RetryResult result = messages(DEAD).retry("");

        assertThat(drain()).containsExactly("a3");
        assertThat(result.stayed()).containsOnlyKeys(RetryObstacle.REPLACED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"JMSCorrelationID", "JMSType"})
    void aHeaderCanBeTheKey(String header) {
        broker.change("q", EndpointAttributes.LAST_VALUE_KEY, header);

        send(message("a0").correlationId("a").type("a"), message("plain"));
        send(message("a1").correlationId("a").type("a"));

        assertThat(drain()).containsExactly("plain", "a1");
    }

    @Test
    void aRetriedCopyFromAReplayDoesNotFollowANewerValue() {
        send(value("a0"));
        replay();
        messages("q").deadLetter("");
        send(value("a1"));

        assertThat(messages(DEAD).retry("").stayed()).containsOnlyKeys(RetryObstacle.REPLACED);
    }

    @ParameterizedTest
    @CsvSource({"move, true", "move, false", "copy, true", "copy, false", "log, true", "log, false"})
    void aMoveOrCopyReplacesOnlyAnOlderValue(String action, boolean byKey) {
        if (!byKey) {
            keepOnlyOneMessage();
        }
        for (String text : List.of("a0", "a1", "a2")) {
            send(value(text));
            messages("q").deadLetter("");
        }
        List<MessageView> dead = messages(DEAD).after(0, 10);
        bringBack(action, dead.get(1));
        restart(byKey);

        assertThatThrownBy(() -> bringBack(action, dead.get(0)))
                .hasMessageContaining("last-value queue with a newer message");
        bringBack(action, dead.get(2));

        assertThat(drain()).containsExactly("a2");
        assertThat(broker.drain(broker.consume(DEAD))).startsWith("a0");
    }

    @Test
    void aDeadLetterDoesNotReplaceTheValueThatAReplayHoldsBack() {
        keepOnlyOneMessage();
        send(value("a0"), value("a1"));
        messages("q").deadLetter("");
        startStalledReplay();
        broker.acknowledge(next(broker.consume("q")));
        send(value("a2"));

        assertThat(messages(DEAD).retry("").stayed()).containsOnlyKeys(RetryObstacle.REPLACED);
        assertThatThrownBy(() -> bringBack("move", messages(DEAD).after(0, 1).get(0)))
                .hasMessageContaining("newer message");
    }

    @Test
    void aDeadLetterDoesNotReplaceTheValueThatAReplayHasYetToAdd() {
        keepOnlyOneMessage();
        send(value("a0"), value("a1"), value("a2"));
        messages("q").deadLetter("");
        send(value("a-newest"));
        broker.acknowledge(next(broker.consume("q")));
        startStalledReplay();

        assertThat(messages(DEAD).retry("").stayed()).containsOnlyKeys(RetryObstacle.REPLACED);
    }

    @Test
    void deletingTheLogDuringAReplayLeavesOnlyTheNewestValue() {
        keepOnlyOneMessage();
        send(value("a0"), value("a1"));
        startStalledReplay();
        send(value("a2"));

        broker.administration.deleteReplayLog(ReplayLogs.NAME, -1);

        assertThat(drain()).containsExactly("a2");
        assertThat(broker.queueStatistics("q").spooledBytes()).isZero();
    }

    /** It adds one message a second, and the clock stands still. */
    private void startStalledReplay() {
        broker.replay()
                .start(
                        MANAGEMENT,
                        EndpointKind.QUEUE,
                        "q",
                        new ReplayRequest(new ReplayStart.Beginning(), new ReplayEnd.WholeLog(), 1));
    }

    private void keepOnlyOneMessage() {
        broker.change("q", EndpointAttributes.LAST_VALUE_KEY, "");
        broker.change("q", EndpointAttributes.MAX_SPOOL_USAGE, 0L);
    }

    private void bringBack(String action, MessageView dead) {
        switch (action) {
            case "move" -> messages(DEAD).act(dead.msgId(), new MessageAction.Move("q"), TestVpn.SOON);
            case "copy" -> messages("q").copyFrom(DEAD, dead.replicationGroupMsgId());
            default -> broker.replay().copy(MANAGEMENT, dead.replicationGroupMsgId(), EndpointKind.QUEUE, "q");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReplayDeliversEveryValueAndItsCancellationLeavesTheNewest(boolean cancelled) {
        send(value("a0"), value("a1"), value("b0"));
        replay();
        send(value("a2"));
        restart(cancelled);
        send(value("a3"));

        if (cancelled) {
            cancelReplay();
        }

        assertThat(String.join(" ", drain())).isEqualTo(cancelled ? "b0 a3" : "a0 a1 b0 a3");
        assertThat(broker.queueStatistics("q").spooledBytes()).isZero();
    }

    private static MessageBuilder grouped(String text) {
        return value(text).property("JMSXGroupID", "g");
    }

    private static MessageBuilder value(String text) {
        return message(text).property("symbol", text.substring(0, 1));
    }
}
