package io.reprise.broker.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.OverLink;
import io.reprise.broker.engine.fixture.ScriptedBean;
import io.reprise.broker.engine.fixture.SettableClock;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.management.ActivationState;
import io.reprise.broker.model.spi.management.ActivationView;
import io.reprise.broker.model.spi.management.Activations;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.HealthCheck;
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
import io.reprise.broker.ra.inbound.session.ContainerLogFilter;
import io.reprise.broker.ra.inbound.settings.ActivationProperty;
import io.reprise.broker.ra.jms.ConnectionSettings;
import io.reprise.broker.ra.jms.RepriseConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import jakarta.jms.XAJMSContext;
import jakarta.transaction.TransactionManager;
import java.net.ConnectException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ForkJoinPool;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.stream.IntStream;
import javax.naming.NameNotFoundException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The bean is on a node that does not own the VPN, and its queue allows five deliveries. */
@OverLink
class BeanOutageTest {
    private final SettableClock clock = new SettableClock();
    private final InMemoryBroker engine = InMemoryBroker.start(clock, FullQueue::limitHeap);

    @RegisterExtension
    private final ObservedBroker broker = new ObservedBroker(engine);

    private final TransactionManager manager = TestTransactions.manager();
    private final ManualAdapterExecutor executor = new ManualAdapterExecutor(broker);
    private final ObservedVpn vpn = broker.vpn(Broker.DEFAULT_VPN);
    private final ObservedEndpoint queue = vpn.createQueue("q");
    private final TestContainer bean = new TestContainer(manager, this::onMessage);
    private final RepriseActivationSpec spec = new RepriseActivationSpec();
    private final EngineAccess access = new EngineAccess(executor, () -> broker::spi);
    private final InboundDelivery inbound =
            new InboundDelivery(new AdapterEnvironment(access, executor, TestTransactions.server(), clock), name -> {
                throw new NameNotFoundException(name);
            });
    private final List<Boolean> redelivered = new ArrayList<>();
    private Executable service = () -> {
        throw new ConnectException("refused");
    };

    BeanOutageTest() {
        queue.set("maxRedelivery", 5);
        spec.setDestination("q");
        spec.setMaxSession("3");
    }

    @AfterEach
    void clearSystemProperties() {
        for (ActivationProperty property : ActivationProperty.values()) {
            System.clearProperty("reprise." + property.key());
        }
    }

    @Test
    void systemPropertiesKeepAllMessagesThroughALongOutage() throws Exception {
        System.setProperty("reprise.maxSequentialDeliveryFailures", "5");
        System.setProperty("reprise.failurePauseInterval", "PT1M");

        deployAndFail(8);

        assertThat(activation().reason()).startsWith("5 deliveries in a row failed; the next probe");
        assertThat(broker.health("adapter"))
                .returns(false, HealthCheck::up)
                .returns(false, HealthCheck::affectsReadiness);
        assertRecovers(8);
    }

    @ParameterizedTest
    @ValueSource(strings = {"transacted", "auto", "dups-ok", "batch", "prepare", "batch prepare"})
    void namedExceptionsNeverCount(String mode) throws Exception {
        spec.setOutageExceptions("java.io.IOException, javax.transaction.xa.XAException");
        spec.setMaxMessagesPerTransaction(mode.startsWith("batch") ? "5" : "1");
        if (mode.equals("auto") || mode.equals("dups-ok")) {
            bean.withoutTransaction();
            spec.setAcknowledgeMode(mode + "-acknowledge");
        } else if (mode.endsWith("prepare")) {
            service = () -> manager.getTransaction().enlistResource(new ForeignResource().refusingToPrepare());
        }

        deployAndFail(2);

        assertThat(queue.waiting()).containsExactly("m0:0", "m1:0");
        assertThat(redelivered).startsWith(false).endsWith(true);
        assertRecovers(2);
    }

    @ParameterizedTest
    @CsvSource({
        "java.sql.SQLNonTransientConnectionException, 08006, true",
        "java.sql.SQLNonTransientConnectionException, 57P01, true",
        "java.net.SocketException, 08S01, true",
        "java.net.SocketException, 57P03, true",
        "java.net.SocketException, 57014, false",
        "java.net.SocketException, 23505, false",
        "java.net.SocketException, , false",
        "none, 08006, false"
    })
    void sqlStateOfALostConnectionIsAnOutage(String exceptions, String state, boolean outage) throws Exception {
        spec.setOutageExceptions(exceptions);
        service = () -> {
            throw new SQLException("the pool's wrapper", new SQLException("the driver's error", state));
        };

        deployAndWait(1);

        assertThat(queue.waiting()).isEqualTo(outage ? List.of("m0:0") : List.of());
    }

