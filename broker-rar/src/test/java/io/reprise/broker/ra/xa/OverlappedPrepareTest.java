package io.reprise.broker.ra.xa;

import static io.reprise.broker.model.testing.Waits.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.arjuna.ats.arjuna.AtomicAction;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.spi.management.ServerCommits;
import io.reprise.broker.ra.decision.KeptDecisions;
import io.reprise.broker.ra.environment.XaOverlap;
import io.reprise.broker.ra.fake.FixedAccess;
import io.reprise.broker.ra.fake.ForeignResource;
import io.reprise.broker.ra.fake.ObservedBroker;
import io.reprise.broker.ra.fake.ObservedVpn;
import io.reprise.broker.ra.fake.TestTransactions;
import io.reprise.broker.ra.server.FailingBranches;
import io.reprise.broker.ra.server.LoggedTransaction;
import io.reprise.broker.ra.server.NamedResource;
import io.reprise.broker.ra.server.NarayanaLog;
import io.reprise.broker.ra.server.RetriableXaResource;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A sender's two-phase commit with Narayana, in which the broker prepares beside the database [LOG.md L47]. */
@Tag("no-linked-rerun")
class OverlappedPrepareTest {
    private static final CommitOutcome REJECTED = new CommitOutcome.Rejected(ErrorCode.QUEUE_QUOTA_EXCEEDED, "full");
    private static final CommitOutcome UNKNOWN = new CommitOutcome.Unknown("no answer");

    enum Order {
        INSERT_FIRST,
        SEND_FIRST
    }

    private interface Step {
        void run() throws Exception;
    }

    private final TransactionManager manager = TestTransactions.manager();

    @RegisterExtension
    private final ObservedBroker broker = new ObservedBroker();

    private final ObservedVpn vpn = broker.vpn("default");
    private final BranchRegistry registry = new BranchRegistry();
    private final FixedAccess access = new FixedAccess(vpn.spi(), registry);
    private final RecordingParticipant sender = new RecordingParticipant();
    private final List<String> steps = new ArrayList<>();
    private final Database database = new Database();

    /** Records what the engine has done by each phase. */
    private class Database extends ForeignResource {
        Step whilePreparing = () -> {};
        int vote = XA_OK;
        boolean losesBranch;
        boolean claimsEveryResource;

        @Override
        public int prepare(Xid xid) throws XAException {
            steps.add("prepare after " + vpn.calls());
            try {
                whilePreparing.run();
            } catch (Exception e) {
                throw new AssertionError(e);
            }
            super.prepare(xid);
            return vote;
        }

        @Override
        public void commit(Xid xid, boolean onePhase) throws XAException {
            steps.add("commit after " + vpn.calls());
            if (losesBranch) {
                throw new XAException(XAException.XA_HEURRB);
            }
            super.commit(xid, onePhase);
        }

        @Override
        public boolean isSameRM(XAResource other) {
            return claimsEveryResource;
        }
    }

    @AfterEach
    void assertNothingRemains() throws Exception {
        assertThat(manager.getStatus()).isEqualTo(Status.STATUS_NO_TRANSACTION);
        assertThat(registry.size()).isZero();
        if (broker.closeDrainTimes().isEmpty()) {
            assertThat(vpn.spi().preparedBranches()).isEmpty();
        }
    }

    @Test
    void theBrokersPrepareStartsBeforeThatOfAnEarlierDatabase() throws Exception {
        begin(Order.INSERT_FIRST);

        manager.commit();

        assertThat(steps).startsWith("prepare after [prepare]");
        assertCommitted();
    }

    @ParameterizedTest
    @EnumSource
    void theDatabasePreparesWithoutWaitingForTheBroker(Order order) throws Exception {
        vpn.hold();
        database.whilePreparing = () -> steps.add(branch().state().name());
        begin(order);

        manager.commit();

        assertThat(steps).startsWith("prepare after []", "PREPARING");
        assertCommitted();
    }

