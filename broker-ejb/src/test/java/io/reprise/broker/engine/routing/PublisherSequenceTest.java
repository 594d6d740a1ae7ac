package io.reprise.broker.engine.routing;

import static io.reprise.broker.engine.vpn.TestVpn.queue;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ScriptedStore;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.PublisherStamp;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests duplicate detection by publisher sequence. A repeated sequence number is acknowledged and dropped only if it
 * was accepted before.
 */
public class PublisherSequenceTest {
    public static final BranchId BRANCH = new BranchId(1, new byte[] {1}, new byte[] {2});

    private TestVpn broker = TestVpn.start();

    @BeforeEach
    void createQueue() {
        broker.createQueue("q", "q");
    }

    @AfterEach
    void close() {
        broker.close();
    }

    private static Message message(long sequence) {
        return message("p", sequence);
    }

    public static Message message(String publisher, long sequence) {
        return Message.to(TopicName.of("q"))
                .publisher(new PublisherStamp(publisher, sequence))
                .text(publisher + sequence)
                .build();
    }

    private void assertAccepted(long sequence) {
        assertThat(broker.publish(message(sequence)))
                .isInstanceOfSatisfying(
                        Stored.class, stored -> assertThat(stored.messages()).isEqualTo(1));
    }

    private void assertDropped(long sequence) {
        assertThat(broker.publish(message(sequence)))
                .isInstanceOfSatisfying(
                        Stored.class, stored -> assertThat(stored.messages()).isZero());
    }

    private void assertRefused(CommitOutcome outcome, ErrorCode code) {
        assertThat(outcome)
                .isInstanceOfSatisfying(
                        Rejected.class, rejected -> assertThat(rejected.code()).isEqualTo(code));
    }

    @Test
    void sequencesOfDifferentPublishersAreIndependent() {
        broker.publish(message("a", 5)).orThrow();
        broker.publish(message("b", 5)).orThrow();

        assertThat(broker.spooled("q")).isEqualTo(2);
    }

    @Test
    void sequenceMoreThan1024BelowTheHighestIsRejected() {
        assertAccepted(5_000);

        assertAccepted(5_000 - 1_024);
        assertDropped(5_000 - 1_024);
        assertAccepted(5_000 - 1_023);
        assertRefused(broker.publish(message(5_000 - 1_025)), ErrorCode.PUBLISHER_SEQUENCE_BELOW_WINDOW);
        assertDropped(5_000);
        assertThat(broker.spooled("q")).isEqualTo(3);
        assertThat(broker.administration.statistics().duplicateMsgs()).isEqualTo(2);
    }

    @Test
    void windowIsRecoveredFromTheLogAndFromTheCheckpoint() {
        assertAccepted(2_000);
        assertAccepted(1_990);

        broker = broker.restarted();
        assertDropped(1_990);
        broker.backgroundTasks.runAll();
        broker = broker.restarted();

        assertDropped(1_990);
        assertDropped(2_000);
        assertAccepted(1_991);
        assertRefused(broker.publish(message(900)), ErrorCode.PUBLISHER_SEQUENCE_BELOW_WINDOW);
    }

    @Test
    void sequenceOfARejectedMessageCanBeReused() {
        broker.createQueue("small", queue().with(EndpointAttributes.MAX_MSG_SIZE, 2L), "q");
        assertRefused(broker.publish(message(7)), ErrorCode.MESSAGE_TOO_BIG);
        broker.administration.deleteEndpoint(io.reprise.broker.model.endpoint.EndpointKind.QUEUE, "small");

        assertAccepted(7);
    }

    @Test
    void sequenceOfAFailedWriteCanBeReused() {
        broker.rows().refuseNextAppend("disk full");
        assertRefused(broker.publish(message(7)), ErrorCode.NOT_STORED);

        assertAccepted(7);
    }

    @Test
    void resendAfterAnUnknownOutcomeIsDroppedIfTheFirstWasStored() {
        broker.script.interceptNextAppend(ScriptedStore.Script.THROW_AFTER_STORING);
        assertThat(broker.publish(message(7))).isInstanceOf(CommitOutcome.Unknown.class);

        broker.awaitServing();
        assertDropped(7);
        assertThat(broker.spooled("q")).isEqualTo(1);
    }

