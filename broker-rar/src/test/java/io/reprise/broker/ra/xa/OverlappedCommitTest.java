package io.reprise.broker.ra.xa;

import static io.reprise.broker.model.testing.Waits.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.ra.environment.XaOverlap;
import io.reprise.broker.ra.fake.FixedAccess;
import io.reprise.broker.ra.fake.ForeignResource;
import io.reprise.broker.ra.fake.ObservedBroker;
import io.reprise.broker.ra.fake.ObservedVpn;
import io.reprise.broker.ra.fake.TestTransactions;
import io.reprise.broker.ra.server.EnlistedResources;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.awaitility.Awaitility;
import org.jboss.tm.LastResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A bean's two-phase commit with Narayana, in which the broker writes beside the database [LOG.md L47]. */
@Tag("no-linked-rerun")
class OverlappedCommitTest {
    private static final CommitOutcome REJECTED = new CommitOutcome.Rejected(ErrorCode.QUEUE_QUOTA_EXCEEDED, "full");
    private static final CommitOutcome UNKNOWN = new CommitOutcome.Unknown("no answer");

    /** The order in which Narayana calls the bean's resource, the database and the second resource. */
    enum Order {
        BEAN_DATABASE_SECOND(Position.AS_ENLISTED, Position.AS_ENLISTED),
        BEAN_SECOND_DATABASE(Position.AS_ENLISTED, Position.END),
        DATABASE_BEAN_SECOND(Position.AS_ENLISTED, Position.START),
        DATABASE_SECOND_BEAN(Position.END, Position.AS_ENLISTED),
        SECOND_BEAN_DATABASE(Position.AS_ENLISTED, Position.AS_ENLISTED),
        SECOND_DATABASE_BEAN(Position.END, Position.AS_ENLISTED);

        private final Position bean;
        private final Position database;

        Order(Position bean, Position database) {
            this.bean = bean;
            this.database = database;
        }

        private Position second() {
            return name().startsWith("SECOND") ? Position.START : Position.AS_ENLISTED;
        }
    }

    private final TransactionManager manager = TestTransactions.manager();

    @RegisterExtension
    private final ObservedBroker broker = new ObservedBroker();

    private final ObservedVpn vpn = broker.vpn("default");
    private final BranchRegistry registry = new BranchRegistry();
    private final FixedAccess access = new FixedAccess(vpn.spi(), registry);
    private final RecordingParticipant bean = new RecordingParticipant();
    private final List<String> steps = new ArrayList<>();
    private final Database database = new Database();
    private Runnable afterEnlistment = () -> {};
    private Runnable work = () -> bean.publish("x");
    private boolean startsEarly = true;

    /** Records what the engine has done by each phase. */
    private class Database extends ForeignResource {
        @Override
        public int prepare(Xid xid) throws XAException {
            steps.add("prepare after " + vpn.calls());
            return super.prepare(xid);
        }

        @Override
        public void commit(Xid xid, boolean onePhase) throws XAException {
            steps.add("commit after " + vpn.calls());
            super.commit(xid, onePhase);
        }
    }

    private final class NonXaDatabase extends Database implements LastResource {}

    @AfterEach
    void assertNothingRemains() throws Exception {
        assertThat(manager.getStatus()).isEqualTo(Status.STATUS_NO_TRANSACTION);
        assertThat(registry.size()).isZero();
        assertThat(vpn.spi().preparedBranches()).isEmpty();
    }

    @Test
    void aRowIsCommittedBeforeItsMessage() throws Exception {
        beginWithDatabase(Order.BEAN_DATABASE_SECOND);

        manager.commit();

        assertThat(steps).containsExactly("prepare after [prepare]", "commit after [prepare]");
        assertCommitted();
    }

    @Test
    void eachStepIsAwaitedAfterTheDatabaseAndWithinItsPhase() throws Exception {
        vpn.hold();
        beginWithDatabase(Order.BEAN_DATABASE_SECOND);

        manager.commit();

        assertOverlapped();
    }

    @Test
    void overlapsWithADatabaseThatTheFlushEnlists() throws Exception {
        vpn.hold();
        begin(Order.BEAN_DATABASE_SECOND);
        beforeCompletion(() -> enlist(database));

        manager.commit();

        assertOverlapped();
    }