    @ParameterizedTest
    @EnumSource
    void aRowIsCommittedBeforeItsMessage(Order order) throws Exception {
        begin(order);

        manager.commit();

        assertThat(steps).containsExactly("prepare after [prepare]", "commit after [prepare]");
        assertCommitted();
    }

    @Test
    void aRowThatTheFlushInsertsIsCommittedBeforeItsMessage() throws Exception {
        keepDecisions();
        manager.begin();
        send();
        TestTransactions.server().register(new Synchronization() {
            @Override
            public void beforeCompletion() {
                assertThatCode(OverlappedPrepareTest.this::insert).doesNotThrowAnyException();
            }

            @Override
            public void afterCompletion(int status) {}
        });

        manager.commit();

        assertThat(steps).endsWith("commit after [prepare]");
        assertCommitted();
    }

    /** Narayana takes back its logged decision if the first resource reports a rollback. */
    @Test
    void noMessageIsSentIfTheDatabaseAnswersItsCommitWithARollback() throws Exception {
        database.losesBranch = true;
        begin(Order.INSERT_FIRST);

        assertThatThrownBy(manager::commit).isInstanceOfAny(RollbackException.class, HeuristicMixedException.class);

        assertThat(vpn.calls()).containsExactly("prepare", "rollbackPrepared");
    }

    @ParameterizedTest
    @EnumSource
    void aLastResourceCommitsOnlyAfterTheDurablePrepare(Order order) throws Exception {
        vpn.hold();
        begin(order);
        enlist(Position.LAST_RESOURCE.of(new Database()));

        manager.commit();

        assertThat(steps).startsWith("prepare after []", "commit after [prepare]");
        assertCommitted();
    }

    @ParameterizedTest
    @EnumSource
    void commitsBesideAReadOnlyDatabase(Order order) throws Exception {
        vpn.hold();
        database.vote = XAResource.XA_RDONLY;
        begin(order);

        manager.commit();

        assertCommitted();
    }

    @ParameterizedTest
    @EnumSource
    void rollsBackTheStartedPrepareWhenTheDatabaseRefusesItsOwn(Order order) throws Exception {
        vpn.hold();
        database.refusingToPrepare();
        begin(order);

        assertRollsBack();
        assertThat(vpn.calls()).containsExactly("prepare", "rollbackPrepared");
    }

    @ParameterizedTest
    @EnumSource
    void aRejectedPrepareRollsBackTheDatabaseAndNamesItsCause(Order order) throws Exception {
        vpn.script(REJECTED);
        begin(order);

        assertThat(assertRollsBack()).hasStackTraceContaining(ErrorCode.QUEUE_QUOTA_EXCEEDED.slug());
        assertThat(database.calls).endsWith("prepare", "rollback");
        assertThat(vpn.calls()).containsExactly("prepare");
    }

    @ParameterizedTest
    @EnumSource
    void rollsBackAStoredPrepareThatWasNotConfirmed(Order order) throws Exception {
        vpn.hold();
        database.whilePreparing = () -> vpn.script(() -> {
            vpn.spi().prepare(branch().id().id(), branch().unit()).orThrow();
            return UNKNOWN;
        });
        begin(order);

        assertRollsBack();
        assertThat(database.calls).endsWith("prepare", "rollback");
        assertThat(vpn.calls()).endsWith("prepare", "rollbackPrepared");
    }

    @ParameterizedTest
    @EnumSource
    void rollsBackWhenBothPreparesFail(Order order) throws Exception {
        vpn.script(UNKNOWN);
        database.refusingToPrepare();
        begin(order);

        assertRollsBack();
    }

    @ParameterizedTest
    @EnumSource
    void aBranchThatIsRolledBackMeanwhileTakesTheDatabaseWithIt(Order order) throws Exception {
        vpn.hold();
        database.whilePreparing =
                () -> VpnXaResource.forRecovery(access).rollback(branch().id().id());
        begin(order);

        assertRollsBack();
        assertThat(database.calls).endsWith("prepare", "rollback");
    }

