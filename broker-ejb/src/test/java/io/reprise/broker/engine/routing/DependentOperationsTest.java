package io.reprise.broker.engine.routing;

import static io.reprise.broker.engine.fixture.ErrorAssertions.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.Faults;
import io.reprise.broker.engine.fixture.QueueFixture;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.KeyProperties;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.SlotLease;
import io.reprise.broker.model.topic.TopicName;
import org.junit.jupiter.api.Test;

/** Tests operations that reach the committer together, when the outcome of one depends on the other. */
class DependentOperationsTest extends QueueFixture {
    private static final BranchId BRANCH = BranchId.parse("1:01:01");

    @Test
    void aBranchIsPreparedOnlyOnce() {
        Faults.race(
                broker,
                () -> prepare("first"),
                () -> assertFails(ErrorCode.XA_DUPLICATE_BRANCH, () -> prepare("second")));

        broker.vpn.commitPrepared(BRANCH).orThrow();
        assertThat(drain("q")).containsExactly("first");
    }

    @Test
    void aHeuristicOutcomeIsForgottenOnlyOnce() {
        prepare("m");
        broker.administration.transactions().rollback(BRANCH);
        Runnable forget = () -> broker.vpn.forgetHeuristic(BRANCH).orThrow();

        Faults.race(broker, forget, () -> assertFails(ErrorCode.XA_UNKNOWN_BRANCH, forget::run));

        assertThat(broker.administration.transactions().list()).isEmpty();
    }

    @Test
    void aSharedTransactionKeepsADuplicateWhoseOriginalIsNotStored() {
        commitInSlot(WorkUnit.publishing(TestVpn.message("unrouted", "creates the slot")));

        Faults.race(
                broker,
                () -> {
                    broker.script.interceptNextAppend((entry, append) -> {
                        broker.rows().refuseNextAppend("disk full");
                        return append.get();
                    });
                    assertThat(broker.vpn.commit(withDuplicateId("original")))
                            .isInstanceOf(CommitOutcome.Rejected.class);
                },
                () -> commitInSlot(withDuplicateId("repeated")));

        assertThat(drain("q")).containsExactly("repeated");
    }

    private void prepare(String text) {
        broker.vpn
                .prepare(BRANCH, WorkUnit.publishing(TestVpn.message("t", text)))
                .orThrow();
    }

    private static WorkUnit withDuplicateId(String text) {
        return WorkUnit.publishing(Message.to(TopicName.of("t"))
                .text(text)
                .property(KeyProperties.DUPLICATE_ID, "id")
                .build());
    }

    private void commitInSlot(WorkUnit unit) {
        SlotLease lease = broker.vpn.leaseSlot(unit);
        broker.rows().slotTable().write(lease);
        broker.rows().slotTable().commit(lease);
        broker.vpn.completeSlot(lease.id(), true).await().orThrow();
    }
}