    @Test
    void duplicateWithinOneTransactionIsStoredOnce() {
        CommitOutcome outcome =
                broker.vpn.commit(new WorkUnit().publish(message(1)).publish(message(1)));

        assertThat(outcome)
                .isInstanceOfSatisfying(
                        Stored.class, stored -> assertThat(stored.messages()).isEqualTo(1));
        assertThat(broker.spooled("q")).isEqualTo(1);
    }

    @Test
    void duplicateAndWindowChecksApplyWithinOneGroupCommit() {
        ScriptedStore.Gate gate = broker.script.holdAppends();
        PendingOutcome blocker = broker.vpn.submit(WorkUnit.publishing(TestVpn.message("elsewhere", "x")));
        gate.awaitReached();
        PendingOutcome first = broker.vpn.submit(WorkUnit.publishing(message(5_000)));
        PendingOutcome duplicate = broker.vpn.submit(WorkUnit.publishing(message(5_000)));
        PendingOutcome atTheEdge = broker.vpn.submit(WorkUnit.publishing(message(5_000 - 1_024)));
        PendingOutcome below = broker.vpn.submit(WorkUnit.publishing(message(5_000 - 1_025)));
        gate.open();

        blocker.await().orThrow();
        assertThat(first.await().orThrow().messages()).isEqualTo(1);
        assertThat(duplicate.await().orThrow().messages()).isZero();
        assertThat(atTheEdge.await().orThrow().messages()).isEqualTo(1);
        assertRefused(below.await(), ErrorCode.PUBLISHER_SEQUENCE_BELOW_WINDOW);
    }

    @Test
    void duplicateFailsIfTheCommitOfTheOriginalFails() {
        ScriptedStore.Gate gate = broker.script.holdAppends();
        PendingOutcome blocker = broker.vpn.submit(WorkUnit.publishing(TestVpn.message("elsewhere", "x")));
        gate.awaitReached();
        PendingOutcome first = broker.vpn.submit(WorkUnit.publishing(message(1)));
        PendingOutcome duplicate = broker.vpn.submit(WorkUnit.publishing(message(1)));
        broker.script.interceptNextAppend((entry, realAppend) -> {
            broker.rows().refuseNextAppend("disk full");
            return realAppend.get();
        });
        gate.open();

        blocker.await().orThrow();
        assertRefused(first.await(), ErrorCode.NOT_STORED);
        assertRefused(duplicate.await(), ErrorCode.NOT_STORED);
        assertAccepted(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void duplicateOfAPreparedMessageIsRejectedUntilTheBranchCommits(boolean restart) {
        broker.vpn.prepare(BRANCH, WorkUnit.publishing(message(1))).orThrow();
        if (restart) {
            broker = broker.restarted();
        }

        assertRefused(broker.publish(message(1)), ErrorCode.BACK_PRESSURE);
        broker.vpn.commitPrepared(BRANCH).orThrow();

        assertDropped(1);
        assertThat(broker.spooled("q")).isEqualTo(1);
    }

    @Test
    void sequenceOfARolledBackBranchCanBeReused() {
        broker.vpn.prepare(BRANCH, WorkUnit.publishing(message(1))).orThrow();
        broker.vpn.rollbackPrepared(BRANCH).orThrow();

        assertAccepted(1);
    }

    /** If the duplicate were acknowledged, a rollback of the branch would lose the message. */
    @Test
    void duplicateInTheSameBatchAsItsPrepareIsNotAcknowledged() throws Exception {
        ScriptedStore.Gate gate = broker.script.holdAppends();
        PendingOutcome blocker = broker.vpn.submit(WorkUnit.publishing(TestVpn.message("elsewhere", "x")));
        gate.awaitReached();
        var prepared = broker.inBackground(() -> broker.vpn.prepare(BRANCH, WorkUnit.publishing(message(1))));
        broker.awaitQueuedOperations(1);
        PendingOutcome duplicate = broker.vpn.submit(WorkUnit.publishing(message(1)));
        gate.open();

        blocker.await().orThrow();
        prepared.get().orThrow();
        assertRefused(duplicate.await(), ErrorCode.BACK_PRESSURE);
        broker.vpn.rollbackPrepared(BRANCH).orThrow();
        assertAccepted(1);
    }
}
