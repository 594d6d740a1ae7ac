package io.reprise.broker.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.AdapterExecutor;
import io.reprise.broker.ra.environment.EngineAccess;
import io.reprise.broker.ra.fake.ManualAdapterExecutor;
import io.reprise.broker.ra.fake.ObservedBroker;
import io.reprise.broker.ra.fake.ObservedEndpoint;
import io.reprise.broker.ra.fake.ObservedVpn;
import io.reprise.broker.ra.fake.TestContainer;
import io.reprise.broker.ra.fake.TestTransactions;
import io.reprise.broker.ra.jms.RepriseQueue;
import jakarta.jms.TextMessage;
import jakarta.resource.spi.ActivationSpec;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.naming.NameNotFoundException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests activations on an in-memory broker, from the container's call to the bean's delivery. */
class InboundDeliveryTest {
    @RegisterExtension
    private final ObservedBroker broker = new ObservedBroker();

    private final ManualAdapterExecutor executor = new ManualAdapterExecutor(broker);
    private final ObservedVpn vpn = broker.vpn(Broker.DEFAULT_VPN);
    private final List<String> received = new ArrayList<>();
    private final TestContainer bean = new TestContainer(TestTransactions.manager(), message -> {
        try {
            received.add(((TextMessage) message).getText());
        } catch (jakarta.jms.JMSException e) {
            throw new IllegalStateException(e);
        }
    });
    private @Nullable ObservedBroker availableBroker = broker;
    private final EngineAccess engine = new EngineAccess(executor, () -> {
        ObservedBroker found = availableBroker;
        if (found == null) {
            throw new NameNotFoundException("not bound yet");
        }
        return found::spi;
    });
    private final InboundDelivery inbound = new InboundDelivery(
            new AdapterEnvironment(engine, executor, TestTransactions.server(), InstantSource.system()), this::lookup);

    private final Map<String, Object> jndi = new HashMap<>();

    private Object lookup(String name) throws NameNotFoundException {
        Object object = jndi.get(name);
        if (object == null) {
            throw new NameNotFoundException(name);
        }
        return object;
    }

    @Test
    void usesAJndiDestinationThatIsBoundAfterActivation() throws Exception {
        availableBroker = null;
        RepriseActivationSpec spec = spec("java:/jms/Orders");
        spec.setAutoCreate("true");
        engine.open();
        inbound.activate(bean, spec);
        executor.runAll();

        jndi.put("java:/jms/Orders", new RepriseQueue("shop/orders"));
        availableBroker = broker;
        executor.elapseDelays();
        executor.runAll();

        assertThat(vpn.queue("Orders")).as("the guess").isNull();
        assertThat(Objects.requireNonNull(vpn.queue("shop/orders")).openFlows()).isEqualTo(1);
    }

    @Test
    void waitsForAnEngineThatStartsAfterTheAdapter() throws Exception {
        availableBroker = null;
        vpn.put("q", "a");
        engine.open();
        inbound.activate(bean, spec("q"));
        executor.runAll();
        assertThat(received).isEmpty();

        availableBroker = broker;
        executor.elapseDelays();
        executor.runAll();

        assertThat(received).containsExactly("a");
        assertThat(broker.health("adapter").up()).isTrue();
    }

    @Test
    void retriesAndIsUnhealthyUntilAMissingQueueExists() throws Exception {
        engine.open();
        inbound.activate(bean, spec("q"));
        executor.runAll();
        assertThat(broker.health("adapter").up()).isFalse();
        assertThat(broker.health("adapter").detail()).contains("'q'");

        vpn.put("q", "a");
        executor.elapseDelays();
        executor.runAll();

        assertThat(received).containsExactly("a");
        assertThat(broker.health("adapter").up()).isTrue();
    }

