package io.reprise.broker.ra.xa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.Transactions;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.ra.fake.FixedAccess;
import io.reprise.broker.ra.fake.ObservedBroker;
import io.reprise.broker.ra.fake.ObservedVpn;
import io.reprise.broker.ra.fake.Xids;
import java.util.List;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The server runs XA recovery through a connection factory, which belongs to one VPN. It must still recover the
 * branches that beans prepared in every VPN.
 */
@Tag("no-linked-rerun")
class RecoveryOfAllVpnsTest {
    private static final CommitOutcome DOWN = new CommitOutcome.Rejected(ErrorCode.VPN_DOWN, "down");

    @RegisterExtension
    private final ObservedBroker broker = new ObservedBroker();

    private final ObservedVpn defaultVpn = broker.vpn("default");
    private final ObservedVpn orders = broker.createVpn("orders");
    private final BranchRegistry registry = new BranchRegistry();
    private final RecordingParticipant worker = new RecordingParticipant();
    private final VpnXaResource factory = VpnXaResource.of(
            new FixedAccess(defaultVpn.spi(), registry, List.of(orders.spi())), new RecordingParticipant());
    private final VpnXaResource bean = VpnXaResource.of(new FixedAccess(orders.spi(), registry), worker);

    @Test
    void listsAndCommitsTheBranchesOfEveryVpn() throws Exception {
        prepareBeforeRestart(defaultVpn, "1");
        prepareBeforeRestart(orders, "2");

        Xid[] found = factory.recover(XAResource.TMSTARTRSCAN);
        for (Xid xid : found) {
            factory.commit(xid, false);
        }

        assertThat(found).hasSize(2);
        assertThat(defaultVpn.published()).hasSize(1);
        assertThat(orders.published()).hasSize(1);
        assertThat(factory.recover(XAResource.TMSTARTRSCAN)).isEmpty();
    }

    @Test
    void rollsBackABranchPreparedInAnotherVpn() throws Exception {
        prepareBeforeRestart(orders, "2");

        factory.rollback(factory.recover(XAResource.TMSTARTRSCAN)[0]);

        assertThat(orders.published()).isEmpty();
        assertThat(orders.spi().preparedBranches()).isEmpty();
    }

    @Test
    void recoveryNotifiesTheParticipantOfABranchInAnotherVpn() throws Exception {
        publishInBranch();
        bean.prepare(Xids.of("2"));

        factory.commit(factory.recover(XAResource.TMSTARTRSCAN)[0], false);

        assertThat(worker.callbacks).endsWith("settled COMMITTED");
        assertThat(registry.size()).isZero();
    }

    /**
     * With a partial list, the transaction manager would forget its decision on an unlisted branch and roll that branch
     * back later.
     */
    @Test
    void recoverFailsIfOneVpnCannotListItsBranches() throws Exception {
        prepareBeforeRestart(defaultVpn, "1");
        orders.failListings(new BrokerException(ErrorCode.VPN_STARTING, "recovering"));

        assertXaError(XAException.XAER_RMFAIL, () -> factory.recover(XAResource.TMSTARTRSCAN));
        assertThat(VpnXaResource.forRecovery(new FixedAccess(defaultVpn.spi(), registry))
                        .recover(XAResource.TMSTARTRSCAN))
                .as("listed by the resource of its own VPN")
                .hasSize(1);
    }

    @Test
    void completionFailsImmediatelyDuringAnOutage() throws Exception {
        prepareBeforeRestart(defaultVpn, "1");
        publishInBranch();
        bean.prepare(Xids.of("2"));
        Xid[] found = factory.recover(XAResource.TMSTARTRSCAN);
        List.of(defaultVpn, orders).forEach(ObservedVpn::reportOutage);

        for (Xid xid : found) {
            assertXaError(XAException.XAER_RMFAIL, () -> factory.commit(xid, false));
            assertXaError(XAException.XAER_RMFAIL, () -> factory.rollback(xid));
            assertXaError(XAException.XAER_RMFAIL, () -> factory.forget(xid));
        }

        assertThat(found).hasSize(2);
        assertThat(List.of(defaultVpn.calls(), orders.calls())).containsOnly(List.of("prepare"));
    }

