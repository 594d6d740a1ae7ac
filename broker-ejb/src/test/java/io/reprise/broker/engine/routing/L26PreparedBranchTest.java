package io.reprise.broker.engine.routing;

import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.engine.vpn.TestVpn.message;
import static io.reprise.broker.engine.vpn.TestVpn.next;
import static io.reprise.broker.engine.vpn.TestVpn.queue;
import static io.reprise.broker.model.testing.Waits.SOON_SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.deliver.DeliveryBatchTest;
import io.reprise.broker.engine.fixture.ScriptedStore;
import io.reprise.broker.engine.store.AppendResult;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import io.reprise.broker.model.publish.CommitOutcome.Unknown;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An XA prepare checks the limits and durably reserves resources, so that the commit always succeeds [LOG.md L26]. */
class L26PreparedBranchTest {
    private static final BranchId BRANCH = new BranchId(7, new byte[] {1, 2}, new byte[] {3});

    private TestVpn broker = TestVpn.start();

    /** The events that can occur between prepare and commit or rollback. */
    enum Interruption {
        NOTHING,
        RESTART,
        RESTART_FROM_THE_CHECKPOINT,
        REBUILD
    }

    @BeforeEach
    void createQueues() {
        broker.createQueue("in", queue().with(EndpointAttributes.ACCESS_TYPE, AccessType.NON_EXCLUSIVE), "in");
        broker.createQueue("out", "out");
    }

    @AfterEach
    void close() {
        broker.close();
    }

    @ParameterizedTest
    @EnumSource(Interruption.class)
    void aRolledBackBatchIsUncountedAndRetriedSingly(Interruption interruption) {
        broker.publish("in", "a");
        broker.publish("in", "b");
        broker.vpn
                .prepare(BRANCH, DeliveryBatchTest.batch(broker.consume("in")))
                .orThrow();
        simulate(interruption);

        broker.vpn.rollbackPrepared(BRANCH).orThrow();

        assertThat(DeliveryBatchTest.commitBatches(broker, broker.consume("in"), 2))
                .containsExactly("a1", "b1");
    }

    private void simulate(Interruption interruption) {
        switch (interruption) {
            case NOTHING -> {}
            case RESTART -> broker = broker.restarted();
            case RESTART_FROM_THE_CHECKPOINT -> {
                broker.backgroundTasks.runAll();
                broker = broker.restarted();
            }
            case REBUILD -> {
                broker.script.interceptNextAppend(
                        (entry, realAppend) -> AppendResult.of(AppendResult.Kind.ABANDONED, "given up"));
                assertThat(broker.publish("elsewhere", "x")).isInstanceOf(Unknown.class);
                broker.awaitServing();
            }
        }
    }

    private void prepareReceiveAndSend(String text) {
        broker.publish("in", "work");
        broker.vpn
                .prepare(
                        BRANCH,
                        new WorkUnit().acknowledge(next(broker.consume("in"))).publish(message("out", text)))
                .orThrow();
    }

    @Test
    void commitOfARecentlyPreparedBranchNeedsNoRead() {
        prepareReceiveAndSend("result");
        broker.rows().failNext(InMemoryVpnStore.Call.READ, InMemoryVpnStore.Fault.NOT_DONE);

        assertThat(broker.vpn.commitPrepared(BRANCH)).isInstanceOf(Stored.class);
        assertThat(broker.drain(broker.consume("out"))).containsExactly("result");
    }

    @Test
    void aReusedBranchIdCommitsItsNewBody() {
        String uploaded = "x".repeat(300_000);
        prepareReceiveAndSend("rolled back");
        broker.vpn.rollbackPrepared(BRANCH).orThrow();
        broker.vpn
                .prepare(BRANCH, new WorkUnit().publish(message("out", uploaded)))
                .orThrow();

        broker.vpn.commitPrepared(BRANCH).orThrow();

        assertThat(broker.drain(broker.consume("out"))).containsExactly(uploaded);
    }

