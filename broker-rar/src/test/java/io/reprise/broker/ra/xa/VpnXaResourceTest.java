package io.reprise.broker.ra.xa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.ra.fake.FixedAccess;
import io.reprise.broker.ra.fake.ForeignResource;
import io.reprise.broker.ra.fake.ObservedBroker;
import io.reprise.broker.ra.fake.ObservedVpn;
import io.reprise.broker.ra.fake.Xids;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("no-linked-rerun")
class VpnXaResourceTest {
    private static final CommitOutcome FULL =
            new CommitOutcome.Rejected(ErrorCode.QUEUE_QUOTA_EXCEEDED, "queue 'q' full");
    private static final CommitOutcome UNKNOWN = new CommitOutcome.Unknown("database lost");
    private static final Xid XID = Xids.of("1");

    @RegisterExtension
    private final ObservedBroker broker = new ObservedBroker();

    private final ObservedVpn vpn = broker.vpn("default");
    private final BranchRegistry registry = new BranchRegistry();
    private final RecordingParticipant worker = new RecordingParticipant();
    private final VpnXaResource resource = VpnXaResource.of(new FixedAccess(vpn.spi(), registry), worker);
    private final VpnXaResource recovery = VpnXaResource.forRecovery(new FixedAccess(vpn.spi(), registry));

    @Test
    void commitsInOnePhaseWithoutPrepare() throws Exception {
        publishInBranch();

        resource.commit(Xids.of("1"), true);

        assertThat(vpn.calls()).containsExactly("commit");
        assertThat(vpn.published()).hasSize(1);
        assertThat(worker.callbacks).containsExactly("join", "leave", "settled COMMITTED");
        assertThat(registry.size()).isZero();
    }

    @Test
    void rejectedOnePhaseCommitReportsRollback() throws Exception {
        publishInBranch();
        vpn.script(FULL);

        assertXaError(XAException.XA_RBROLLBACK, () -> resource.commit(XID, true))
                .hasMessageContaining("queue 'q' full");
        assertThat(worker.callbacks).contains("returned ROLLED_BACK");
        assertThat(registry.size()).isZero();
    }

    @Test
    void rollsBackAnUnknownOnePhaseCommitThatWasNotStored() throws Exception {
        publishInBranch();
        vpn.script(UNKNOWN);

        assertXaError(XAException.XA_RBROLLBACK, () -> resource.commit(XID, true));
        assertThat(worker.callbacks).contains("returned ROLLED_BACK");
        assertThat(registry.size()).isZero();
    }

    @Test
    void engineExceptionInCommitBecomesAnXaException() throws Exception {
        publishInBranch();
        vpn.script(() -> {
            throw new IllegalStateException("bug");
        });

        assertXaError(XAException.XA_RBROLLBACK, () -> resource.commit(XID, true))
                .hasMessageContaining("bug");
    }

    @Test
    void engineErrorInPrepareIsReportedAsResourceFailure() throws Exception {
        publishInBranch();
        vpn.script(() -> {
            throw new OutOfMemoryError("bug");
        });

        assertXaError(XAException.XAER_RMFAIL, () -> resource.prepare(XID));
    }

    @Test
    void onePhaseCommitReportsRollbackIfTheEngineIsUnreachable() throws Exception {
        VpnXaResource disconnected = VpnXaResource.of(unreachable(), worker);
        disconnected.start(XID, XAResource.TMNOFLAGS);
        worker.publish("x");
        disconnected.end(XID, XAResource.TMSUCCESS);

        assertXaError(XAException.XA_RBROLLBACK, () -> disconnected.commit(XID, true));
    }

    @Test
    void preparesAndCommitsInTwoPhases() throws Exception {
        publishInBranch();

        int vote = resource.prepare(XID);
        resource.commit(Xids.of("1"), false);

        assertThat(vote).isEqualTo(XAResource.XA_OK);
        assertThat(vpn.calls()).containsExactly("prepare", "commitPrepared");
        assertThat(worker.callbacks).endsWith("settled COMMITTED");
        assertThat(registry.size()).isZero();
    }

    @Test
    void votesReadOnlyWithNothingToDo() throws Exception {
        resource.start(XID, XAResource.TMNOFLAGS);
        resource.end(XID, XAResource.TMSUCCESS);

        assertThat(resource.prepare(XID)).isEqualTo(XAResource.XA_RDONLY);
        assertThat(vpn.calls()).isEmpty();
        assertThat(registry.size()).isZero();
    }

