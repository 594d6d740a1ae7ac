package io.reprise.broker.ra.inbound.session;

import static io.reprise.broker.model.testing.Waits.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.LogLines;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.CreditReceiver;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.ra.environment.XaOverlap;
import io.reprise.broker.ra.fake.FixedAccess;
import io.reprise.broker.ra.fake.ForeignResource;
import io.reprise.broker.ra.fake.ManualAdapterExecutor;
import io.reprise.broker.ra.fake.ObservedBroker;
import io.reprise.broker.ra.fake.ObservedEndpoint;
import io.reprise.broker.ra.fake.ObservedVpn;
import io.reprise.broker.ra.fake.TestContainer;
import io.reprise.broker.ra.fake.TestTransactions;
import io.reprise.broker.ra.inbound.ahead.RunAhead;
import io.reprise.broker.ra.inbound.ahead.SessionTurns;
import io.reprise.broker.ra.inbound.settlement.AutoSettlement;
import io.reprise.broker.ra.inbound.settlement.CommitWait;
import io.reprise.broker.ra.inbound.settlement.DupsOkSettlement;
import io.reprise.broker.ra.inbound.settlement.FlowCommits;
import io.reprise.broker.ra.inbound.settlement.InterruptedCommits;
import io.reprise.broker.ra.inbound.settlement.Settlement;
import io.reprise.broker.ra.inbound.settlement.TransactedSettlement;
import io.reprise.broker.ra.jms.DeserializationPolicy;
import io.reprise.broker.ra.xa.BranchRegistry;
import io.reprise.broker.ra.xa.VpnAccess;
import jakarta.ejb.EJBException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.TextMessage;
import jakarta.resource.spi.UnavailableException;
import jakarta.transaction.Status;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests one session between an in-memory queue and a container with the real transaction manager. */
class SessionDeliveryTest {
    private final TransactionManager manager = TestTransactions.manager();

    @RegisterExtension
    private final ObservedBroker broker = new ObservedBroker();

    private final ObservedVpn vpn = broker.vpn("default");
    private final ObservedEndpoint queue = vpn.createQueue("q");
    private final BranchRegistry registry = new BranchRegistry();
    private final ManualAdapterExecutor executor = new ManualAdapterExecutor(broker);
    private final List<String> received = new ArrayList<>();
    private final List<String> ended = new ArrayList<>();
    private final BeanCalls calls = new BeanCalls("bean", InstantSource.system(), delivery -> false);
    private MessageListener listener = message -> {};
    private TestContainer container = new TestContainer(manager, this::onMessage);
    private Duration transactionTimeout = Duration.ZERO;
    private @Nullable SessionDelivery delivery;

    @BeforeEach
    void assertNoTransactionBeforeTest() throws Exception {
        assertThat(manager.getStatus()).isEqualTo(Status.STATUS_NO_TRANSACTION);
    }

    @AfterEach
    void assertNoTransactionOrInterruptRemains() throws Exception {
        assertThat(manager.getStatus()).isEqualTo(Status.STATUS_NO_TRANSACTION);
        assertThat(Thread.currentThread().isInterrupted()).isFalse();
        assertThat(registry.size()).isZero();
    }

    /** A bare {@code onMessage} would run in a transaction without the adapter's XAResource [WILDFLY.md 1]. */
    @Test
    void callsTheListenerBetweenBeforeDeliveryAndAfterDelivery() {
        vpn.put("q", "a");
        vpn.put("q", "b");

        deliver();

        assertThat(received).containsExactly("a", "b");
        assertThat(container.calls()).containsExactly("before", "onMessage", "after", "before", "onMessage", "after");
        assertThat(vpn.acknowledged()).containsExactly(1L, 2L);
    }

    /** WildFly skips the prepare if a transaction has a single resource [WILDFLY.md 9]. */
    @Test
    void commitsInOnePhaseWhenItIsTheOnlyResource() {
        vpn.put("q", "a");

        deliver();

        assertThat(vpn.calls()).containsExactly("commit");
    }

