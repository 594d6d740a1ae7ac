package io.reprise.broker.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.EngineAccess;
import io.reprise.broker.ra.fake.ForeignResource;
import io.reprise.broker.ra.fake.ManualAdapterExecutor;
import io.reprise.broker.ra.fake.ObservedBroker;
import io.reprise.broker.ra.fake.ObservedEndpoint;
import io.reprise.broker.ra.fake.ObservedVpn;
import io.reprise.broker.ra.fake.TestContainer;
import io.reprise.broker.ra.fake.TestTransactions;
import io.reprise.broker.ra.inbound.activation.EndpointActivation;
import jakarta.ejb.EJBException;
import jakarta.jms.Message;
import jakarta.transaction.Status;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.naming.NameNotFoundException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each expected string is one transaction. A redelivered message is followed by its delivery count. */
class BatchDeliveryTest {
    @RegisterExtension
    private final ObservedBroker broker = new ObservedBroker();

    private final TransactionManager manager = TestTransactions.manager();
    private final ManualAdapterExecutor executor = new ManualAdapterExecutor(broker);
    private final ObservedVpn vpn = broker.vpn(Broker.DEFAULT_VPN);
    private final ObservedEndpoint queue = vpn.createQueue("q");
    private final Map<Transaction, String> transactions = new LinkedHashMap<>();
    private final Map<String, Executable> actions = new HashMap<>();
    private final TestContainer bean = new TestContainer(manager, this::onMessage);
    private final RepriseActivationSpec spec = new RepriseActivationSpec();
    private final EngineAccess engine = new EngineAccess(executor, () -> broker::spi);
    private Instant now = Instant.EPOCH;
    private final InboundDelivery inbound = new InboundDelivery(
            new AdapterEnvironment(engine, executor, TestTransactions.server(), () -> now), name -> {
                throw new NameNotFoundException(name);
            });

    BatchDeliveryTest() {
        spec.setDestination("q");
        spec.setMaxSession("1");
        spec.setMaxMessagesPerTransaction("3");
    }

    @Test
    void deliversTheAvailableMessagesWithoutWaitingForMore() throws Exception {
        assertThat(deliver()).containsExactly("a b c", "d e");
        assertThat(vpn.calls()).containsExactly("commit", "commit");
        assertThat(vpn.acknowledged()).containsExactly(1L, 2L, 3L, 4L, 5L);
        assertThat(activation().view("").deliveredMsgs()).isEqualTo(5);
    }

    @Test
    void deadLettersOnlyTheMessageThatThrows() throws Exception {
        queue.set("maxRedelivery", 1);
        spec.setMaxSequentialDeliveryFailures("2");
        List.of("c", "c1")
                .forEach(delivery -> actions.put(delivery, () -> {
                    throw new IllegalStateException("poison");
                }));

        assertThat(deliver()).containsExactly("a b c", "a1", "b1", "c1", "d e");
        assertThat(vpn.acknowledged()).containsExactly(1L, 2L, 4L, 5L);
        assertThat(activation().view("").failedMsgs()).isEqualTo(1);
    }

    @Test
    void setRollbackOnlyEndsTheBatch() throws Exception {
        actions.put("b", manager::setRollbackOnly);
        actions.put("b1", manager::setRollbackOnly);

        assertThat(deliver()).containsExactly("a b", "a1", "b1", "b2", "c d e");
    }

    @Test
    void countsAFailureOfTheFirstMessage() throws Exception {
        actions.put("a", manager::setRollbackOnly);

        assertThat(deliver()).containsExactly("a", "a2", "b c d", "e");
    }

    @Test
    void retriesSinglyAfterARejectedCommit() throws Exception {
        vpn.script(new CommitOutcome.Rejected(ErrorCode.QUEUE_QUOTA_EXCEEDED, "full"));

        assertThat(deliver()).containsExactly("a b c", "a1", "b1", "c1", "d e");
    }

