package io.reprise.broker.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.ScriptedBean;
import io.reprise.broker.engine.fixture.SettableClock;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.MessageState;
import io.reprise.broker.model.management.MessageView;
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
import io.reprise.broker.ra.inbound.settlement.ContainerWait;
import jakarta.jms.Message;
import jakarta.transaction.TransactionManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.naming.NameNotFoundException;
import javax.transaction.xa.XAException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An ordered queue with delays of a minute, and a bean that pauses after two failures. Messages that start with {@code bad} fail. */
class BeanRejectionTest {
    private final SettableClock clock = new SettableClock();
    private final InMemoryBroker engine = InMemoryBroker.start(clock, settings -> settings);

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
    private final List<String> calls = new ArrayList<>();
    private Executable failure = () -> {
        throw new NumberFormatException("no number");
    };

    BeanRejectionTest() {
        Map.of(
                        "accessType",
                        "exclusive",
                        "maxRedelivery",
                        40,
                        "redeliveryDelayEnabled",
                        true,
                        "redeliveryDelayInitialInterval",
                        60_000,
                        "redeliveryDelayOrderEnabled",
                        true)
                .forEach(queue::set);
        spec.setDestination("q");
        spec.setMaxSession("1");
        spec.setMaxSequentialDeliveryFailures("2");
        System.setProperty("reprise.rejectExceptions", "java.lang.IllegalArgumentException");
    }

    @AfterEach
    void clearSystemProperty() {
        System.clearProperty("reprise.rejectExceptions");
    }

    @ParameterizedTest
    @ValueSource(strings = {"transacted", "auto", "dups-ok", "batch", "prepare", "batch prepare"})
    void rejectedMessagesAreDeadLetteredAtOnceAndCauseNoPause(String mode) throws Exception {
        use(mode);

        deploy("a", "bad1", "bad2", "bad3", "b");

        assertThat(vpn.acknowledged()).hasSize(2);
        assertThat(ScriptedBean.deadLetters(engine)).isEqualTo(Map.of("bad1", 1, "bad2", 1, "bad3", 1));
        assertThat(engine.administration()
                        .messages(EndpointKind.QUEUE, "#DEAD_MSG_QUEUE")
                        .after(0, 9))
                .allSatisfy(dead -> {
                    assertThat(dead.deadLetter().orElseThrow().reason()).isEqualTo(DeathReason.REJECTED);
                    assertThat(dead.lastFailure().orElseThrow().stackTrace())
                            .contains(mode.endsWith("prepare") ? "XAException" : "NumberFormatException");
                });
    }

    @Test
    void anOutageComesFirstIfBothListsMatch() throws Exception {
        spec.setOutageExceptions("java.lang.NumberFormatException");

        deploy("bad", "b");

        assertThat(queue.waiting()).containsExactly("bad:0", "b:0");
    }

    @Test
    void withoutTheListTheQueueIsBlockedAndItsConditionNamesTheRemedy() throws Exception {
        spec.setRejectExceptions("none");

        deploy("bad", "b");
        passDelay();
        passDelay();

        assertThat(calls).containsExactly("bad", "bad", "bad");
        assertThat(engine.administration()
                        .endpointHealth(EndpointKind.QUEUE, "q")
                        .reason())
                .contains("1 waiting behind it", "NumberFormatException", "rejectExceptions");
    }