    /** During undeployment, {@code afterDelivery} would commit the acknowledgement and lose the message [WILDFLY.md 2]. */
    @Test
    void rollsBackWhenTheListenerThrowsThoughTheContainerCommits() {
        vpn.put("q", "a");
        listener = failingOnce(new IllegalStateException("bean"));

        deliver();

        assertThat(received).containsExactly("a", "a redelivered 2");
        assertThat(vpn.acknowledged()).containsExactly(1L);
        assertThat(queue.failures()).isEqualTo(1);
    }

    /** Any Throwable may leave the transaction active, and the container would then commit it [WILDFLY.md 2]. */
    @Test
    void rollsBackOnAnErrorToo() {
        vpn.put("q", "a");
        listener = message -> {
            if (received.size() == 1) {
                throw new StackOverflowError("bean");
            }
        };

        deliver();

        assertThat(received).containsExactly("a", "a redelivered 2");
    }

    /** After {@code setRollbackOnly} nothing throws, so the outcome must be read from the transaction [WILDFLY.md 3]. */
    @Test
    void rollsBackWhenTheBeanMarkedTheTransactionAndBothCallsReturn() {
        vpn.put("q", "a");
        listener = message -> {
            if (received.size() == 1) {
                unchecked(manager::setRollbackOnly);
            }
        };

        deliver();

        assertThat(received).containsExactly("a", "a redelivered 2");
        assertThat(vpn.acknowledged()).containsExactly(1L);
    }

    /** The bean returns normally, so only the transaction shows that the delivery failed [WILDFLY.md 3]. */
    @Test
    void redeliversWhenTheCommitIsRejected() {
        vpn.put("q", "a");
        vpn.script(new CommitOutcome.Rejected(ErrorCode.NOT_STORED, "the database said no"));

        deliver();

        assertThat(received).containsExactly("a", "a redelivered 2");
        assertThat(queue.inFlightCount()).isZero();
    }

    /** A failed {@code beforeDelivery} can leave its transaction on the thread [WILDFLY.md 4]. */
    @Test
    void clearsTheThreadWhenBeforeDeliveryFailsHalfWay() {
        vpn.put("q", "a");
        container.failBeforeDelivery(new IllegalStateException("enlisting failed"));

        start();
        executor.runOne();

        assertThat(received).isEmpty();
        assertThat(queue.releases()).isEqualTo(1);
        assertThat(queue.failures()).isZero();

        container.failBeforeDelivery(null);
        executor.elapseDelays();
        executor.runAll();

        assertThat(received).containsExactly("a");
    }

    /** The container refused the call, so the bean never saw the message [WILDFLY.md 5]. */
    @Test
    void returnsTheMessageUncountedDuringUndeployment() {
        vpn.put("q", "a");
        container = new TestContainer(manager, new UndeployingBean());

        start();
        executor.runOne();

        assertThat(queue.releases()).isEqualTo(1);
        assertThat(queue.failures()).isZero();
        assertThat(vpn.acknowledged()).isEmpty();
    }

    /** The exception looks like a refusal by the container, but the bean has seen the message [WILDFLY.md 5]. */
    @Test
    void countsAnAttemptWhenTheBeanItselfCalledAnUndeployedOne() {
        vpn.put("q", "a");
        container = new TestContainer(manager, new BeanCallingAnUndeployedBean());

        start();
        executor.runOne();

        assertThat(queue.failures()).isEqualTo(2);
        assertThat(queue.releases()).isZero();
    }

    /** The container refuses to create an endpoint, which is not a delivery attempt [WILDFLY.md 5]. */
    @Test
    void backsOffExponentiallyWhileEndpointsAreUnavailable() {
        vpn.put("q", "a");
        container.refuseEndpoints(new UnavailableException("not yet"));
        start();

        for (int i = 0; i < 8; i++) {
            executor.runAll();
            executor.elapseDelays();
        }

        assertThat(executor.delays())
                .startsWith(Duration.ofMillis(100), Duration.ofMillis(200), Duration.ofMillis(400))
                .endsWith(Duration.ofSeconds(5));
        assertThat(queue.inFlightCount())
                .as("no message is taken without somebody to deliver to")
                .isZero();

        container.refuseEndpoints(null);
        executor.runAll();

        assertThat(received).containsExactly("a");
    }

