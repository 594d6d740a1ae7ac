package io.reprise.broker.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.vpn.EngineBroker;
import io.reprise.broker.engine.vpn.EngineInternals;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.Recoveries;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.RecoveryRequest;
import io.reprise.broker.model.replay.RecoveryState;
import io.reprise.broker.model.replay.RestorePointRequest;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.EngineAccess;
import io.reprise.broker.ra.fake.ManualAdapterExecutor;
import io.reprise.broker.ra.fake.ObservedBroker;
import io.reprise.broker.ra.fake.ObservedVpn;
import io.reprise.broker.ra.fake.TestContainer;
import io.reprise.broker.ra.fake.TestTransactions;
import io.reprise.broker.ra.inbound.activation.EndpointActivation;
import io.reprise.broker.ra.jms.ConnectionSettings;
import io.reprise.broker.ra.jms.RepriseConnectionFactory;
import jakarta.jms.InvalidDestinationRuntimeException;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import jakarta.jms.XAJMSContext;
import jakarta.transaction.TransactionManager;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ForkJoinPool;
import java.util.function.BooleanSupplier;
import javax.naming.NameNotFoundException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.function.Executable;

/** Each expected string is one transaction. A message's text begins with its queue, and a redelivery ends with a {@code !}. */
class RedoBatchDeliveryTest {

    private final InMemoryBroker memory = InMemoryBroker.start();

    /** In the rerun over a link, the beans are not on the VPN's owner, and must redo the same messages singly. */
    private final boolean onOwner = memory.broker() instanceof EngineBroker;

    @RegisterExtension
    private final ObservedBroker broker = new ObservedBroker(memory);

    private final TransactionManager manager = TestTransactions.manager();
    private final ManualAdapterExecutor executor = new ManualAdapterExecutor(broker);
    private final ObservedVpn vpn = broker.vpn(Broker.DEFAULT_VPN);
    private final EngineAccess engine = new EngineAccess(executor, () -> memory::broker);
    private final InboundDelivery inbound = new InboundDelivery(
            new AdapterEnvironment(engine, executor, TestTransactions.server(), InstantSource.fixed(Instant.EPOCH)),
            name -> {
                throw new NameNotFoundException(name);
            });
    private final Map<Object, String> transactions = new LinkedHashMap<>();
    private final TestContainer orders = new TestContainer(manager, message -> onMessage("q", message));
    private final TestContainer payments = new TestContainer(manager, message -> onMessage("r", message));
    private String failing = "";
    private Executable work = () -> {};

    @Test
    void oneTransactionCallsBothBeansInTheOriginalOrder() throws Exception {
        assertThat(recover("")).isEqualTo(batches("q1 r2 q3 q4", "r5 q6"));
        assertThat(inbound.activations())
                .map(each -> ((EndpointActivation) each).view("").deliveredMsgs())
                .containsExactly(8L, 4L);
        assertThat(payments.openEndpoints()).isOne();
    }

    @Test
    void theMessagesOfAFailedBatchAreRedoneSingly() throws Exception {
        assertThat(recover("r2"))
                .isEqualTo(onOwner ? batches("q1 r2", "q1!", "r2!", "q3 q4 r5 q6") : batches("q1 r2 r2! q3 q4 r5 q6"));
    }

    @Test
    void aSerialRecoveryWaitsAtARejectedMessage() throws Exception {
        System.setProperty("reprise.rejectExceptions", "java.lang.AssertionError");
        try {
            assertThat(String.join(" ", recover("q1"))).isEqualTo("q1 q1! r2 q3 q4 r5 q6");
        } finally {
            System.clearProperty("reprise.rejectExceptions");
        }
    }

    @Test
    void aBeanWithoutATransactionJoinsNoBatch() throws Exception {
        payments.withoutTransaction();

        assertThat(recover("")).isEqualTo(batches("q1", "r2", "q3 q4", "r5", "q6"));
    }