    /** A later "healthy" report could overwrite the problem reported by a session that has already lost its queue. */
    @Test
    void reportsItselfHealthyBeforeItsSessionsStart() throws Exception {
        List<Boolean> healthyAtStart = new ArrayList<>();
        AdapterExecutor recording = new AdapterExecutor() {
            @Override
            public void execute(Runnable task) {
                healthyAtStart.add(broker.health("adapter").up());
                executor.execute(task);
            }

            @Override
            public ScheduledTask schedule(Duration delay, Runnable task) {
                return executor.schedule(delay, task);
            }

            @Override
            public int waitingTasks() {
                return executor.waitingTasks();
            }
        };
        AdapterEnvironment environment =
                new AdapterEnvironment(engine, recording, TestTransactions.server(), InstantSource.system());
        engine.open();
        executor.runAll();
        new InboundDelivery(environment, this::lookup).activate(bean, spec("q"));
        executor.runAll();
        assertThat(broker.health("adapter").up()).isFalse();
        healthyAtStart.clear();

        vpn.createQueue("q");
        executor.elapseDelays();
        executor.runAll();

        assertThat(healthyAtStart).containsOnly(true);
    }

    @Test
    void givesUpAfterTheConfiguredSetupAttempts() throws Exception {
        RepriseActivationSpec spec = spec("q");
        spec.setSetupAttempts("2");
        engine.open();
        inbound.activate(bean, spec);
        executor.runAll();
        executor.elapseDelays();
        executor.runAll();
        int delayCount = executor.delays().size();

        executor.elapseDelays();
        executor.runAll();

        assertThat(executor.delays()).hasSize(delayCount);
        assertThat(broker.health("adapter").up()).isFalse();
    }

    @Test
    void autoCreateCreatesTheQueueWithItsSubscriptions() throws Exception {
        RepriseActivationSpec spec = spec("q");
        spec.setAutoCreate("true");
        spec.setSubscriptions("a/>, !a/b");
        engine.open();

        inbound.activate(bean, spec);
        executor.runAll();

        assertThat(Objects.requireNonNull(vpn.queue("q")).openFlows()).isEqualTo(1);
        assertThat(broker.administration("default")
                        .endpoint(EndpointKind.QUEUE, "q")
                        .orElseThrow()
                        .subscriptions())
                .extracting(Object::toString)
                .containsExactlyInAnyOrder("a/>", "!a/b");
    }

    @Test
    void bindRequestCarriesThePrefetchAndRedeliveryProperties() throws Exception {
        vpn.createQueue("q");
        RepriseActivationSpec spec = spec("q");
        spec.setPrefetch("3");
        spec.setMaxRedelivery("4");
        spec.setRedeliveryDelayEnabled("true");
        spec.setRedeliveryDelayInitialInterval("500");
        spec.setRedeliveryDelayMaxInterval("60000");
        spec.setRedeliveryDelayMultiplier("150");
        engine.open();

        inbound.activate(bean, spec);
        executor.runAll();

        BindRequest request = vpn.createQueue("q").binds().get(0);
        assertThat(request.prefetch()).isEqualTo(new Prefetch(3));
        assertThat(request.redelivery())
                .isEqualTo(new RedeliveryOverride(
                        Optional.of(4), Optional.of(true), Optional.of(500L), Optional.of(60_000L), Optional.of(150)));
    }

    @Test
    void bindRequestCarriesTheSelector() throws Exception {
        vpn.createQueue("q");
        RepriseActivationSpec spec = spec("q");
        spec.setMessageSelector(" colour = 'red' ");
        engine.open();

        inbound.activate(bean, spec);
        executor.runAll();

        assertThat(vpn.createQueue("q").binds().get(0).selector()).isEqualTo("colour = 'red'");
    }

    @Test
    void aDurableSubscriptionTakesTheBeansCurrentSelector() throws Exception {
        engine.open();
        RepriseActivationSpec first = subscription("colour = 'red'");
        inbound.activate(bean, first);
        executor.runAll();
        ObservedEndpoint endpoint = Objects.requireNonNull(vpn.topicEndpoint("sub"));
        assertThat(endpoint.view().settings().selector()).isEqualTo("colour = 'red'");
        assertThat(endpoint.binds().get(0).selector()).isEmpty();
        inbound.deactivate(bean, first);

        inbound.activate(bean, subscription("colour = 'blue'"));
        executor.runAll();

        assertThat(endpoint.view().settings().selector()).isEqualTo("colour = 'blue'");
    }

