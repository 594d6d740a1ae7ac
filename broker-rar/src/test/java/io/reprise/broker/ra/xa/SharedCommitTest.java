package io.reprise.broker.ra.xa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.arjuna.ats.arjuna.AtomicAction;
import com.arjuna.ats.arjuna.coordinator.BasicAction;
import com.arjuna.ats.internal.jta.transaction.arjunacore.TransactionImple;
import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.store.InMemorySlots;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.spi.SlotLease;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.ra.fake.FixedAccess;
import io.reprise.broker.ra.fake.ForeignResource;
import io.reprise.broker.ra.fake.TestTransactions;
import io.reprise.broker.ra.server.EnlistedResources;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionManager;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A branch that commits through a slot, with Narayana. The test decides whether the slot's row commits, whatever JTA reports. */
class SharedCommitTest {
    private final TransactionManager manager = TestTransactions.manager();
    private final InMemoryBroker broker = InMemoryBroker.start();
    private final OnePhaseCommits commits =
            new OnePhaseCommits(() -> false, new OnePhaseCommits.Limits(Duration.ofSeconds(30), Duration.ZERO));
    private final BranchRegistry registry = new BranchRegistry(commits);
    private final List<String> reportedRecords = new ArrayList<>();

    @SuppressWarnings("NullAway.Init")
    private TransactionImple transaction;

    private boolean stopping;
    private final RecordingParticipant bean = new RecordingParticipant();
    private final ForeignResource database = new ForeignResource();
    private boolean rowCommits = true;
    private boolean nonXa = true;
    private Runnable beforeLease = () -> {};
    private Runnable afterWrite = () -> {};

    private final List<ErrorCode> refusals = new ArrayList<>();
    private final SlotWriter writer = new SlotWriter() {
        @Override
        public boolean register(Synchronization synchronization) {
            return TestTransactions.server().register(synchronization);
        }

        @Override
        public void requireCommitAllowed() {}

        @Override
        public boolean isEnlisted() {
            return true;
        }

        @Override
        public boolean reportsInterruptedCommit() {
            return nonXa;
        }

        @Override
        public BooleanSupplier commitInterruption() {
            return EnlistedResources.commitInterruption(transaction);
        }

        @Override
        public void leaseRefused(BrokerException refusal) {
            refusals.add(refusal.code());
        }

        @Override
        public void write(SlotLease lease) {
            if (rowCommits) {
                InMemorySlots table = broker.store(Broker.DEFAULT_VPN).slotTable();
                table.write(lease);
                table.commit(lease);
            }
            afterWrite.run();
        }
    };

    @BeforeEach
    void sendInATransaction() throws Exception {
        broker.administration().createEndpoint(EndpointKind.QUEUE, "q", TestVpn.queue(), TestVpn.filters("a/b"));
        commits.setHostIfAbsent(new TransactionHost() {
            @Override
            public boolean isStopping() {
                return stopping;
            }

            @Override
            public void outcomeUnknown(String vpnName, BranchId branch, String cause) {
                reportedRecords.add(cause);
            }
        });
        manager.begin();
        transaction = (TransactionImple) manager.getTransaction();
        manager.getTransaction().enlistResource(VpnXaResource.of(new FixedAccess(vpn(), registry), bean, writer));
        manager.getTransaction().enlistResource(database);
        bean.publish("x");
    }

    private VpnSpi vpn() {
        VpnSpi real = broker.broker().vpn(Broker.DEFAULT_VPN);
        return (VpnSpi) Proxy.newProxyInstance(
                VpnSpi.class.getClassLoader(), new Class<?>[] {VpnSpi.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("leaseSlot")) {
                        beforeLease.run();
                    }
                    return method.invoke(real, arguments);
                });
    }

    @AfterEach
    void assertNoBranchRemains() {
        broker.close();
        assertThat(registry.size()).isZero();
    }

    private long depth() {
        return broker.administration()
                .endpointStatistics(EndpointKind.QUEUE, "q")
                .spooledMsgCount();
    }

    @Test
    void theDatabaseIsNotPreparedAndTheCommitReturnsAfterTheFold() throws Exception {
        manager.commit();

        assertThat(depth()).isOne();
        assertThat(database.calls).doesNotContain("prepare");
    }

    @Test
    void aSenderOnAnXaDatasourceKeepsItsTwoPhaseCommit() throws Exception {
        nonXa = false;

        manager.commit();

        assertThat(depth()).isOne();
        assertThat(database.calls).contains("prepare");
    }

    @Test
    void aReportedCommitSendsNothingIfTheSlotDidNotCommit() throws Exception {
        rowCommits = false;

        manager.commit();

        assertThat(depth()).isZero();
    }

    @Test
    void aReportedRollbackSendsIfTheSlotCommitted() {
        afterWrite = () -> {
            throw new UnsupportedOperationException("The reply was lost");
        };

        assertThatThrownBy(manager::commit).isInstanceOf(RollbackException.class);

        assertThat(depth()).isOne();
        assertThat(bean.callbacks).endsWith("settled COMMITTED");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theSlotDecidesAnInterruptedCommit(boolean committed) throws Exception {
        rowCommits = committed;
        database.failingToCommit();

        assertThatThrownBy(manager::commit).isInstanceOf(HeuristicMixedException.class);

        assertThat(reportedRecords).isEmpty();
        assertThat(depth()).isEqualTo(committed ? 1 : 0);
        assertThat(bean.callbacks).endsWith(committed ? "settled COMMITTED" : "settled ROLLED_BACK");
    }

    @Test
    void anUndecidedSlotLeavesTheOutcomeUnknownAndNeedsNoOperator() throws Exception {
        database.failingToCommit();
        afterWrite = broker.store(Broker.DEFAULT_VPN)::beginOutage;
        stopping = true;

        assertThatThrownBy(manager::commit).isInstanceOf(HeuristicMixedException.class);

        broker.store(Broker.DEFAULT_VPN).endOutage();
        assertThat(bean.callbacks).endsWith("settled OUTCOME_UNKNOWN");
        assertThat(reportedRecords).isEmpty();
    }

    @Test
    void theFailureOfAThirdResourceIsNoInterruption() throws Exception {
        transaction.enlistResource(new ForeignResource().failingToCommit());

        manager.commit();

        assertThat(writer.commitInterruption().getAsBoolean()).isFalse();
        assertThat(depth()).isOne();
    }

    @Test
    void aTimeoutDuringARefusedAdmissionReturnsTheDeliveries() {
        AtomicAction transaction = (AtomicAction) BasicAction.Current();
        CompletableFuture<Integer> reaper = new CompletableFuture<>();
        beforeLease = () -> {
            reaper.completeAsync(transaction::cancel, task -> new Thread(task).start());
            Awaitility.await().until(() -> database.calls.contains("rollback"));
            throw new BrokerException(ErrorCode.DATABASE_UNAVAILABLE, "refused by the test");
        };

        assertThatThrownBy(manager::commit).isInstanceOf(RollbackException.class);
        reaper.join();

        assertThat(bean.callbacks).containsOnlyOnce("returned ROLLED_BACK");
        assertThat(refusals).containsExactly(ErrorCode.DATABASE_UNAVAILABLE);
    }

    @Test
    void aSendAfterTheWriteRollsTheTransactionBack() {
        rowCommits = false;
        afterWrite = () -> bean.publish("late");

        assertThatThrownBy(manager::commit).isInstanceOf(RollbackException.class);

        assertThat(database.calls).contains("rollback");
        assertThat(depth()).isZero();
    }
}