    @Test
    void aBeanStopsOnlyAfterAnotherBeansBatchThatCallsIt() throws Exception {
        List<Boolean> stoppedEarly = new ArrayList<>();
        work = () -> {
            if (transactions.containsValue("q1 r2")) {
                stoppedEarly.add(paymentBean().awaitForeignBatches(Duration.ZERO));
            }
        };

        recover("");

        assertThat(stoppedEarly).isEqualTo(onOwner ? List.of(false) : List.of());
        assertThat(paymentBean().awaitForeignBatches(Duration.ZERO)).isTrue();
    }

    private List<String> batches(String... expected) {
        return List.of(onOwner ? expected : String.join(" ", expected).split(" "));
    }

    private EndpointActivation paymentBean() {
        return (EndpointActivation) List.copyOf(inbound.activations()).get(1);
    }

    @Test
    void onlyARedoneTransactionMaySendToAMissingQueue() throws Exception {
        List<Boolean> refused = new ArrayList<>();
        var factory = new RepriseConnectionFactory(
                memory::broker, Broker.DEFAULT_VPN, ConnectionSettings.DEFAULTS, ForkJoinPool.commonPool());
        try (XAJMSContext joined = factory.createXAContext();
                JMSContext other = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
            work = () -> {
                manager.getTransaction().enlistResource(joined.getXAResource());
                refused.add(isRefused(joined));
                assertThat(isRefused(other)).isTrue();
            };

            recover("");
        }

        assertThat(refused.subList(0, 6)).containsOnly(true);
        assertThat(refused.subList(6, 12)).containsOnly(false);
    }

    private static boolean isRefused(JMSContext sender) {
        try {
            sender.createProducer().send(sender.createQueue("missing"), "text");
            return false;
        } catch (InvalidDestinationRuntimeException e) {
            return true;
        }
    }

    private List<String> recover(String failsInRedo) throws Exception {
        Caller caller = Caller.management(Broker.DEFAULT_VPN);
        vpn.createReplayLog();
        activate(orders, "q");
        activate(payments, "r");
        engine.open();
        broker.spi().replay().restorePoints(caller).create(RestorePointRequest.named("p"));
        for (String text : List.of("q1", "r2", "q3", "q4", "r5", "q6")) {
            vpn.put(text.substring(0, 1), text);
            runUntil(() -> transactions.containsValue(text));
        }
        transactions.clear();
        failing = failsInRedo;
        Recoveries recoveries = broker.spi().replay().recoveries(caller);
        RecoveryOptions options = RecoveryOptions.DROP_SENDS.inBatchesOf(4);
        long id = recoveries
                .begin(new RecoveryRequest("p", EndpointNames.ofQueues("q", "r"), options))
                .id();
        runUntil(() -> recoveries.get(id).state() == RecoveryState.STOPPED);
        recoveries.redo(id, options);
        Awaitility.await().until(() -> !onOwner || (hasAllCopies("q") && hasAllCopies("r")));
        runUntil(() -> recoveries.get(id).state().hasEnded());
        return List.copyOf(transactions.values());
    }

    /** A batch does not wait for a feeder. */
    private boolean hasAllCopies(String queue) {
        VpnCore core = Objects.requireNonNull(EngineInternals.core((EngineBroker) memory.broker(), Broker.DEFAULT_VPN));
        return core.dispatchOf(core.endpoint(EndpointKind.QUEUE, queue)).redo().isStocked();
    }

    private void activate(TestContainer bean, String queue) throws Exception {
        vpn.createQueue(queue);
        RepriseActivationSpec spec = new RepriseActivationSpec();
        spec.setDestination(queue);
        spec.setMaxSession("1");
        inbound.activate(bean, spec);
    }

    private void runUntil(BooleanSupplier condition) {
        Awaitility.await().pollInSameThread().pollInterval(Duration.ofMillis(5)).until(() -> {
            executor.runAll();
            return condition.getAsBoolean();
        });
    }

    private void onMessage(String queue, Message message) {
        try {
            String text = message.getBody(String.class) + (message.getJMSRedelivered() ? "!" : "");
            transactions.merge(
                    Objects.requireNonNullElse(manager.getTransaction(), text),
                    text,
                    (earlier, next) -> earlier + " " + next);
            assertThat(text).startsWith(queue).isNotEqualTo(failing);
            work.execute();
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}