    @Test
    void aVpnThatWasDeletedHasNoBranches() throws Exception {
        prepareBeforeRestart(defaultVpn, "1");
        orders.failListings(new BrokerException(ErrorCode.NOT_FOUND, "VPN 'orders' does not exist"));

        assertThat(factory.recover(XAResource.TMSTARTRSCAN)).hasSize(1);
    }

    @Test
    void branchIsNotReportedUnknownWhileAVpnIsUnavailable() throws Exception {
        factory.recover(XAResource.TMSTARTRSCAN);
        orders.script(DOWN);

        assertXaError(XAException.XAER_RMFAIL, () -> factory.commit(Xids.of("2"), false));
        assertXaError(XAException.XAER_NOTA, () -> factory.commit(Xids.of("2"), false));
    }

    @Test
    void searchesOnlyItsOwnVpnBeforeARecoveryScan() {
        orders.script(DOWN);

        assertXaError(XAException.XAER_NOTA, () -> factory.commit(Xids.of("2"), false));
        assertThat(orders.calls()).isEmpty();
    }

    @Test
    void isNotTheSameResourceManagerAsASingleVpnRecoveryResource() {
        VpnXaResource singleVpnResource = VpnXaResource.forRecovery(new FixedAccess(defaultVpn.spi(), registry));

        assertThat(factory.isSameRM(singleVpnResource)).isFalse();
        assertThat(singleVpnResource.isSameRM(factory)).isFalse();
        assertThat(singleVpnResource.isSameRM(VpnXaResource.forRecovery(new FixedAccess(defaultVpn.spi(), registry))))
                .isTrue();
    }

    private void publishInBranch() throws XAException {
        bean.start(Xids.of("2"), XAResource.TMNOFLAGS);
        worker.publish("x");
        bean.end(Xids.of("2"), XAResource.TMSUCCESS);
    }

    private static void prepareBeforeRestart(ObservedVpn vpn, String id) throws XAException {
        RecordingParticipant earlier = new RecordingParticipant();
        VpnXaResource resource = VpnXaResource.of(new FixedAccess(vpn.spi(), new BranchRegistry()), earlier);
        resource.start(Xids.of(id), XAResource.TMNOFLAGS);
        earlier.publish("x");
        resource.end(Xids.of(id), XAResource.TMSUCCESS);
        resource.prepare(Xids.of(id));
    }

    private static void assertXaError(int code, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        XAException.class, e -> assertThat(e.errorCode).isEqualTo(code));
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void reportsAHeuristicOutcomeUntilItIsForgotten(boolean commit, boolean afterRestart) throws Exception {
        Xid xid = Xids.of("2");
        if (afterRestart) {
            prepareBeforeRestart(orders, "2");
        } else {
            publishInBranch();
            bean.prepare(xid);
        }
        Transactions transactions = broker.administration("orders").transactions();

        if (commit) {
            transactions.commit(BranchId.of(xid));
        } else {
            transactions.rollback(BranchId.of(xid));
        }

        int expected = commit ? XAException.XA_HEURCOM : XAException.XA_HEURRB;
        assertThat(factory.recover(XAResource.TMSTARTRSCAN)).hasSize(1);
        assertXaError(expected, () -> factory.commit(xid, false));
        assertXaError(expected, () -> factory.rollback(xid));
        assertThat(registry.size()).isZero();
        factory.forget(xid);
        assertThat(factory.recover(XAResource.TMSTARTRSCAN)).isEmpty();
        assertXaError(XAException.XAER_NOTA, () -> factory.commit(xid, false));
    }
}