    @Test
    void aSendAfterTheSecondEnlistmentJoinsTheBranch() throws Exception {
        vpn.hold();
        RecordingParticipant connection = new RecordingParticipant();
        beginWithDatabase(Order.BEAN_DATABASE_SECOND);
        afterEnlistment = () -> {
            enlist(VpnXaResource.of(access, connection));
            connection.publish("late");
        };

        manager.commit();

        assertOverlapped();
        assertThat(vpn.published()).hasSize(2);
    }

    @Test
    void aBeanThatOnlySendsStillCommitsInOnePhase() throws Exception {
        begin(Order.BEAN_DATABASE_SECOND);
        enlist(VpnXaResource.of(access, new RecordingParticipant()));

        manager.commit();

        assertThat(vpn.calls()).containsExactly("commit");
    }

    @Test
    void aLastResourceAloneGetsNoSecondResource() throws Exception {
        Transaction transaction = begin(Order.BEAN_DATABASE_SECOND);
        enlist(new NonXaDatabase());

        manager.commit();

        assertThat(EnlistedResources.of(transaction)).hasSize(2);
        assertCommitted();
    }

    @ParameterizedTest
    @EnumSource
    void aLastResourceCommitsOnlyAfterTheDurablePrepare(Order order) throws Exception {
        vpn.hold();
        begin(order);
        enlist(Position.LAST_RESOURCE.of(database));
        enlist(order.database.of(new ForeignResource()));

        manager.commit();

        assertThat(steps).containsExactly("commit after [prepare]");
        assertCommitted();
    }

    @Test
    void aDatasourceThatClaimsEveryResourceDoesNotSwallowTheBranch() throws Exception {
        begin(Order.BEAN_DATABASE_SECOND);
        enlist(new ForeignResource() {
            @Override
            public boolean isSameRM(XAResource other) {
                return true;
            }
        });

        manager.commit();

        assertCommitted();
    }

    @ParameterizedTest
    @EnumSource
    void commitsBesideAReadOnlyDatabase(Order order) throws Exception {
        vpn.hold();
        begin(order);
        enlist(order.database.of(new ForeignResource() {
            @Override
            public int prepare(Xid xid) {
                return XA_RDONLY;
            }
        }));

        manager.commit();

        assertCommitted();
    }

    @ParameterizedTest
    @EnumSource
    void rollsBackWhenTheDatabaseRefusesToPrepare(Order order) throws Exception {
        vpn.hold();
        database.refusingToPrepare();
        beginWithDatabase(order);

        assertRollsBack();
    }

    @ParameterizedTest
    @EnumSource
    void rollsBackWhenThePrepareIsRejected(Order order) throws Exception {
        vpn.script(REJECTED);
        beginWithDatabase(order);

        assertRollsBack();
        assertThat(database.calls).endsWith("rollback");
    }

    @ParameterizedTest
    @EnumSource
    void rollsBackWhenThePrepareIsNotConfirmed(Order order) throws Exception {
        vpn.script(UNKNOWN);
        beginWithDatabase(order);

        assertRollsBack();
        assertThat(vpn.calls()).containsExactly("prepare", "rollbackPrepared");
    }

    @Test
    void returnsTheDeliveriesWhenBothPreparesFail() throws Exception {
        for (CommitOutcome outcome : List.of(REJECTED, UNKNOWN)) {
            bean.callbacks.clear();
            vpn.script(outcome);
            database.refusingToPrepare();
            beginWithDatabase(Order.BEAN_DATABASE_SECOND);

            assertRollsBack();
            assertThat(bean.callbacks).endsWith("returned ROLLED_BACK");
        }
    }

    @ParameterizedTest
    @EnumSource
    void aRollbackAfterTheSecondEnlistmentStoresNothing(Order order) throws Exception {
        beginWithDatabase(order);
        afterEnlistment = TestTransactions.server()::markRollbackOnly;

        assertRollsBack();
        assertThat(vpn.calls()).isEmpty();
    }