    @ParameterizedTest
    @ValueSource(strings = {"transacted", "auto", "dups-ok", "prepare"})
    void aMessageThatTheDeadMessageQueueRefusesIsHeldUntilItCanMove(String mode) throws Exception {
        use(mode);
        ObservedEndpoint dead = vpn.createQueue("dead");
        dead.set("ingressEnabled", false);
        queue.set("deadMsgQueue", "dead");

        deploy("bad", "b");
        assertThat(calls).containsExactly("bad", "b");
        passDelay();
        passDelay();

        await().until(() -> engine.ownerAlarms().activeCount(AlarmCode.MESSAGES_HELD, Broker.DEFAULT_VPN) == 1);
        assertThat(engine.administration().messages(EndpointKind.QUEUE, "q").after(0, 9))
                .extracting(MessageView::state)
                .containsExactly(MessageState.HELD);
        assertThat(engine.administration()
                        .endpointHealth(EndpointKind.QUEUE, "q")
                        .reason())
                .doesNotContain("rejectExceptions");

        dead.set("ingressEnabled", true);
        passDelay();

        assertThat(calls).containsExactly("bad", "b");
        assertThat(dead.waiting()).containsExactly("bad:0");
        assertThat(engine.administration().messages(EndpointKind.QUEUE, "dead").after(0, 9))
                .extracting(letter -> letter.deadLetter().orElseThrow().reason())
                .containsExactly(DeathReason.REJECTED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"transacted", "auto", "batch", "prepare"})
    void aRejectedDeadLetterIsHeldAndCanBeRetried(String mode) throws Exception {
        use(mode);
        spec.setDestination("#DEAD_MSG_QUEUE");
        spec.setMaxRedelivery("1");
        EndpointMessages dead = engine.administration().messages(EndpointKind.QUEUE, "#DEAD_MSG_QUEUE");
        Stream.of("bad", "b").forEach(text -> vpn.put("q", text));
        engine.administration().messages(EndpointKind.QUEUE, "q").deadLetter("");

        deploy();
        passDelay();
        assertThat(dead.count()).isOne();
        await().until(() -> dead.after(0, 1).get(0).state() == MessageState.HELD);
        calls.clear();
        queue.set("maxRedelivery", 41); // a change of the configuration looks for held messages that can move
        passDelay();

        assertThat(calls).isEmpty();
        assertThat(dead.after(0, 9)).singleElement().satisfies(letter -> {
            assertThat(letter.deliveryCount())
                    .as("or the limit would delete it after a restart")
                    .isZero();
            assertThat(letter.heldReason()).contains("a bean has rejected it");
        });
        assertThat(dead.retry("").retried()).isOne();
        assertThat(queue.waiting()).containsExactly("bad:0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"transacted", "auto", "batch", "prepare"})
    void deadLettersThatKeepFailingAreHeldAndCanBeRetried(String mode) throws Exception {
        use(mode);
        spec.setRejectExceptions("none");
        spec.setMaxSequentialDeliveryFailures("0");
        spec.setDestination("#DEAD_MSG_QUEUE");
        spec.setMaxRedelivery("3");
        EndpointMessages dead = engine.administration().messages(EndpointKind.QUEUE, "#DEAD_MSG_QUEUE");
        Stream.of("bad1", "bad2", "bad3", "bad4", "bad5").forEach(text -> vpn.put("q", text));
        engine.administration().messages(EndpointKind.QUEUE, "q").deadLetter("");

        deploy();
        await().until(() -> {
            passDelay();
            return dead.after(0, 9).stream().allMatch(letter -> letter.state() == MessageState.HELD);
        });

        assertThat(dead.after(0, 9)).hasSize(5).allSatisfy(letter -> {
            assertThat(letter.deliveryCount()).isEqualTo(3);
            assertThat(letter.heldReason()).contains("until it is retried or deleted");
        });
        assertThat(dead.retry("").retried()).isEqualTo(5);
        assertThat(queue.waiting()).hasSize(5);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void failuresOfDifferentMessagesSlowOnlyABeanThatNamesNoOutages(boolean namesOutages) throws Exception {
        queue.set("redeliveryDelayOrderEnabled", false);
        spec.setRejectExceptions("none");
        spec.setMaxSequentialDeliveryFailures("0");
        spec.setOutageExceptions(namesOutages ? "java.net.SocketException" : "none");

        deploy(Stream.concat(Stream.generate(() -> "bad").limit(20), Stream.of("good"))
                .toArray(String[]::new));

        assertThat(calls.contains("good")).isEqualTo(namesOutages);
        executor.elapseDelays();
        executor.runAll();
        engine.flush(Broker.DEFAULT_VPN);
        String condition =
                engine.administration().endpointHealth(EndpointKind.QUEUE, "q").reason();
        assertThat(condition.matches(".*one attempt a second.*outageExceptions.*rejectExceptions.*"))
                .as(condition)
                .isEqualTo(!namesOutages);
    }

    @Test
    void aMessageIsNotRejectedIfItsBeanCannotBeCreated() throws Exception {
        failCreationOnce(ContainerWait.BEAN_CALL, "io.reprise.broker.ra.inbound.session.BeanEndpoint");

        deploy("bad");
        passDelay();

        assertThat(ScriptedBean.deadLetters(engine)).isEmpty();
        assertThat(vpn.acknowledged()).hasSize(1);
    }

    static Stream<List<String>> callersOfAHelpersCreation() {
        String call = ContainerWait.BEAN_CALL;
        String dispatcher = "org.jboss.as.ee.component.interceptors.ComponentDispatcherInterceptor";
        String adapter = "io.reprise.broker.ra.inbound.session.BeanEndpoint";
        return Stream.of(
                List.of(call, dispatcher, call, adapter),
                List.of(dispatcher, call, adapter),
                List.of(call, Thread.class.getName()));
    }

    @ParameterizedTest
    @MethodSource("callersOfAHelpersCreation")
    void aMessageIsRejectedIfItsBeanCallsOneThatCannotBeCreated(List<String> callers) throws Exception {
        failCreationOnce(callers.toArray(String[]::new));

        deploy("bad");

        assertThat(ScriptedBean.deadLetters(engine)).containsOnlyKeys("bad");
    }

    /** Throws with the frames that WildFly has around {@code @PostConstruct}. {@code BeanCreationIT} checks them on a server. */
    private void failCreationOnce(String... callers) {
        StackTraceElement[] stack = Stream.concat(
                        Stream.of("org.jboss.as.ee.component.BasicComponent"), Stream.of(callers))
                .map(type -> new StackTraceElement(type, "constructComponentInstance", null, -1))
                .toArray(StackTraceElement[]::new);
        NumberFormatException mistyped = new NumberFormatException("a setting");
        mistyped.setStackTrace(stack);
        failure = () -> {
            failure = () -> {};
            throw mistyped;
        };
    }

    private void use(String mode) {
        spec.setMaxMessagesPerTransaction(mode.startsWith("batch") ? "5" : "1");
        if (mode.equals("auto") || mode.equals("dups-ok")) {
            bean.withoutTransaction();
            spec.setAcknowledgeMode(mode + "-acknowledge");
        } else if (mode.endsWith("prepare")) {
            spec.setRejectExceptions(XAException.class.getName());
            failure = () -> manager.getTransaction().enlistResource(new ForeignResource().refusingToPrepare());
        }
    }

    private void deploy(String... texts) throws Exception {
        Stream.of(texts).forEach(text -> vpn.put("q", text));
        access.open();
        inbound.activate(bean, spec);
        executor.runAll();
        engine.flush(Broker.DEFAULT_VPN);
    }

    private void passDelay() {
        engine.advance(Duration.ofMinutes(4));
        executor.elapseDelays();
        executor.runAll();
    }

    private void onMessage(Message message) {
        try {
            calls.add(message.getBody(String.class));
            if (message.getBody(String.class).startsWith("bad")) {
                failure.execute();
            }
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}