    @Test
    void poisonMessageIsRetriedWithBackoff() {
        vpn.put("q", "a");
        listener = message -> {
            throw new IllegalStateException("always");
        };
        start();

        for (int i = 0; i < 12; i++) {
            executor.runAll();
            executor.elapseDelays();
        }

        assertThat(executor.delays())
                .hasSizeGreaterThan(5)
                .startsWith(Duration.ofMillis(10))
                .contains(Duration.ofSeconds(1));
        assertThat(received).hasSizeLessThan(20);
    }

    @Test
    void theContainerLogsEachWayInWhichAMessageFailsOnce() {
        vpn.put("q", "a");
        List<RuntimeException> failures =
                List.of(new IllegalStateException("1"), new IllegalStateException("2"), new ArithmeticException());
        List<Boolean> repeats = new ArrayList<>();
        listener = message -> {
            if (received.size() == 1) {
                repeats.add(calls.repeats(failures.get(0)));
                throw failures.get(0);
            }
            failures.forEach(failure -> repeats.add(calls.repeats(failure)));
        };

        deliver();

        assertThat(repeats).containsExactly(false, true, true, false);
        assertThat(calls.list()).isEmpty();
    }

    @Test
    void singleFailureCausesNoBackoff() {
        vpn.put("q", "a");
        vpn.put("q", "b");
        listener = failingOnce(new IllegalStateException("once"));

        deliver();

        assertThat(executor.delays()).isEmpty();
        assertThat(received).as("it returns to its old place").containsExactly("a", "a redelivered 2", "b");
    }

    /** A timeout rolls back on another thread while the bean still runs [WILDFLY.md 7]. */
    @Test
    void doesNotRedeliverAfterATimeoutUntilTheBeanReturns() {
        vpn.put("q", "a");
        transactionTimeout = Duration.ofSeconds(1);
        listener = message -> {
            if (received.size() == 1) {
                Transaction transaction = unchecked(manager::getTransaction);
                Awaitility.await().atMost(SOON).until(() -> transaction.getStatus() == Status.STATUS_ROLLEDBACK);
                assertThat(queue.readyCount()).as("the bean still runs").isZero();
            }
        };

        deliver();

        assertThat(received).containsExactly("a", "a redelivered 2");
        assertThat(vpn.acknowledged()).containsExactly(1L);
    }

    /** The adapter sets the timeout on a pooled thread, whose next user must not inherit it [WILDFLY.md 8]. */
    @Test
    void resetsTheThreadsTransactionTimeout() throws Exception {
        vpn.put("q", "a");
        transactionTimeout = Duration.ofSeconds(77);

        deliver();

        assertThat(com.arjuna.ats.jta.TransactionManager.transactionManager())
                .isInstanceOfSatisfying(
                        com.arjuna.ats.internal.jta.transaction.arjunacore.TransactionManagerImple.class,
                        real -> assertThat(unchecked(real::getTimeout)).isNotEqualTo(77));
    }

    /** The thread must have the adapter's class loader again, not the application's [WILDFLY.md 13]. */
    @Test
    void restoresTheThreadsClassLoader() {
        vpn.put("q", "a");
        ClassLoader original = Thread.currentThread().getContextClassLoader();
        listener = message -> Thread.currentThread()
                .setContextClassLoader(ClassLoader.getSystemClassLoader().getParent());

        deliver();

        assertThat(Thread.currentThread().getContextClassLoader()).isSameAs(original);
    }

    /** An endpoint must be released only once, and only between deliveries [WILDFLY.md 14]. */
    @Test
    void releasesTheEndpointOnceAfterTheDelivery() {
        vpn.put("q", "a");
        SessionDelivery session = start();
        listener = message -> session.stop();

        executor.runAll();
        session.stop();

        assertThat(container.calls()).containsExactly("before", "onMessage", "after", "release");
        assertThat(container.openEndpoints()).isZero();
        assertThat(vpn.acknowledged()).as("the running one finishes").containsExactly(1L);
        assertThat(queue.openSessions()).isZero();
        assertThat(ended).hasSize(1);
    }

