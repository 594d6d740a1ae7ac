package io.reprise.broker.engine.commit;

import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.engine.vpn.TestVpn.SOON;
import static io.reprise.broker.engine.vpn.TestVpn.message;
import static io.reprise.broker.engine.vpn.TestVpn.next;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ScriptedStore;
import io.reprise.broker.engine.store.AppendResult;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import io.reprise.broker.model.publish.CommitOutcome.Unknown;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the {@link Committer}, which writes each batch of operations as one log entry (a database row). It decides on the
 * committed state plus the batch's earlier changes, and applies an entry only after it is stored. A failed batch therefore leaves
 * no trace [LOG.md L3].
 */
class L3CommitterTest {
    private TestVpn broker = TestVpn.start();

    @BeforeEach
    void createQueue() {
        broker.createQueue("q", "q");
    }

    @AfterEach
    void close() {
        broker.close();
    }

    @Test
    void aRefusedEntryFailsItsOperationsAndLeavesNoTrace() {
        broker.publish("q", "before");
        ConsumerSession session = broker.consume("q");
        Delivery delivery = next(session);
        ScriptedStore.Gate gate = broker.holdCommitter();
        PendingOutcome publish = broker.vpn.submit(WorkUnit.publishing(message("q", "x")));
        PendingOutcome ack = broker.vpn.submit(WorkUnit.acknowledging(delivery));
        broker.script.interceptNextAppend((entry, realAppend) -> {
            broker.rows().refuseNextAppend("disk full");
            return realAppend.get();
        });
        gate.open();

        for (PendingOutcome outcome : List.of(publish, ack)) {
            assertThat(outcome.await()).isInstanceOfSatisfying(Rejected.class, rejected -> {
                assertThat(rejected.code()).isEqualTo(ErrorCode.NOT_STORED);
                assertThat(rejected.text()).contains("disk full");
            });
        }
        assertThat(broker.spooled("q")).isEqualTo(1);
        assertThat(broker.queueStatistics("q").inFlightMsgCount()).isEqualTo(1);
        broker.acknowledge(delivery);
        broker = broker.restarted();
        assertThat(broker.spooled("q")).isZero();
    }

    @Test
    void entriesAfterARejectedOneAreStoredNormally() {
        for (int i = 0; i < 20; i++) {
            if (i % 3 == 0) {
                broker.rows().refuseNextAppend("disk full");
                assertThat(broker.publish("q", "refused")).isInstanceOf(Rejected.class);
            }
            assertThat(broker.publish("q", "m" + i)).isInstanceOf(Stored.class);
        }

        broker = broker.restarted();

        assertThat(broker.drain(broker.consume("q"))).hasSize(20).doesNotContain("refused");
    }

    @Test
    void exceptionWhileDecidingFailsOnlyTheCurrentBatch() {
        Delivery delivery = broker.publishAndReceive(broker.consume("q"), "q", "again");
        ScriptedStore.Gate gate = broker.holdCommitter();
        PendingOutcome before = broker.vpn.submit(WorkUnit.acknowledging(delivery));
        PendingOutcome fault = broker.core().write(draft -> {
            throw new IllegalStateException("fault");
        });
        PendingOutcome after = broker.vpn.submit(WorkUnit.publishing(message("q", "after")));
        gate.open();

        for (PendingOutcome outcome : List.of(before, fault)) {
            assertThat(outcome.await())
                    .isInstanceOfSatisfying(
                            Rejected.class,
                            rejected -> assertThat(rejected.code()).isEqualTo(ErrorCode.INTERNAL_ERROR));
        }
        after.await().orThrow();
        assertThat(broker.messageIdsOn("q"))
                .as("the acknowledged one is still there")
                .hasSize(2);
    }

    @Test
    void exceptionWhileApplyingRecoversTheVpnWithAllStoredMessages() {
        broker.publish("q", "m1");
        broker.onCommit = () -> {
            broker.onCommit = () -> {};
            throw new IllegalStateException("fault in applying");
        };

        CommitOutcome outcome = broker.publish("q", "m2");

        assertThat(outcome).isInstanceOf(Stored.class);
        broker.awaitServing();
        assertThat(broker.drain(broker.consume("q"))).containsExactly("m1", "m2");
    }

