package io.reprise.broker.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.history.MessageEvent;
import io.reprise.broker.model.history.MessageHistoryQuery;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.EngineAccess;
import io.reprise.broker.ra.fake.ForeignResource;
import io.reprise.broker.ra.fake.ManualAdapterExecutor;
import io.reprise.broker.ra.fake.ObservedBroker;
import io.reprise.broker.ra.fake.ObservedVpn;
import io.reprise.broker.ra.fake.TestContainer;
import io.reprise.broker.ra.fake.TestTransactions;
import jakarta.jms.Message;
import jakarta.transaction.Synchronization;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import javax.naming.NameNotFoundException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.function.Executable;

/** A message has one attempt here, so its dead letter has a cause only if that was recorded before the attempt was counted. */
class FailureCauseTest {
    @RegisterExtension
    private final ObservedBroker broker = new ObservedBroker();

    private final TransactionManager manager = TestTransactions.manager();
    private final ManualAdapterExecutor executor = new ManualAdapterExecutor(broker);
    private final ObservedVpn vpn = broker.vpn(Broker.DEFAULT_VPN);
    private final AdministrationSpi administration = broker.administration(Broker.DEFAULT_VPN);
    private final TestContainer bean = new TestContainer(manager, this::onMessage);
    private final RepriseActivationSpec spec = new RepriseActivationSpec();
    private Executable work = () -> {};

    @BeforeEach
    void publish() {
        administration.changeVpn(administration.vpn().settings().with(Map.of("maxMsgHistoryUsage", 1)), -1);
        vpn.createQueue("q").set("maxRedelivery", 1);
        vpn.put("q", "a");
        spec.setDestination("q");
        spec.setMaxSession("1");
    }

    @Test
    void aFailedFlushIsTheCause() throws Exception {
        work = this::failAtTheCommit;

        assertThat(deadLetter().summary())
                .isEqualTo(
                        "java.lang.IllegalStateException: Cannot insert; caused by java.sql.SQLException: Duplicate entry 'b'");
    }

    @Test
    void setRollbackOnlyNamesItsCaller() throws Exception {
        work = this::decline;

        assertThat(deadLetter().message()).contains("setRollbackOnly", "FailureCauseTest.decline");
    }

    @Test
    void aTimeoutShowsWhereTheBeanWas() throws Exception {
        work = this::timeOut;

        DeliveryFailure failure = deadLetter();

        assertThat(failure.summary()).isEqualTo("jakarta.transaction.RollbackException: The transaction timed out");
        assertThat(failure.frames()).contains("org.awaitility");
    }

    @Test
    void aTimeoutComesBeforeWhatTheBeanThrowsAfterIt() throws Exception {
        work = () -> {
            timeOut();
            throw new SQLException("The transaction is not active");
        };

        assertThat(deadLetter().summary()).containsSubsequence("timed out", "not active");
    }

    @Test
    void aRejectedCommitGivesTheBrokersReason() throws Exception {
        vpn.script(new CommitOutcome.Rejected(ErrorCode.QUEUE_QUOTA_EXCEEDED, "Queue 'out' is full"));

        assertThat(deadLetter().message()).isEqualTo("Queue 'out' is full");
    }

    @Test
    void aRejectedAcknowledgementWithoutATransactionGivesTheBrokersReason() throws Exception {
        bean.withoutTransaction();
        vpn.script(new CommitOutcome.Rejected(ErrorCode.BACK_PRESSURE, "Too busy"));

        assertThat(deadLetter().message()).isEqualTo("Too busy");
    }

    @Test
    void aRollbackAfterThePrepareGivesTheOtherResourcesError() throws Exception {
        work = () -> manager.getTransaction().enlistResource(new ForeignResource().refusingToPrepare());

        assertThat(deadLetter().summary()).isEqualTo("javax.transaction.xa.XAException: XA error code 100");
        assertThat(vpn.calls()).startsWith("prepare", "rollbackPrepared");
    }

    @Test
    void aFailedBatchRecordsItsCauseWithoutQuotingAnotherMessage() throws Exception {
        vpn.put("q", "b");
        spec.setMaxMessagesPerTransaction("2");
        work = this::failAtTheCommit;

        assertThat(deadLetter().summary()).contains("Duplicate entry");
        assertThat(events(MessageEvent.Type.RETURNED))
                .singleElement()
                .extracting(MessageEvent::description)
                .asString()
                .endsWith("its batch failed: java.lang.IllegalStateException: caused by java.sql.SQLException");
    }

    private void decline() throws Exception {
        manager.setRollbackOnly();
    }

    /** The reaper also rolls back from another thread. */
    private void timeOut() throws Exception {
        Transaction running = manager.getTransaction();
        await().untilAsserted(running::rollback);
    }

    private void failAtTheCommit() throws Exception {
        manager.getTransaction().registerSynchronization(new Synchronization() {
            @Override
            public void beforeCompletion() {
                throw new IllegalStateException("Cannot insert", new SQLException("Duplicate entry 'b'"));
            }

            @Override
            public void afterCompletion(int status) {}
        });
    }

    /** Runs the bean, and returns the cause of the first dead letter, which its history must also have. */
    private DeliveryFailure deadLetter() throws Exception {
        EngineAccess engine = new EngineAccess(executor, () -> broker::spi);
        new InboundDelivery(
                        new AdapterEnvironment(engine, executor, TestTransactions.server(), () -> Instant.EPOCH),
                        name -> {
                            throw new NameNotFoundException(name);
                        })
                .activate(bean, spec);
        engine.open();
        await().pollInSameThread().until(() -> {
            executor.runAll();
            return !events(MessageEvent.Type.DEAD_LETTERED).isEmpty();
        });
        DeliveryFailure failure = administration
                .messages(EndpointKind.QUEUE, "#DEAD_MSG_QUEUE")
                .after(0, 1)
                .get(0)
                .lastFailure()
                .orElseThrow();
        assertThat(events(MessageEvent.Type.FAILED))
                .singleElement()
                .extracting(MessageEvent::description)
                .asString()
                .contains(failure.exceptionClass(), failure.rootCause().message());
        return failure;
    }

    private List<MessageEvent> events(MessageEvent.Type type) {
        return administration.messageHistory(MessageHistoryQuery.msgId(1)).histories().stream()
                .flatMap(history -> history.events().stream())
                .filter(event -> event.type() == type)
                .toList();
    }

    private void onMessage(Message message) {
        try {
            work.execute();
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}