    @Test
    void anInterruptLeftByTheBeanDoesNotReachTheNextDelivery() {
        vpn.put("q", "a");
        vpn.put("q", "b");
        listener = message -> Thread.currentThread().interrupt();

        deliver();

        assertThat(received).containsExactly("a", "b");
    }

    @Test
    void leavesAnInDoubtBranchToTheTransactionManager() throws Exception {
        vpn.put("q", "a");
        listener = message -> {
            vpn.scriptAfter("prepare", new CommitOutcome.Unknown("database lost"));
            unchecked(() -> manager.getTransaction().enlistResource(new ForeignResource()));
        };

        start();
        executor.runAll();

        assertThat(vpn.calls()).startsWith("prepare", "commitPrepared");
        assertThat(queue.failures()).isZero();
        assertThat(queue.releases()).isZero();
        assertThat(queue.inFlightCount()).isEqualTo(1);
        finishBranches();
    }

    @Test
    void keepsNoThreadWhileThereIsNoMessage() {
        start();
        executor.runAll();
        assertThat(executor.waitingTasks()).isZero();

        vpn.put("q", "a");

        assertThat(executor.waitingTasks()).isEqualTo(1);
        executor.runAll();
        assertThat(received).containsExactly("a");
    }

    @Test
    void acknowledgesAfterReturnWithoutATransaction() {
        container = new TestContainer(manager, this::onMessage).withoutTransaction();
        vpn.put("q", "a");
        vpn.put("q", "b");
        listener = failingOnce(new IllegalStateException("once"));

        deliver(receiver -> new AutoSettlement(receiver, access(), RunAhead.NONE));

        assertThat(received).containsExactly("a", "a redelivered 2", "b");
        assertThat(vpn.acknowledged()).containsExactly(1L, 2L);
        assertThat(vpn.calls()).containsExactly("commit", "commit");
    }

    @Test
    void dupsOkAcknowledgesInBatches() {
        container = new TestContainer(manager, this::onMessage).withoutTransaction();
        for (int i = 0; i < 300; i++) {
            vpn.put("q", "m" + i);
        }

        deliver(receiver -> new DupsOkSettlement(receiver, access(), () -> 0));

        assertThat(vpn.acknowledged()).hasSize(300);
        assertThat(vpn.calls()).hasSizeLessThan(30);
    }

    @Test
    void dupsOkRedeliversABatchWhoseAcknowledgementFailed() {
        container = new TestContainer(manager, this::onMessage).withoutTransaction();
        vpn.put("q", "a");
        vpn.put("q", "b");
        vpn.script(new CommitOutcome.Unknown("database lost"));

        deliver(receiver -> new DupsOkSettlement(receiver, access(), () -> 0));

        assertThat(received).containsExactly("a", "b", "a redelivered 2", "b redelivered 2");
        assertThat(queue.inFlightCount()).isZero();
    }

    @Test
    void stopCompletesOnlyAfterTheRunningDelivery() throws Exception {
        vpn.put("q", "a");
        CountDownLatch inBean = new CountDownLatch(1);
        CountDownLatch leave = new CountDownLatch(1);
        listener = message -> {
            inBean.countDown();
            unchecked(() -> leave.await());
        };
        SessionDelivery session = start();
        Thread thread = new Thread(executor::runAll);
        thread.start();
        inBean.await();

        session.stop();
        assertThat(ended).isEmpty();
        leave.countDown();
        thread.join();

        assertThat(ended).hasSize(1);
        assertThat(vpn.acknowledged()).containsExactly(1L);
    }