    /** The transaction manager lets a commit that has begun finish. */
    @ParameterizedTest
    @EnumSource
    void aRollbackFromAnotherThreadComesTooLate(Order order) throws Exception {
        vpn.hold();
        Transaction transaction = begin(order);
        FutureTask<Boolean> rollback = new FutureTask<>(() -> {
            transaction.rollback();
            return true;
        });
        Thread other = new Thread(rollback);
        database.whilePreparing = () -> {
            other.start();
            Awaitility.await().until(() -> other.getState() != Thread.State.RUNNABLE);
        };

        manager.commit();

        other.join();
        assertCommitted();
    }

    @ParameterizedTest
    @EnumSource
    void aTimeOutBeforeTheCommitStoresNothing(Order order) throws Exception {
        manager.setTransactionTimeout(1);
        Transaction transaction = begin(order);
        manager.setTransactionTimeout(0);
        Awaitility.await().atMost(SOON).until(() -> transaction.getStatus() == Status.STATUS_ROLLEDBACK);

        assertRollsBack();
        assertThat(vpn.calls()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void commitsAPrepareThatWasStoredBeforeTheVpnRestarted(Order order) throws Exception {
        database.whilePreparing = () -> {
            Awaitility.await().until(() -> vpn.spi().preparedBranches().size() == 1);
            vpn.reopen();
        };
        begin(order);

        manager.commit();

        assertCommitted();
    }

    @ParameterizedTest
    @EnumSource
    void rollsBackWhenTheBrokerStopsBeforeItHasPrepared(Order order) throws Exception {
        vpn.hold();
        database.whilePreparing = () -> broker.spi().close(Duration.ZERO);
        begin(order);

        assertRollsBack();
        assertThat(database.calls).endsWith("prepare", "rollback");
    }

    @Test
    void aSessionThatIsStillAssociatedCanAddToTheBranch() throws Exception {
        keepDecisions();
        manager.begin();
        insert();
        enlist(VpnXaResource.of(access, sender));
        sender.publish("early");
        database.whilePreparing = () -> sender.publish("late");

        manager.commit();

        assertThat(steps).startsWith("prepare after []");
        assertThat(vpn.published()).hasSize(2);
    }

    @Test
    void anotherTransactionsDatabaseStartsNothing() throws Exception {
        begin(Order.INSERT_FIRST);
        enlist(Position.START.of(new ForeignResource() {
            @Override
            public int prepare(Xid xid) {
                registry.preparing(LocalXid.next());
                steps.add("after another " + vpn.calls());
                return XA_OK;
            }
        }));

        manager.commit();

        assertThat(steps).startsWith("after another []");
    }

    @Test
    void waitsIfADatasourceHasSwallowedTheSecondResource() throws Exception {
        vpn.hold();
        begin(Order.SEND_FIRST);
        database.claimsEveryResource = true;

        manager.commit();

        assertThat(steps).startsWith("prepare after [prepare]");
        assertCommitted();
    }

    @ParameterizedTest
    @EnumSource
    void recoveryCompletesACommitThatWasNotConfirmed(Order order) throws Exception {
        vpn.scriptAfter("prepare", UNKNOWN);
        begin(order);
        manager.commit();
        assertThat(vpn.published()).isEmpty();

        VpnXaResource recovery = VpnXaResource.forRecovery(access);
        recovery.commit(recovery.recover(XAResource.TMSTARTRSCAN)[0], false);

        assertThat(vpn.published()).hasSize(1);
    }

    @Test
    void aResourceCanBeginAnotherTransactionWhileItsFirstIsSuspended() throws Exception {
        keepDecisions();
        XAResource resource = VpnXaResource.of(access, sender);
        manager.begin();
        sendThrough(resource);
        insert();
        Transaction first = manager.suspend();
        manager.begin();
        sendThrough(resource);
        manager.rollback();
        manager.resume(first);

        manager.commit();

        assertThat(steps).endsWith("commit after [prepare]");
        assertCommitted();
    }

    @Test
    void aBranchThatTheApplicationDrivesItselfStaysOutOfTheThreadsTransaction() throws Exception {
        keepDecisions();
        XAResource resource = VpnXaResource.of(access, sender);
        Xid own = new BranchId(1, new byte[] {1}, new byte[] {1});
        manager.begin();
        insert();
        enlist(new ForeignResource());
        resource.start(own, XAResource.TMNOFLAGS);
        sender.publish("x");
        resource.end(own, XAResource.TMSUCCESS);

        manager.commit();
        resource.rollback(own);

        assertThat(vpn.calls()).isEmpty();
    }

    /** As after a crash in the second phase. Nothing is stored under the first resource's Xid, and recovery does not scan its factory. */
    @Test
    void recoveryFindsTheFirstResourceOfAnApplicationsOwnFactory() throws Exception {
        keepDecisions();
        AtomicAction transaction = new AtomicAction();
        transaction.begin();
        FailingBranches.enlist(transaction, "java:/Shop", XAException.XAER_RMFAIL);
        Xid first = FailingBranches.enlist(transaction, NamedResource.PRODUCT, "java:app/Own", XAException.XAER_RMFAIL)
                .xid();
        transaction.commit();
        XAResource recovery = VpnXaResource.of(access, sender);

        try {
            assertThat(recovery.recover(XAResource.TMSTARTRSCAN)).contains(first);
            assertThatThrownBy(() -> recovery.commit(first, false))
                    .hasFieldOrPropertyWithValue("errorCode", XAException.XAER_NOTA);
        } finally {
            new NarayanaLog(getClass()::getClassLoader).delete(LoggedTransaction.idOf(first));
        }
    }

    @Test
    void aSenderWithoutADatabaseStillCommitsInOnePhase() throws Exception {
        keepDecisions();
        manager.begin();
        send();

        manager.commit();

        assertThat(vpn.calls()).containsExactly("commit");
    }

    @ParameterizedTest
    @EnumSource
    void withoutTheOverlapTheBrokerFollowsTheDatabaseInBothPhases(Order order) throws Exception {
        System.setProperty(XaOverlap.ENABLED.name(), "false");
        try {
            begin(order);
        } finally {
            System.clearProperty(XaOverlap.ENABLED.name());
        }

        manager.commit();

        assertThat(steps).containsExactly("prepare after []", "commit after [prepare]");
        assertCommitted();
    }

    private void assertCommitted() {
        assertThat(vpn.calls()).containsExactly("prepare", "commitPrepared");
        assertThat(vpn.published()).hasSize(1);
        assertThat(sender.callbacks).containsOnlyOnce("settled COMMITTED");
    }

    private Throwable assertRollsBack() {
        Throwable failure = assertThatThrownBy(manager::commit)
                .isInstanceOf(RollbackException.class)
                .actual();
        vpn.settleAll();
        assertThat(vpn.published()).isEmpty();
        assertThat(sender.callbacks)
                .filteredOn(call -> call.endsWith("ROLLED_BACK"))
                .hasSize(1);
        return failure;
    }

    private Branch branch() {
        return Objects.requireNonNull(sender.branch());
    }

    private Transaction begin(Order order) throws Exception {
        keepDecisions();
        manager.begin();
        if (order == Order.INSERT_FIRST) {
            insert();
            send();
        } else {
            send();
            insert();
        }
        return manager.getTransaction();
    }

    private void keepDecisions() {
        registry.setDecisionsIfAbsent(new KeptDecisions(
                TestTransactions.server(),
                new NarayanaLog(getClass()::getClassLoader),
                ServerCommits.Registry.of(broker.spi())));
    }

    private void insert() throws Exception {
        enlist(new NamedResource(new RetriableXaResource(database, null, registry), "java:/Shop", "MariaDB", "11"));
    }

    private void send() throws Exception {
        sendThrough(VpnXaResource.of(access, sender));
    }

    /** WildFly's pool ends the association before the first phase. */
    private void sendThrough(XAResource resource) throws Exception {
        enlist(resource);
        sender.publish("x");
        manager.getTransaction().delistResource(resource, XAResource.TMSUCCESS);
    }

    private void enlist(XAResource resource) throws Exception {
        assertThat(manager.getTransaction().enlistResource(resource)).isTrue();
    }
}