    @Test
    void rejectedPrepareReportsRollbackAndDiscardsTheBranch() throws Exception {
        publishInBranch();
        vpn.script(FULL);

        assertXaError(XAException.XA_RBROLLBACK, () -> resource.prepare(XID));
        assertThat(worker.callbacks).endsWith("returned ROLLED_BACK");
        assertThat(registry.size()).isZero();
    }

    @Test
    void rollbackAfterAnUnknownPrepareCallsTheEngine() throws Exception {
        publishInBranch();
        vpn.script(UNKNOWN);
        assertXaError(XAException.XAER_RMFAIL, () -> resource.prepare(XID));

        resource.rollback(XID);

        assertThat(vpn.calls()).containsExactly("prepare", "rollbackPrepared");
        assertThat(worker.callbacks).endsWith("returned ROLLED_BACK");
    }

    @Test
    void returnsDeliveriesWhenPrepareAndRollbackOutcomesAreUnknown() throws Exception {
        publishInBranch();
        vpn.script(UNKNOWN);
        vpn.script(UNKNOWN);
        assertXaError(XAException.XAER_RMFAIL, () -> resource.prepare(XID));

        assertXaError(XAException.XAER_RMFAIL, () -> resource.rollback(XID));
        assertThat(worker.callbacks).endsWith("returned OUTCOME_UNKNOWN");
        assertThat(registry.size()).isZero();
    }

    @Test
    void retriesASecondPhaseOfUnknownOutcomeUntilItIsKnownCommitted() throws Exception {
        publishInBranch();
        resource.prepare(XID);
        vpn.script(UNKNOWN);
        assertXaError(XAException.XAER_RMFAIL, () -> resource.commit(XID, false));

        vpn.script(new CommitOutcome.Rejected(ErrorCode.XA_UNKNOWN_BRANCH, "it was committed the first time"));
        recovery.commit(Xids.of("1"), false);

        assertThat(worker.callbacks).endsWith("settled COMMITTED");
        assertThat(registry.size()).isZero();
    }

    @Test
    void secondPhaseCommitNeverReportsRollback() throws Exception {
        publishInBranch();
        resource.prepare(XID);
        vpn.script(FULL);

        assertXaError(XAException.XAER_RMFAIL, () -> resource.commit(XID, false));
        resource.commit(XID, false);

        assertThat(vpn.published()).hasSize(1);
    }

    @Test
    void rollbackOfAPreparedBranchIsSettledByTheEngine() throws Exception {
        publishInBranch();
        resource.prepare(XID);

        resource.rollback(XID);

        assertThat(vpn.spi().preparedBranches()).isEmpty();
        assertThat(worker.callbacks).endsWith("settled ROLLED_BACK");
    }

    @Test
    void rollbackOfAnUnpreparedBranchDoesNotCallTheEngine() throws Exception {
        publishInBranch();

        resource.rollback(XID);

        assertThat(vpn.calls()).isEmpty();
        assertThat(worker.callbacks).endsWith("returned ROLLED_BACK");
    }

    @Test
    void doesNotCommitABranchThatEndedWithFailure() throws Exception {
        resource.start(XID, XAResource.TMNOFLAGS);
        worker.publish("x");
        resource.end(XID, XAResource.TMFAIL);

        assertXaError(XAException.XA_RBROLLBACK, () -> resource.commit(XID, true));
        assertThat(vpn.calls()).isEmpty();
    }

    @Test
    void letsASecondResourceOfTheVpnJoin() throws Exception {
        RecordingParticipant other = new RecordingParticipant();
        VpnXaResource second = VpnXaResource.of(new FixedAccess(vpn.spi(), registry), other);
        publishInBranch();

        second.start(Xids.of("1"), XAResource.TMJOIN);
        other.publish("of the other");
        second.end(XID, XAResource.TMSUCCESS);
        resource.commit(XID, true);

        assertThat(resource.isSameRM(second)).isTrue();
        assertThat(vpn.published()).hasSize(2);
        assertThat(other.callbacks).endsWith("settled COMMITTED");
    }

    @Test
    void isNotTheSameResourceManagerAsAnotherVpnOrAForeignOne() {
        ObservedVpn other = broker.createVpn("other");

        assertThat(resource.isSameRM(VpnXaResource.forRecovery(new FixedAccess(other.spi(), registry))))
                .isFalse();
        assertThat(resource.isSameRM(new ForeignResource())).isFalse();
    }

    @Test
    void keepsBranchesOfDifferentVpnsApartThoughTheirXidsAreEqual() throws Exception {
        ObservedVpn other = broker.createVpn("other");
        VpnXaResource second = VpnXaResource.of(new FixedAccess(other.spi(), registry), new RecordingParticipant());
        publishInBranch();

        second.start(XID, XAResource.TMNOFLAGS);

        assertThat(registry.size()).isEqualTo(2);
    }

