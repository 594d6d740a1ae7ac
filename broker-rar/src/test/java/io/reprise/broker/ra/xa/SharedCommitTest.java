package io.reprise.broker.ra.xa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.store.InMemorySlots;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.spi.SlotLease;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.ra.fake.FixedAccess;
import io.reprise.broker.ra.fake.ForeignResource;
import io.reprise.broker.ra.fake.TestTransactions;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A branch that commits through a slot, with Narayana. The test decides whether the slot's row commits, whatever JTA reports. */
class SharedCommitTest {
    private final TransactionManager manager = TestTransactions.manager();
    private final InMemoryBroker broker = InMemoryBroker.start();
    private final BranchRegistry registry = new BranchRegistry();
    private final RecordingParticipant bean = new RecordingParticipant();
    private final ForeignResource database = new ForeignResource();
    private boolean rowCommits = true;
    private Runnable afterWrite = () -> {};

    private final SlotWriter writer = new SlotWriter() {
        @Override
        public boolean register(Synchronization synchronization) {
            return TestTransactions.server().register(synchronization);
        }

        @Override
        public boolean isEnlisted() {
            return true;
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
        manager.begin();
        manager.getTransaction()
                .enlistResource(VpnXaResource.of(
                        new FixedAccess(broker.broker().vpn(Broker.DEFAULT_VPN), registry), bean, writer));
        manager.getTransaction().enlistResource(database);
        bean.publish("x");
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

    @Test
    void aSendAfterTheWriteRollsTheTransactionBack() {
        rowCommits = false;
        afterWrite = () -> bean.publish("late");

        assertThatThrownBy(manager::commit).isInstanceOf(RollbackException.class);

        assertThat(database.calls).contains("rollback");
        assertThat(depth()).isZero();
    }
}