    private static RepriseActivationSpec subscription(String selector) {
        RepriseActivationSpec spec = spec("colours");
        spec.setDestinationType("jakarta.jms.Topic");
        spec.setSubscriptionDurability("Durable");
        spec.setSubscriptionName("sub");
        spec.setMessageSelector(selector);
        return spec;
    }

    @Test
    void leavesNoConsumerBehindWhenItIsDeactivated() throws Exception {
        vpn.createQueue("q");
        RepriseActivationSpec spec = spec("q");
        engine.open();
        inbound.activate(bean, spec);
        executor.runAll();

        inbound.deactivate(bean, spec);

        assertThat(vpn.createQueue("q").openFlows()).isZero();
        assertThat(vpn.createQueue("q").openSessions()).isZero();
        assertThat(bean.openEndpoints()).isZero();
    }

    /** WildFly reuses the objects after a suspend or stop-delivery [WILDFLY.md 11]. */
    @Test
    void activationAndDeactivationAreRepeatableWithTheSameObjects() throws Exception {
        RepriseActivationSpec spec = spec("q");
        vpn.createQueue("q");
        engine.open();
        for (int i = 0; i < 3; i++) {
            inbound.activate(bean, spec);
            inbound.activate(bean, spec);
            executor.runAll();
            assertThat(vpn.createQueue("q").openFlows()).isEqualTo(1);
            inbound.deactivate(bean, spec);
            inbound.deactivate(bean, spec);
            assertThat(vpn.createQueue("q").openFlows()).isZero();
        }
    }

    /** Activation names are not unique, so only object identity tells two activations apart [WILDFLY.md 10]. */
    @Test
    void distinguishesActivationsWithEqualConfiguration() throws Exception {
        vpn.createQueue("q");
        engine.open();
        RepriseActivationSpec first = spec("q");
        RepriseActivationSpec second = spec("q");
        inbound.activate(bean, first);
        inbound.activate(bean, second);
        executor.runAll();

        inbound.deactivate(bean, first);

        assertThat(vpn.createQueue("q").openFlows()).isEqualTo(1);
    }

    @Test
    void rebindsAfterTheBrokerEndsItsFlow() throws Exception {
        vpn.createQueue("q");
        engine.open();
        inbound.activate(bean, spec("q"));
        executor.runAll();

        broker.administration("default").deleteEndpoint(EndpointKind.QUEUE, "q");
        executor.runAll();
        assertThat(broker.health("adapter").up()).isFalse();
        vpn.put("q", "a");
        executor.elapseDelays();
        executor.runAll();

        assertThat(received).containsExactly("a");
    }

    @Test
    void returnsOneRecoveryResourcePerVpn() throws Exception {
        vpn.createQueue("q");
        RepriseActivationSpec first = spec("q");
        RepriseActivationSpec second = spec("q");
        inbound.activate(bean, first);
        inbound.activate(bean, second);

        assertThat(inbound.recoveryResources(new ActivationSpec[] {first, second}))
                .hasSize(1);
        assertThat(inbound.recoveryResources(new ActivationSpec[0])).isEmpty();
    }

    @Test
    void recoveryResourcesIncludeVpnsWithoutAnActivation() throws Exception {
        vpn.createQueue("q");
        RepriseActivationSpec spec = spec("q");
        inbound.activate(bean, spec);
        engine.open();
        executor.runAll();

        broker.createVpn("orders");

        assertThat(inbound.recoveryResources(new ActivationSpec[] {spec})).hasSize(2);
    }

    @Test
    void onlyTheLastAdapterToStopClosesTheBroker() {
        EngineAccess other = new EngineAccess(executor, () -> broker::spi);
        engine.open();
        other.open();
        executor.runAll();

        engine.close(Duration.ofSeconds(1));
        assertThat(broker.closeDrainTimes()).isEmpty();
        other.close(Duration.ofSeconds(2));

        assertThat(broker.closeDrainTimes()).containsExactly(Duration.ofSeconds(2));
    }

    private static RepriseActivationSpec spec(String queue) {
        RepriseActivationSpec spec = new RepriseActivationSpec();
        spec.setDestination(queue);
        spec.setMaxSession("2");
        return spec;
    }
}