    @Test
    void refusesDuplicateAndUnknownXids() throws Exception {
        publishInBranch();

        assertXaError(XAException.XAER_DUPID, () -> resource.start(XID, XAResource.TMNOFLAGS));
        assertXaError(XAException.XAER_NOTA, () -> resource.start(Xids.of("2"), XAResource.TMJOIN));
        assertXaError(XAException.XAER_NOTA, () -> resource.prepare(Xids.of("2")));
    }

    @Test
    void refusesWorkOnceItIsPrepared() throws Exception {
        publishInBranch();
        resource.prepare(XID);

        assertXaError(XAException.XAER_PROTO, () -> resource.start(XID, XAResource.TMJOIN));
    }

    @Test
    void refusesASecondPhaseBeforeTheFirst() throws Exception {
        publishInBranch();

        assertXaError(XAException.XAER_PROTO, () -> resource.commit(XID, false));
        resource.commit(XID, true);

        assertThat(vpn.published()).hasSize(1);
    }

    @Test
    void completesBranchesPreparedBeforeARestart() throws Exception {
        publishInBranch();
        resource.prepare(XID);
        BranchRegistry registryAfterRestart = new BranchRegistry();
        VpnXaResource fresh = VpnXaResource.forRecovery(new FixedAccess(vpn.spi(), registryAfterRestart));

        Xid[] found = fresh.recover(XAResource.TMSTARTRSCAN);
        fresh.commit(found[0], false);

        assertThat(found).hasSize(1);
        assertThat(fresh.recover(XAResource.TMENDRSCAN)).isEmpty();
        assertThat(vpn.published()).hasSize(1);
        assertXaError(XAException.XAER_NOTA, () -> fresh.commit(found[0], false));
        assertXaError(XAException.XAER_NOTA, () -> fresh.rollback(found[0]));
    }

    @Test
    void reportsResourceFailureWhileTheEngineIsUnavailable() {
        VpnXaResource disconnected = VpnXaResource.forRecovery(unreachable());

        assertXaError(XAException.XAER_RMFAIL, () -> disconnected.recover(XAResource.TMSTARTRSCAN));
        assertXaError(XAException.XAER_RMFAIL, () -> disconnected.commit(XID, false));
        assertXaError(XAException.XAER_RMFAIL, () -> disconnected.rollback(XID));
    }

    @Test
    void abandonedBranchIsRolledBackAndALateCommitFails() throws Exception {
        publishInBranch();
        Branch branch = java.util.Objects.requireNonNull(worker.branch());

        BranchState state = branch.rollBackIfAbandoned();

        assertThat(state).isEqualTo(BranchState.ROLLED_BACK);
        assertThat(worker.callbacks).endsWith("returned ROLLED_BACK");
        assertXaError(XAException.XAER_NOTA, () -> resource.commit(XID, true));
        assertThat(vpn.published()).isEmpty();
    }

    @Test
    void leavesNothingBehindWhenAParticipantDoesNotJoin() {
        VpnXaResource refusing = VpnXaResource.of(new FixedAccess(vpn.spi(), registry), new RefusingParticipant());

        assertXaError(XAException.XAER_RMERR, () -> refusing.start(XID, XAResource.TMNOFLAGS));
        assertThat(registry.size()).isZero();
    }

    private void publishInBranch() throws XAException {
        resource.start(XID, XAResource.TMNOFLAGS);
        worker.publish("x");
        resource.end(XID, XAResource.TMSUCCESS);
    }

    private VpnAccess unreachable() {
        return new VpnAccess() {
            @Override
            public String name() {
                return "default";
            }

            @Override
            public VpnSpi vpn() {
                throw new BrokerException(ErrorCode.VPN_STARTING, "not there yet");
            }

            @Override
            public BranchRegistry branches() {
                return registry;
            }

            @Override
            public java.util.List<String> vpnNames() {
                return java.util.List.of("default");
            }

            @Override
            public VpnAccess sibling(String vpnName) {
                throw new AssertionError(vpnName);
            }
        };
    }

    private static org.assertj.core.api.AbstractThrowableAssert<?, ? extends Throwable> assertXaError(
            int code, ThrowingCallable call) {
        return assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        XAException.class, e -> assertThat(e.errorCode).isEqualTo(code));
    }

    private static final class RefusingParticipant implements BranchParticipant {
        @Override
        public void join(Branch branch) {
            throw new IllegalStateException("joined to another");
        }

        @Override
        public void leave() {}

        @Override
        public void settled(Branch branch) {}

        @Override
        public void failDeliveries(Branch branch) {}
    }
}