    @Test
    void anErrorInTheStoreGivesAnUnknownOutcomeAndTheVpnIsRecovered() {
        broker.script.interceptNextAppend((entry, realAppend) -> {
            throw new StackOverflowError("of the driver");
        });

        assertThat(broker.publish("q", "lost")).isInstanceOf(Unknown.class);

        broker.awaitServing();
        assertThat(broker.publish("q", "m")).isInstanceOf(Stored.class);
        assertThat(broker.drain(broker.consume("q"))).containsExactly("m");
    }

    @Test
    void abandonedAppendHasAnUnknownOutcomeAndRecoveryFollowsTheDatabase() {
        broker.script.interceptNextAppend(
                (entry, realAppend) -> AppendResult.of(AppendResult.Kind.ABANDONED, "given up"));
        assertThat(broker.publish("q", "never")).isInstanceOf(Unknown.class);
        broker.awaitServing();
        broker.script.interceptNextAppend((entry, realAppend) -> {
            AppendResult stored = realAppend.get();
            return AppendResult.of(AppendResult.Kind.ABANDONED, "given up after " + stored.kind());
        });
        assertThat(broker.publish("q", "stored")).isInstanceOf(Unknown.class);

        broker.awaitServing();
        assertThat(broker.drain(broker.consume("q"))).containsExactly("stored");
    }

    /** The entry may have been stored and then removed by the new owner, so a definite rejection would be wrong. */
    @Test
    void fencingMakesTheCurrentWriteUnknownAndRejectsQueuedOnes() {
        broker.backgroundTasks.holdRetries();
        ScriptedStore.Gate gate = broker.script.holdAppends();
        PendingOutcome writing = broker.vpn.submit(WorkUnit.publishing(message("q", "x")));
        gate.awaitReached();
        PendingOutcome waiting = broker.vpn.submit(WorkUnit.publishing(message("q", "y")));
        var other = broker.simulateTakeover();
        gate.open();

        assertThat(writing.await()).isInstanceOf(Unknown.class);
        assertThat(waiting.await())
                .isInstanceOfSatisfying(
                        Rejected.class, rejected -> assertThat(rejected.code()).isEqualTo(ErrorCode.STEPPED_DOWN));
        Awaitility.await().atMost(SOON).until(() -> broker.isFenced());
        assertThat(broker.publish("q", "z"))
                .isInstanceOfSatisfying(
                        Rejected.class, rejected -> assertThat(rejected.code()).isEqualTo(ErrorCode.STEPPED_DOWN));
        assertThat(other.verifyOwnership()).isTrue();
    }

    @Test
    void recoveryEndsOldSessionsAndRedeliversToNewOnes() {
        broker.publish("q", "m");
        ConsumerSession session = broker.consume("q");
        Delivery delivery = next(session);
        broker.script.interceptNextAppend(
                (entry, realAppend) -> AppendResult.of(AppendResult.Kind.ABANDONED, "given up"));
        broker.publish("q", "lost");
        broker.awaitServing();

        assertThat(receive(session, TestVpn.NOW)).isNull();
        session.apply(delivery, DeliveryAction.FAIL);
        session.close();
        Delivery again = next(broker.consume("q"));
        assertThat(TestVpn.text(again)).isEqualTo("m");
        broker.acknowledge(again);
        assertThat(broker.spooled("q")).isZero();
    }

    /**
     * An entry lists every endpoint that receives each message, so fan-out adds to its size. Only the oversized transaction is
     * rejected, and the rest of its batch is stored.
     */
    @Test
    void onlyTheTransactionWhoseFanOutMakesTheEntryTooLargeIsRejected() {
        for (int i = 0; i < 400; i++) {
            broker.createQueue("fan" + i, "fan");
        }
        WorkUnit tooMuch = new WorkUnit();
        for (int i = 0; i < 1_100; i++) {
            tooMuch.publish(message("fan", ""));
        }
        ScriptedStore.Gate gate = broker.holdCommitter();
        List<PendingOutcome> neighbours = new ArrayList<>();
        neighbours.add(broker.vpn.submit(WorkUnit.publishing(message("q", "before"))));
        PendingOutcome large = broker.vpn.submit(tooMuch);
        neighbours.add(broker.vpn.submit(WorkUnit.publishing(message("q", "after"))));
        gate.open();

        assertThat(large.await()).isInstanceOfSatisfying(Rejected.class, rejected -> {
            assertThat(rejected.code()).isEqualTo(ErrorCode.MESSAGE_TOO_BIG);
            assertThat(rejected.text()).contains("max_allowed_packet");
        });
        neighbours.forEach(neighbour -> neighbour.await().orThrow());
        assertThat(broker.spooled("fan0")).isZero();
    }
}
