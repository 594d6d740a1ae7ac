package io.reprise.broker.ra.xa;

import static io.reprise.broker.model.testing.Waits.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.ra.fake.FixedAccess;
import io.reprise.broker.ra.fake.ForeignResource;
import io.reprise.broker.ra.fake.ObservedBroker;
import io.reprise.broker.ra.fake.ObservedVpn;
import io.reprise.broker.ra.fake.TestTransactions;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionManager;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the XA resource with Narayana, WildFly's transaction manager. */
@Tag("no-linked-rerun")
class NarayanaTest {
    private final TransactionManager manager = TestTransactions.manager();

    @RegisterExtension
    private final ObservedBroker broker = new ObservedBroker();

    private final ObservedVpn vpn = broker.vpn("default");
    private final BranchRegistry registry = new BranchRegistry();
    private final RecordingParticipant bean = new RecordingParticipant();
    private final RecordingParticipant connection = new RecordingParticipant();
    private final VpnXaResource beanResource = VpnXaResource.of(new FixedAccess(vpn.spi(), registry), bean);
    private final VpnXaResource connectionResource = VpnXaResource.of(new FixedAccess(vpn.spi(), registry), connection);

    @AfterEach
    void assertNoTransactionOrBranchRemains() throws Exception {
        assertThat(manager.getStatus()).isEqualTo(Status.STATUS_NO_TRANSACTION);
        assertThat(registry.size()).isZero();
    }

    @Test
    void commitsInOnePhaseWhenAlone() throws Exception {
        manager.begin();
        manager.getTransaction().enlistResource(beanResource);
        bean.publish("x");

        manager.commit();

        assertThat(vpn.calls()).containsExactly("commit");
        assertThat(bean.callbacks).endsWith("settled COMMITTED");
    }

    @Test
    void joinsDeliveryAndSendsInOneBranchThatCommitsInOnePhase() throws Exception {
        manager.begin();
        manager.getTransaction().enlistResource(beanResource);
        manager.getTransaction().enlistResource(connectionResource);
        bean.publish("x");
        connection.publish("y");

        manager.commit();

        assertThat(vpn.calls()).containsExactly("commit");
        assertThat(vpn.published()).hasSize(2);
        assertThat(connection.callbacks).endsWith("settled COMMITTED");
    }

    @Test
    void preparesWithAForeignResource() throws Exception {
        ForeignResource database = new ForeignResource();
        manager.begin();
        manager.getTransaction().enlistResource(beanResource);
        manager.getTransaction().enlistResource(database);
        manager.getTransaction().enlistResource(connectionResource);
        bean.publish("x");
        connection.publish("y");

        manager.commit();

        assertThat(vpn.calls()).containsExactly("prepare", "commitPrepared");
        assertThat(database.calls).endsWith("prepare", "commit");
    }

    @Test
    void rollsBackThePreparedBranchWhenTheForeignResourceRefuses() throws Exception {
        manager.begin();
        manager.getTransaction().enlistResource(beanResource);
        manager.getTransaction().enlistResource(new ForeignResource().refusingToPrepare());
        bean.publish("x");

        assertThatThrownBy(manager::commit).isInstanceOf(RollbackException.class);
        assertThat(vpn.published()).isEmpty();
        assertThat(vpn.spi().preparedBranches()).isEmpty();
        assertThat(bean.callbacks).last().asString().endsWith("ROLLED_BACK");
    }

    @Test
    void keepsTwoVpnsInTwoBranches() throws Exception {
        ObservedVpn other = broker.createVpn("other");
        RecordingParticipant otherVpnParticipant = new RecordingParticipant();
        manager.begin();
        manager.getTransaction().enlistResource(beanResource);
        manager.getTransaction()
                .enlistResource(VpnXaResource.of(new FixedAccess(other.spi(), registry), otherVpnParticipant));
        bean.publish("x");
        otherVpnParticipant.publish("y");

        manager.commit();

        assertThat(vpn.calls()).containsExactly("prepare", "commitPrepared");
        assertThat(other.calls()).containsExactly("prepare", "commitPrepared");
    }

    @Test
    void rejectedCommitIsReportedAsARollback() throws Exception {
        manager.begin();
        manager.getTransaction().enlistResource(beanResource);
        bean.publish("x");
        vpn.script(new CommitOutcome.Rejected(ErrorCode.QUEUE_QUOTA_EXCEEDED, "queue 'q' full"));

        assertThatThrownBy(manager::commit).isInstanceOf(RollbackException.class);
        assertThat(bean.callbacks).endsWith("returned ROLLED_BACK");
    }

    @Test
    void engineExceptionDuringCommitIsNotReportedAsSuccess() throws Exception {
        manager.begin();
        manager.getTransaction().enlistResource(beanResource);
        bean.publish("x");
        vpn.script(() -> {
            throw new IllegalStateException("bug");
        });

        assertThatThrownBy(manager::commit).isInstanceOf(RollbackException.class);
        assertThat(bean.callbacks).endsWith("returned ROLLED_BACK");
    }

    @Test
    void branchKeepsItsWorkAcrossSuspendAndResume() throws Exception {
        manager.begin();
        manager.getTransaction().enlistResource(beanResource);
        bean.publish("x");
        var suspended = manager.suspend();
        manager.resume(suspended);
        bean.publish("y");

        manager.commit();

        assertThat(vpn.published()).hasSize(2);
    }

    @Test
    void reEnlistsAResourceThatWasDelisted() throws Exception {
        manager.begin();
        manager.getTransaction().enlistResource(beanResource);
        bean.publish("x");
        manager.getTransaction().delistResource(beanResource, javax.transaction.xa.XAResource.TMSUCCESS);
        manager.getTransaction().enlistResource(beanResource);
        bean.publish("y");

        manager.commit();

        assertThat(vpn.calls()).containsExactly("commit");
        assertThat(vpn.published()).hasSize(2);
    }

    @Test
    void isRolledBackByTheReaperWhileTheApplicationStillRuns() throws Exception {
        manager.setTransactionTimeout(1);
        manager.begin();
        manager.setTransactionTimeout(0);
        manager.getTransaction().enlistResource(beanResource);
        bean.publish("x");

        Awaitility.await()
                .atMost(SOON)
                .untilAsserted(() -> assertThat(bean.callbacks).contains("returned ROLLED_BACK"));

        assertThatThrownBy(manager::commit).isInstanceOf(RollbackException.class);
        assertThat(vpn.calls()).isEmpty();
    }
}