    @Test
    void aRepeatedFailureDoesNotFloodTheLog() {
        SessionDelivery session = start();

        try (LogLines log = new LogLines(SessionDelivery.class)) {
            for (int msgId = 1; msgId <= 5; msgId++) {
                session.onError(new BrokerException(ErrorCode.DATABASE_UNAVAILABLE, "message " + msgId));
            }

            log.assertNoFlood(5);
        }
    }

    private void onMessage(Message message) {
        unchecked(() -> received.add(((TextMessage) message).getText()
                + (message.getJMSRedelivered() ? " redelivered " + message.getIntProperty("JMSXDeliveryCount") : "")));
        listener.onMessage(message);
    }

    private MessageListener failingOnce(RuntimeException failure) {
        boolean[] failed = {false};
        return message -> {
            if (!failed[0]) {
                failed[0] = true;
                throw failure;
            }
        };
    }

    private @Nullable ConsumerFlow flow;

    private void deliver() {
        start();
        executor.runAll();
    }

    private void deliver(Function<CreditReceiver, Settlement> settlement) {
        start(settlement);
        executor.runAll();
    }

    private SessionDelivery start() {
        return start(receiver -> new TransactedSettlement(
                receiver,
                access(),
                new ManualAdapterExecutor(broker),
                null,
                XaOverlap.of(TestTransactions.server()),
                new CommitWait(
                        new FlowCommits(access(), () -> false, new InterruptedCommits()),
                        Objects.requireNonNull(flow),
                        true),
                RunAhead.NONE));
    }

    private SessionDelivery start(Function<CreditReceiver, Settlement> settlement) {
        flow = broker.spi()
                .redelivery()
                .bindFlow(Caller.management("default"), new BindRequest(EndpointKind.QUEUE, "q", "test"));
        Function<CreditReceiver, TransactionRunner> runnerFactory = receiver -> {
            Settlement settling = settlement.apply(receiver);
            BeanEndpoint endpoint =
                    new BeanEndpoint(container, TestTransactions.server(), transactionTimeout, settling.resource());
            return new TransactionRunner(
                    receiver,
                    endpoint,
                    settling,
                    new BatchLimit(1, 0, new RateLimit(0, InstantSource.system()), InstantSource.system()),
                    new BoundBean(
                            Objects.requireNonNull(flow),
                            container,
                            DeserializationPolicy.DEFAULT,
                            calls,
                            (delivered, outcome) -> {}),
                    List::of);
        };
        SessionDelivery sessionDelivery = new SessionDelivery(
                vpn.spi(),
                flow,
                runnerFactory,
                executor,
                new SessionTurns(1, executor, () -> {}).seat(),
                () -> ended.add("ended"));
        delivery = sessionDelivery;
        sessionDelivery.start();
        return sessionDelivery;
    }

    private void finishBranches() throws Exception {
        for (javax.transaction.xa.Xid xid : vpn.spi().preparedBranches()) {
            io.reprise.broker.ra.xa.VpnXaResource.forRecovery(access()).commit(xid, false);
        }
    }

    private VpnAccess access() {
        return new FixedAccess(vpn.spi(), registry);
    }

    private interface Action<T> {
        T run() throws Exception;
    }

    private interface VoidAction {
        void run() throws Exception;
    }

    private static <T> T unchecked(Action<T> action) {
        try {
            return action.run();
        } catch (JMSException e) {
            throw new AssertionError(e);
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private static void unchecked(VoidAction action) {
        unchecked(() -> {
            action.run();
            return "";
        });
    }

    private static final class BeanCallingAnUndeployedBean implements MessageListener {
        @Override
        public void onMessage(Message message) {
            throw new EJBException("WFLYEJB0421: Invocation cannot proceed as component is shutting down");
        }
    }

    /**
     * Throws like WildFly's interceptor during undeployment: before the bean's code runs, with the transaction active
     * and not marked for rollback.
     */
    private static final class UndeployingBean implements MessageListener {
        @Override
        public void onMessage(Message message) {
            EJBException refusal =
                    new EJBException("WFLYEJB0421: Invocation cannot proceed as component is shutting down");
            refusal.setStackTrace(new StackTraceElement[0]);
            throw refusal;
        }
    }
}