    @Test
    void aTimeOutAfterTheSecondEnlistmentStoresNothing() throws Exception {
        manager.setTransactionTimeout(1);
        Transaction transaction = beginWithDatabase(Order.BEAN_DATABASE_SECOND);
        manager.setTransactionTimeout(0);
        afterEnlistment =
                () -> Awaitility.await().atMost(SOON).until(() -> transaction.getStatus() != Status.STATUS_ACTIVE);

        assertRollsBack();
        assertThat(vpn.calls()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void recoveryCompletesACommitThatWasNotConfirmed(Order order) throws Exception {
        vpn.scriptAfter("prepare", UNKNOWN);
        beginWithDatabase(order);
        manager.commit();
        assertThat(vpn.published()).isEmpty();

        VpnXaResource recovery = VpnXaResource.forRecovery(access);
        recovery.commit(recovery.recover(XAResource.TMSTARTRSCAN)[0], false);

        assertThat(vpn.published()).hasSize(1);
        assertThat(bean.callbacks).containsOnlyOnce("settled COMMITTED");
    }

    @Test
    void aCommitThatOnlyAcknowledgesStartsBeforeThatOfTheDatabase() throws Exception {
        work = this::acknowledge;
        beginWithDatabase(Order.BEAN_DATABASE_SECOND);

        manager.commit();

        assertThat(steps).containsExactly("prepare after [prepare]", "commit after [prepare, commitPrepared]");
    }

    @ParameterizedTest
    @EnumSource
    void aCommitThatOnlyAcknowledgesIsAwaitedInAnyOrder(Order order) throws Exception {
        work = this::acknowledge;
        vpn.hold();
        beginWithDatabase(order);

        manager.commit();

        assertCommitted();
    }

    @Test
    void withoutTheOverlapARowIsStillCommittedBeforeItsMessage() throws Exception {
        startsEarly = false;
        beginWithDatabase(Order.BEAN_DATABASE_SECOND);

        manager.commit();

        assertThat(steps).containsExactly("prepare after []", "commit after [prepare]");
        assertCommitted();
    }

    @Test
    void theSettingTurnsItOff() {
        String name = XaOverlap.ENABLED.name();
        assertThat(XaOverlap.of(TestTransactions.server())).returns(true, XaOverlap::startsEarly);
        try {
            System.setProperty(name, " FALSE ");
            assertThat(XaOverlap.of(TestTransactions.server())).returns(false, XaOverlap::startsEarly);
            System.setProperty(name, "0");
            assertThatThrownBy(XaOverlap.ENABLED::read)
                    .hasMessageContaining("reprise.overlapXa = '0'; allowed: true, false");
        } finally {
            System.clearProperty(name);
        }
    }

    private void acknowledge() {
        vpn.put("q", "in");
        ConsumerFlow flow = broker.spi()
                .redelivery()
                .bindFlow(Caller.application("default"), new BindRequest(EndpointKind.QUEUE, "q", "bean"));
        Objects.requireNonNull(bean.branch()).unit().acknowledge(TestVpn.next(flow.openSession()));
    }

    private void assertOverlapped() {
        assertThat(steps).containsExactly("prepare after []", "commit after [prepare]");
        assertCommitted();
    }

    private void assertCommitted() {
        assertThat(vpn.calls()).containsExactly("prepare", "commitPrepared");
        assertThat(bean.callbacks).containsOnlyOnce("settled COMMITTED");
    }

    private void assertRollsBack() {
        assertThatThrownBy(manager::commit).isInstanceOf(RollbackException.class);
        vpn.settleAll();
        assertThat(vpn.published()).isEmpty();
        assertThat(bean.callbacks)
                .filteredOn(call -> call.endsWith("ROLLED_BACK"))
                .hasSize(1);
    }

    private Transaction beginWithDatabase(Order order) throws Exception {
        Transaction transaction = begin(order);
        enlist(order.database.of(database));
        return transaction;
    }

    private Transaction begin(Order order) throws Exception {
        XaOverlap server = new XaOverlap(TestTransactions.server(), manager, startsEarly);
        OverlapHost host = new OverlapHost() {
            @Override
            public boolean register(Synchronization synchronization) {
                return server.register(synchronization);
            }

            @Override
            public boolean startsEarly() {
                return server.startsEarly();
            }

            @Override
            public void enlistAfterOtherBranches(XAResource resource) {
                // The server would take a resource at the end for a non-XA one, and enlist nothing.
                if (order == Order.BEAN_DATABASE_SECOND || order == Order.DATABASE_BEAN_SECOND) {
                    server.enlistAfterOtherBranches(resource);
                } else {
                    enlist(order.second().of(resource));
                }
                afterEnlistment.run();
            }
        };
        manager.begin();
        enlist(order.bean.of(VpnXaResource.ofBean(access, bean, null, host)));
        work.run();
        return manager.getTransaction();
    }

    private void enlist(XAResource resource) {
        try {
            assertThat(manager.getTransaction().enlistResource(resource)).isTrue();
        } catch (RollbackException | SystemException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void beforeCompletion(Runnable action) {
        TestTransactions.server().register(new Synchronization() {
            @Override
            public void beforeCompletion() {
                action.run();
            }

            @Override
            public void afterCompletion(int status) {}
        });
    }
}