    @ParameterizedTest
    @EnumSource
    void commitAppliesTheWholeBranchAfterAnyInterruption(Interruption interruption) {
        prepareReceiveAndSend("result");
        simulate(interruption);
        assertThat(broker.vpn.preparedBranches()).isEqualTo(List.of(BRANCH));
        assertThat(broker.spooled("out")).isZero();
        assertThat(broker.queueStatistics("out").reservedMsgCount()).isEqualTo(1);
        assertThat(broker.queueStatistics("in").inDoubtMsgCount()).isEqualTo(1);

        CommitOutcome outcome = broker.vpn.commitPrepared(BRANCH);

        assertThat(outcome).isInstanceOf(Stored.class);
        assertThat(broker.spooled("in")).isZero();
        assertThat(broker.queueStatistics("out").reservedMsgCount()).isZero();
        assertThat(broker.vpn.preparedBranches()).isEmpty();
        broker = broker.restarted();
        assertThat(broker.drain(broker.consume("out"))).containsExactly("result");
        assertThat(broker.spooled("in")).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void rollbackDiscardsTheBranchAfterAnyInterruption(Interruption interruption) {
        prepareReceiveAndSend("result");
        simulate(interruption);

        broker.vpn.rollbackPrepared(BRANCH).orThrow();

        assertThat(broker.spooled("out")).isZero();
        assertThat(broker.queueStatistics("out").reservedMsgCount()).isZero();
        broker = broker.restarted();
        assertThat(broker.vpn.preparedBranches()).isEmpty();
        assertThat(next(broker.consume("in")).deliveryCount()).isEqualTo(2);
        assertThat(broker.spooled("out")).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void largeBodiesAreCommittedIntactAfterAnyInterruption(Interruption interruption) {
        byte[] large = new byte[700_000];
        new Random(3).nextBytes(large);
        WorkUnit unit = new WorkUnit()
                .publish(message("out", "small"))
                .publish(Message.to(TopicName.of("out")).bytes(large).build());
        broker.vpn.prepare(BRANCH, unit).orThrow();
        simulate(interruption);

        broker.vpn.commitPrepared(BRANCH).orThrow();

        ConsumerSession session = broker.consume("out");
        assertThat(TestVpn.text(next(session))).isEqualTo("small");
        assertThat(next(session).message().body()).isEqualTo(large);
    }

    @Test
    void commitIgnoresLimitsChangedAfterPrepare() {
        broker.vpn
                .prepare(BRANCH, new WorkUnit().publish(message("out", "0123456789")))
                .orThrow();
        broker.change("out", EndpointAttributes.MAX_MSG_SIZE, 1L);
        broker.change("out", EndpointAttributes.INGRESS_ENABLED, false);

        assertThat(broker.vpn.commitPrepared(BRANCH)).isInstanceOf(Stored.class);

        assertThat(broker.spooled("out")).isEqualTo(1);
    }

    @Test
    void commitSkipsDeletedEndpointsAndDeliversToTheOthers() {
        broker.createQueue("also", "out");
        broker.publish("in", "work");
        broker.vpn
                .prepare(
                        BRANCH,
                        new WorkUnit().acknowledge(next(broker.consume("in"))).publish(message("out", "result")))
                .orThrow();
        broker.administration.deleteEndpoint(EndpointKind.QUEUE, "out");
        broker.administration.deleteEndpoint(EndpointKind.QUEUE, "in");
        broker.createQueue("out", "out");

        assertThat(broker.vpn.commitPrepared(BRANCH)).isInstanceOf(Stored.class);

        assertThat(broker.spooled("out")).isZero();
        assertThat(broker.drain(broker.consume("also"))).containsExactly("result");
    }

    @Test
    void withEveryEndpointDeletedACommitSucceedsToo() {
        broker.vpn
                .prepare(BRANCH, new WorkUnit().publish(message("out", "x".repeat(400_000))))
                .orThrow();
        broker.administration.deleteEndpoint(EndpointKind.QUEUE, "out");

        assertThat(broker.vpn.commitPrepared(BRANCH)).isInstanceOf(Stored.class);
        broker = broker.restarted();
        assertThat(broker.vpn.preparedBranches()).isEmpty();
    }

    @Test
    void preparedMessagesGetTheirIdsAndPositionAtCommit() {
        broker.vpn
                .prepare(BRANCH, new WorkUnit().publish(message("out", "prepared")))
                .orThrow();
        broker.publish("out", "meanwhile");

        broker.vpn.commitPrepared(BRANCH).orThrow();

        assertThat(broker.drain(broker.consume("out"))).containsExactly("meanwhile", "prepared");
    }

    @Test
    void rejectedPrepareStoresNothingAndLeavesDeliveriesInFlight() {
        broker.publish("in", "work");
        Delivery work = next(broker.consume("in"));

        CommitOutcome outcome =
                broker.vpn.prepare(BRANCH, new WorkUnit().acknowledge(work).publish(message("#P2P/QUE/missing", "x")));

        assertThat(outcome).isInstanceOf(Rejected.class);
        assertThat(broker.vpn.preparedBranches()).isEmpty();
        broker.acknowledge(work);
        assertThat(broker.spooled("in")).isZero();
    }

    @Test
    void aPrepareThatTheDatabaseRefusesLeavesNothing() {
        broker.rows().refuseNextAppend("disk full");

        assertThat(broker.vpn.prepare(BRANCH, new WorkUnit().publish(message("out", "x"))))
                .isInstanceOf(Rejected.class);

        assertThat(broker.vpn.preparedBranches()).isEmpty();
        assertThat(broker.queueStatistics("out").reservedMsgCount()).isZero();
    }

    @Test
    void aDecisionThatTheDatabaseRefusesLeavesTheBranchPrepared() {
        prepareReceiveAndSend("result");
        broker.rows().refuseNextAppend("disk full");
        assertThat(broker.vpn.commitPrepared(BRANCH))
                .isInstanceOfSatisfying(
                        Rejected.class, rejected -> assertThat(rejected.code()).isEqualTo(ErrorCode.NOT_STORED));

        assertThat(broker.vpn.preparedBranches()).hasSize(1);
        broker.vpn.commitPrepared(BRANCH).orThrow();
        assertThat(broker.spooled("out")).isEqualTo(1);
    }

    @Test
    void completedBranchIsReportedAsUnknown() {
        prepareReceiveAndSend("result");
        broker.vpn.commitPrepared(BRANCH).orThrow();

        for (CommitOutcome outcome : List.of(broker.vpn.commitPrepared(BRANCH), broker.vpn.rollbackPrepared(BRANCH))) {
            assertThat(outcome)
                    .isInstanceOfSatisfying(
                            Rejected.class,
                            rejected -> assertThat(rejected.code()).isEqualTo(ErrorCode.XA_UNKNOWN_BRANCH));
        }
    }

    @Test
    void secondPrepareOfABranchIsRejected() {
        broker.vpn.prepare(BRANCH, new WorkUnit().publish(message("out", "1"))).orThrow();

        assertThat(broker.vpn.prepare(BRANCH, new WorkUnit().publish(message("out", "2"))))
                .isInstanceOfSatisfying(
                        Rejected.class,
                        rejected -> assertThat(rejected.code()).isEqualTo(ErrorCode.XA_DUPLICATE_BRANCH));
        broker.vpn.commitPrepared(BRANCH).orThrow();
        assertThat(broker.drain(broker.consume("out"))).containsExactly("1");
    }

    /**
     * The rollback must see a branch that is prepared in the same database write. Otherwise it is reported as unknown and stays
     * in doubt.
     */
    @Test
    void rollbackInTheSameBatchAsItsPrepareSucceeds() throws Exception {
        ScriptedStore.Gate gate = broker.holdCommitter();
        Future<CommitOutcome> prepare =
                broker.inBackground(() -> broker.vpn.prepare(BRANCH, new WorkUnit().publish(message("out", "x"))));
        broker.awaitQueuedOperations(1);
        Future<CommitOutcome> rollback = broker.inBackground(() -> broker.vpn.rollbackPrepared(BRANCH));
        broker.awaitQueuedOperations(2);
        gate.open();

        prepare.get(SOON_SECONDS, TimeUnit.SECONDS).orThrow();
        rollback.get(SOON_SECONDS, TimeUnit.SECONDS).orThrow();
        assertThat(broker.vpn.preparedBranches()).isEmpty();
        assertThat(broker.queueStatistics("out").reservedMsgCount()).isZero();
    }

    @Test
    void concurrentRollbacksTakeEffectOnce() throws Exception {
        prepareReceiveAndSend("result");
        ScriptedStore.Gate gate = broker.holdCommitter();
        Future<CommitOutcome> first = broker.inBackground(() -> broker.vpn.rollbackPrepared(BRANCH));
        broker.awaitQueuedOperations(1);
        Future<CommitOutcome> second = broker.inBackground(() -> broker.vpn.rollbackPrepared(BRANCH));
        broker.awaitQueuedOperations(2);
        gate.open();

        assertThat(List.of(first.get(SOON_SECONDS, TimeUnit.SECONDS), second.get(SOON_SECONDS, TimeUnit.SECONDS)))
                .hasAtLeastOneElementOfType(Stored.class)
                .hasAtLeastOneElementOfType(Rejected.class);
        assertThat(next(broker.consume("in")).deliveryCount()).isEqualTo(2);
    }

    @Test
    void retryOfAStoredCommitWithALostAnswerHasNoSecondEffect() {
        prepareReceiveAndSend("result");
        broker.script.interceptNextAppend(ScriptedStore.Script.THROW_AFTER_STORING);
        assertThat(broker.vpn.commitPrepared(BRANCH)).isInstanceOf(Unknown.class);
        broker.awaitServing();

        assertThat(broker.vpn.commitPrepared(BRANCH))
                .isInstanceOfSatisfying(
                        Rejected.class, rejected -> assertThat(rejected.code()).isEqualTo(ErrorCode.XA_UNKNOWN_BRANCH));
        assertThat(broker.drain(broker.consume("out"))).containsExactly("result");
        assertThat(broker.spooled("in")).isZero();
    }

    @Test
    void purgeAndLastValueReplacementSkipPreparedMessages() {
        broker.createQueue("last", queue().with(EndpointAttributes.MAX_SPOOL_USAGE, 0L), "last");
        broker.publish("in", "work");
        broker.vpn
                .prepare(
                        BRANCH,
                        new WorkUnit().acknowledge(next(broker.consume("in"))).publish(message("last", "v2")))
                .orThrow();
        broker.publish("last", "v1");

        assertThat(broker.administration.purge(EndpointKind.QUEUE, "in")).isZero();
        broker.vpn.commitPrepared(BRANCH).orThrow();

        assertThat(broker.drain(broker.consume("last"))).containsExactly("v2");
    }

    @Test
    void timeToLiveCountsFromThePrepare() {
        broker.vpn
                .prepare(
                        BRANCH,
                        new WorkUnit()
                                .publish(Message.to(TopicName.of("out"))
                                        .ttlMillis(10_000)
                                        .text("x")
                                        .build()))
                .orThrow();
        broker.clock.advance(Duration.ofSeconds(10));

        broker.vpn.commitPrepared(BRANCH).orThrow();

        assertThat(receive(broker.consume("out"), TestVpn.NOW)).isNull();
    }

    @Test
    void commitFailsWhileTheDatabaseIsUnavailableAndSucceedsOnRetry() {
        prepareReceiveAndSend("x".repeat(300_000));
        broker.rows().failNext(InMemoryVpnStore.Call.READ, InMemoryVpnStore.Fault.NOT_DONE);
        assertThat(broker.vpn.commitPrepared(BRANCH))
                .isInstanceOfSatisfying(
                        Rejected.class,
                        rejected -> assertThat(rejected.code()).isEqualTo(ErrorCode.DATABASE_UNAVAILABLE));

        broker.vpn.commitPrepared(BRANCH).orThrow();
        assertThat(broker.spooled("out")).isEqualTo(1);
    }
}