    @Test
    void retriesSinglyAfterAnUnansweredCommitThatWasNotStored() throws Exception {
        vpn.script(new CommitOutcome.Unknown("no answer"));

        assertThat(deliver()).containsExactly("a b c", "a1", "b1", "c1", "d e");
    }

    @Test
    void retriesSinglyWhenAnotherResourceFailsToPrepare() throws Exception {
        Executable enlist = () -> manager.getTransaction().enlistResource(new ForeignResource().refusingToPrepare());
        actions.put("b", enlist);
        actions.put("b1", enlist);

        assertThat(deliver()).containsExactly("a b c", "a1", "b1", "b2", "c1", "d e");
        assertThat(vpn.calls()).startsWith("prepare", "rollbackPrepared");
    }

    @Test
    void retriesSinglyAfterATimeout() throws Exception {
        actions.put("b", () -> {
            // The reaper also rolls back from another thread.
            Transaction running = manager.getTransaction();
            Awaitility.await().until(() -> {
                running.rollback();
                return running.getStatus() == Status.STATUS_ROLLEDBACK;
            });
        });

        assertThat(deliver()).containsExactly("a b", "a1", "b1", "c d e");
    }

    @Test
    void commitsASlowBatchEarly() throws Exception {
        actions.put("b", () -> now = now.plusSeconds(1));

        assertThat(deliver()).containsExactly("a b", "c d e");
    }

    @Test
    void staysWithinTheLimitOfUnacknowledgedMessages() throws Exception {
        queue.set("maxDeliveredUnackedMsgsPerFlow", 2);

        assertThat(deliver()).containsExactly("a b", "c d", "e");
    }

    @Test
    void pauseCommitsTheMessagesAlreadyDelivered() throws Exception {
        actions.put("b", () -> activation().pause());

        assertThat(deliver()).containsExactly("a b");
        assertThat(queue.waiting()).containsExactly("c:0", "d:0", "e:0");
    }

    @Test
    void undeployingInMidBatchLosesNoMessageAndCountsNoAttempt() throws Exception {
        spec.setStopTimeout("1");
        actions.put("b", () -> {
            inbound.deactivate(bean, spec);
            EJBException refusal = new EJBException("WFLYEJB0421: component is shutting down");
            refusal.setStackTrace(new StackTraceElement[0]);
            throw refusal;
        });

        assertThat(deliver()).containsExactly("a b");
        assertThat(queue.waiting()).containsExactly("a:0", "b:0", "c:0", "d:0", "e:0");
    }

    @Test
    void refusesABeanWithoutAContainerTransaction() {
        assertThatThrownBy(() -> inbound.activate(bean.withoutTransaction(), spec))
                .hasMessageContainingAll("maxMessagesPerTransaction", "no container-managed transaction");
    }

    @Test
    void refusesBatchesForASubscriberWithoutAQueue() {
        spec.setDestinationType("topic");
        spec.setSnapshot("true");

        assertThatThrownBy(this::deliver).hasMessageContainingAll("maxMessagesPerTransaction", "live subscriber");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "1001", "many"})
    void refusesAnInvalidSize(String size) {
        spec.setMaxMessagesPerTransaction(size);

        assertThatThrownBy(this::deliver).hasMessageContainingAll("maxMessagesPerTransaction", size);
    }

    private List<String> deliver() throws Exception {
        List.of("a", "b", "c", "d", "e").forEach(text -> vpn.put("q", text));
        inbound.activate(bean, spec);
        engine.open();
        executor.runAll();
        return List.copyOf(transactions.values());
    }

    private EndpointActivation activation() {
        return (EndpointActivation) inbound.activations().get(0);
    }

    private void onMessage(Message message) {
        try {
            String delivery = message.getBody(String.class)
                    + (message.getJMSRedelivered() ? message.getStringProperty("JMSXDeliveryCount") : "");
            transactions.merge(manager.getTransaction(), delivery, (earlier, next) -> earlier + " " + next);
            actions.getOrDefault(delivery, () -> {}).execute();
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}