    @ParameterizedTest
    @CsvSource({
        "spoolReservePercent, one phase", "spoolReservePercent, two phases", "spoolReservePercent, outside",
        "backlogMemory, one phase", "backlogMemory, two phases", "backlogMemory, outside"
    })
    void aSendThatTheReserveOrTheHeapLimitRefusesCostsNoAttempt(String limit, String mode) throws Exception {
        AdministrationSpi administration = broker.administration(Broker.DEFAULT_VPN);
        vpn.createQueue("night");
        FullQueue.fill(engine.vpn(), administration, "night", limit);
        spec.setRejectExceptions("java.lang.RuntimeException");
        try (XAJMSContext joined = factory().createXAContext();
                JMSContext plain = factory().createContext()) {
            service = () -> {
                if (mode.equals("two phases")) {
                    manager.getTransaction().enlistResource(new ForeignResource());
                }
                manager.getTransaction().enlistResource(joined.getXAResource());
                // One message for each that is consumed would pass the heap's limit.
                sendLarge(mode.equals("outside") ? plain : joined);
                sendLarge(mode.equals("outside") ? plain : joined);
            };

            deployAndWait(2);

            assertThat(queue.waiting()).containsExactly("m0:0", "m1:0");
            assertThat(redelivered).startsWith(false).endsWith(true);
            assertThat(activation().reason()).contains("no room", "heap-filling", "vpn-spool-filling");
            administration.messages(EndpointKind.QUEUE, "night").delete("");
            passMinute();
            passMinute();
            assertThat(queue.waiting()).isEmpty();
            assertThat(administration.messages(EndpointKind.QUEUE, "night").count())
                    .isEqualTo(4);
            assertThat(activation().state()).isEqualTo(ActivationState.RUNNING);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "java.net.SocketException"})
    void aRefusedSendCostsNoAttemptIfTheBeanIsPausedDuringTheDelivery(String outageExceptions) throws Exception {
        vpn.createQueue("night");
        FullQueue.fill(engine.vpn(), broker.administration(Broker.DEFAULT_VPN), "night", "spoolReservePercent");
        spec.setOutageExceptions(outageExceptions);
        try (JMSContext plain = factory().createContext()) {
            service = () -> {
                ((EndpointActivation) inbound.activations().get(0)).pause();
                sendLarge(plain);
            };

            deployAndWait(1);
        }

        assertThat(redelivered).hasSize(1);
        assertThat(queue.waiting()).containsExactly("m0:0");
    }

    @Test
    void aSendThatAQueuesOwnQuotaRefusesCounts() throws Exception {
        vpn.createQueue("night").set("maxMsgSpoolBytes", 1_000);
        try (JMSContext plain = factory().createContext()) {
            service = () -> sendLarge(plain);

            deployAndWait(1);
        }

        assertThat(ScriptedBean.deadLetters(engine)).isEqualTo(Map.of("m0", 5));
    }

    private RepriseConnectionFactory factory() {
        return new RepriseConnectionFactory(
                engine::broker, Broker.DEFAULT_VPN, ConnectionSettings.DEFAULTS, ForkJoinPool.commonPool());
    }

    private static void sendLarge(JMSContext context) {
        context.createProducer().send(context.createQueue("night"), "x".repeat(50_000));
    }

    @Test
    void manyFailingMessagesLogOneStackTraceAMinuteForEachRootCause() throws Exception {
        List<Throwable> logged = new ArrayList<>();
        service = () -> {
            LogRecord trace = new LogRecord(Level.SEVERE, "the container's report");
            trace.setThrown(redelivered.size() % 2 == 0 ? new ConnectException() : new SQLException());
            if (ContainerLogFilter.SERVER.isLoggable(trace)) {
                logged.add(trace.getThrown());
            }
            throw trace.getThrown();
        };
        queue.set("maxRedelivery", 1);

        deployAndWait(100);

        assertThat(redelivered).hasSizeGreaterThan(40);
        assertThat(logged).hasSize(2 * 15);
    }

    @Test
    void probesOfManyMessagesLogOneStackTraceAnHour() throws Exception {
        spec.setOutageExceptions("java.net.ConnectException");
        LogRecord trace = new LogRecord(Level.SEVERE, "the container's report");
        trace.setThrown(new ConnectException("refused"));
        List<Boolean> logged = new ArrayList<>();
        deployAndFail(100);
        service = () -> {
            logged.add(ContainerLogFilter.SERVER.isLoggable(trace));
            throw trace.getThrown();
        };

        IntStream.range(0, 60).forEach(minute -> passMinute());

        assertThat(logged).hasSizeGreaterThan(50).containsOnlyOnce(true);
    }

    @Test
    void anErrorWhileTheSessionsStartIsReportedAndRetried() throws Exception {
        vpn.put("q", "m");
        queue.beforeSession(() -> {
            throw new NoClassDefFoundError("shop/Missing");
        });

        access.open();
        inbound.activate(bean, spec);
        executor.runAll();

        assertThat(activation().state()).isEqualTo(ActivationState.WAITING);
        assertThat(activation().reason()).contains("NoClassDefFoundError: shop/Missing");
        assertThat(queue.openFlows()).isZero();
        queue.beforeSession(() -> {});
        assertRecovers(1);
    }

    private void deployAndWait(int messages) throws Exception {
        IntStream.range(0, messages).forEach(i -> vpn.put("q", "m" + i));
        access.open();
        inbound.activate(bean, spec);
        for (int minute = 0; minute < 15; minute++) {
            passMinute();
        }
    }

    private void deployAndFail(int messages) throws Exception {
        deployAndWait(messages);
        assertThat(redelivered).hasSizeGreaterThan(10);
        assertThat(activation().state()).isEqualTo(ActivationState.PAUSED);
    }

    private void assertRecovers(int messages) {
        service = () -> {};
        passMinute();
        passMinute();
        assertThat(vpn.acknowledged()).hasSize(messages);
        assertThat(broker.health("adapter").up()).isTrue();
        assertThat(activation().state()).isEqualTo(ActivationState.RUNNING);
    }

    private void passMinute() {
        engine.advance(Duration.ofMinutes(1));
        executor.elapseDelays();
        executor.runAll();
    }

    private ActivationView activation() {
        return broker.shared(Activations.class, Activations::new).list().get(0);
    }

    private void onMessage(Message message) {
        try {
            redelivered.add(message.getJMSRedelivered());
            service.execute();
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}
