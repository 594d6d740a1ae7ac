package io.reprise.broker.engine.routing;

import static io.reprise.broker.engine.fixture.ErrorAssertions.assertFails;
import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.Faults;
import io.reprise.broker.engine.fixture.LargeMessages;
import io.reprise.broker.engine.fixture.QueueFixture;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.session.SessionChange;
import io.reprise.broker.model.spi.BodyStoreSpi;
import io.reprise.broker.model.spi.SlotLease;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.topic.TopicName;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Tests the work units that are refused before they reach the committer. */
class RefusedUnitTest extends QueueFixture {
    private static final BranchId BRANCH = BranchId.parse("1:01:01");
    private static final Message MESSAGE = TestVpn.message("t", "m");

    @Test
    void aDirectMessageCannotBeInATransaction() {
        WorkUnit unit = WorkUnit.publishing(MESSAGE)
                .publish(Message.to(TopicName.of("t"))
                        .deliveryMode(DeliveryMode.DIRECT)
                        .build());

        assertFails(ErrorCode.NOT_SUPPORTED, () -> broker.vpn.leaseSlot(unit), "is DIRECT");
        assertNotStored(unit, ErrorCode.NOT_SUPPORTED, "is DIRECT");
    }

    @Test
    void aBodyThatWasUploadedForAQueueCannotGoToATopic() {
        LargeBody body = Objects.requireNonNull(
                LargeMessages.upload(broker.vpn, "q", LargeMessages.CHUNKED).largeBody());

        assertNotStored(WorkUnit.publishing(MESSAGE.withBody(body)), ErrorCode.NOT_SUPPORTED, "uploaded for a queue");
    }

    @Test
    void aTopicsMessageHasAtMostThirtyMegabytes() {
        Message message = MESSAGE.withBody(new byte[LargeMessages.ONLY_STREAMED]);

        assertNotStored(WorkUnit.publishing(message), ErrorCode.MESSAGE_TOO_BIG, "at most 30000000 B");
    }

    @Test
    void aTransactionMustFitInHalfOfADatabasePacket() {
        List<Message> messages = Collections.nCopies(30_000, TestVpn.message("t".repeat(200), "m"));

        assertNotStored(
                new WorkUnit().withPublishes(messages).publish(MESSAGE),
                ErrorCode.MESSAGE_TOO_BIG,
                "max_allowed_packet");
    }

    @Test
    void aFailedUploadIsReportedAsNotStored() {
        broker.rows().failAlways(InMemoryVpnStore.Call.UPLOAD, true);

        assertNotStored(
                WorkUnit.publishing(MESSAGE.withBody(new byte[300_000])), ErrorCode.DATABASE_UNAVAILABLE, "not stored");
    }

    @Test
    void aDiscardedUploadTakesNoMoreChunks() {
        BodyStoreSpi bodies = broker.vpn.bodies();
        LargeBody.Id id = bodies.begin(TopicName.queueTopic("q"));
        bodies.discard(id);

        assertFails(ErrorCode.NOT_STORED, () -> bodies.append(id, new byte[1]), "Send the message again");
        assertThat(broker.rows().uploadedBytes()).isZero();
    }

    @Test
    void aSessionChangeCannotBePreparedOrUseASlot() {
        WorkUnit unit = WorkUnit.publishing(MESSAGE).change(new SessionChange("s", "k", new byte[1]));

        assertFails(
                ErrorCode.NOT_SUPPORTED, () -> broker.vpn.prepare(BRANCH, unit).orThrow(), "cannot be prepared");
        assertFails(ErrorCode.NOT_SUPPORTED, () -> broker.vpn.leaseSlot(unit), "cannot use a slot");
        assertThat(broker.vpn.preparedBranches()).isEmpty();
    }

    @Test
    void aUnitWhoseSlotCannotBeCreatedIsNotStored() {
        broker.rows().failAlways(InMemoryVpnStore.Call.WRITE_SLOTS, true);

        assertFails(
                ErrorCode.DATABASE_UNAVAILABLE, () -> broker.vpn.leaseSlot(WorkUnit.publishing(MESSAGE)), "not stored");
        assertThat(broker.spooled("q")).isZero();
    }

    @Test
    void aBranchThatCannotBeReadStaysInDoubt() {
        broker.vpn.prepare(BRANCH, WorkUnit.publishing(MESSAGE)).orThrow();

        Faults.withoutReads(
                broker,
                () -> assertFails(
                        ErrorCode.DATABASE_UNAVAILABLE,
                        () -> broker.administration.transactions().rollback(BRANCH),
                        "Cannot read branch"));

        broker.vpn.commitPrepared(BRANCH).orThrow();
        assertThat(drain("q")).containsExactly("m");
    }

    @Test
    void aVpnThatAnotherBrokerOwnsRejectsSettlementsWithoutThrowing() {
        Delivery delivery = broker.publishAndReceive(broker.consume("q"), "t", "m");
        broker.vpn.prepare(BRANCH, WorkUnit.publishing(MESSAGE)).orThrow();
        VpnSpi vpn = broker.vpn;
        SlotLease lease = vpn.leaseSlot(WorkUnit.publishing(MESSAGE));
        broker.backgroundTasks.holdRetries();

        broker.simulateTakeover();
        broker.publish(MESSAGE); // discovers the takeover
        soon().until(broker::isFenced);

        assertThat(vpn.fail(delivery).await()).isInstanceOf(CommitOutcome.Rejected.class);
        assertThat(vpn.commitPrepared(BRANCH)).isInstanceOf(CommitOutcome.Rejected.class);
        assertThat(vpn.completeSlot(lease.id(), true).await()).isInstanceOf(CommitOutcome.Rejected.class);
    }

    private void assertNotStored(WorkUnit unit, ErrorCode code, String phrase) {
        assertFails(code, broker.vpn.commit(unit)::orThrow, phrase);
        assertThat(broker.spooled("q")).isZero();
        soon().untilAsserted(() -> {
            broker.backgroundTasks.runAll();
            assertThat(broker.rows().uploadedBytes()).isZero();
        });
    }
}
