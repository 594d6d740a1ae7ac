package io.reprise.broker.ra.xa;

import static io.reprise.broker.model.testing.Waits.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.spi.management.ServerCommits;
import io.reprise.broker.ra.decision.KeptDecisions;
import io.reprise.broker.ra.environment.XaOverlap;
import io.reprise.broker.ra.fake.FixedAccess;
import io.reprise.broker.ra.fake.ForeignResource;
import io.reprise.broker.ra.fake.ObservedBroker;
import io.reprise.broker.ra.fake.ObservedVpn;
import io.reprise.broker.ra.fake.TestTransactions;
import io.reprise.broker.ra.server.NamedResource;
import io.reprise.broker.ra.server.NarayanaLog;
import io.reprise.broker.ra.server.RetriableXaResource;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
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

    @Test
    void aRowThatWasInsertedFirstIsCommittedBeforeItsMessage() throws Exception {
        begin(Order.INSERT_FIRST);

        manager.commit();

        assertThat(steps).endsWith("commit after [prepare]");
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
    void waitsIfADatasourceHasSwallowedTheConfirmingResource() throws Exception {
        vpn.hold();
        begin(Order.SEND_FIRST);
        database.claimsEveryResource = true;

        manager.commit();

        assertThat(steps).startsWith("prepare after [prepare]");
        assertCommitted();
    }

    @Test
    void waitsIfTheConfirmingResourceHasAlreadyVoted() throws Exception {
        vpn.hold();
        begin(Order.INSERT_FIRST);
        enlist(new Database());
        database.whilePreparing = branch().overlappedPrepare().orElseThrow()::confirm;

        manager.commit();

        assertThat(steps).startsWith("prepare after []", "prepare after [prepare]");
        assertCommitted();
    }

    @Test
    void aSenderWithoutADatabaseStillCommitsInOnePhase() throws Exception {
        keepDecisions();
        manager.begin();
        send();

        manager.commit();

        assertThat(vpn.calls()).containsExactly("commit");
    }

    @Test
    void theSettingTurnsItOff() throws Exception {
        System.setProperty(XaOverlap.ENABLED.name(), "false");
        try {
            begin(Order.INSERT_FIRST);
        } finally {
            System.clearProperty(XaOverlap.ENABLED.name());
        }

        manager.commit();

        assertThat(steps).startsWith("prepare after []");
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

    /** WildFly's pool ends the association before the first phase. */
    private void send() throws Exception {
        XAResource resource = VpnXaResource.of(access, sender);
        enlist(resource);
        sender.publish("x");
        manager.getTransaction().delistResource(resource, XAResource.TMSUCCESS);
    }

    private void enlist(XAResource resource) throws Exception {
        assertThat(manager.getTransaction().enlistResource(resource)).isTrue();
    }
}
