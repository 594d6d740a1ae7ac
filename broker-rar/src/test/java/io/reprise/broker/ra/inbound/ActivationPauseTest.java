package io.reprise.broker.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.AlarmView;
import io.reprise.broker.model.management.ConsumerPause;
import io.reprise.broker.model.spi.management.ActivationState;
import io.reprise.broker.model.spi.management.ActivationView;
import io.reprise.broker.model.spi.management.Activations;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.spi.management.EventCode;
import io.reprise.broker.model.spi.management.Events;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.EngineAccess;
import io.reprise.broker.ra.fake.ManualAdapterExecutor;
import io.reprise.broker.ra.fake.ObservedBroker;
import io.reprise.broker.ra.fake.ObservedEndpoint;
import io.reprise.broker.ra.fake.ObservedVpn;
import io.reprise.broker.ra.fake.TestContainer;
import io.reprise.broker.ra.fake.TestTransactions;
import jakarta.jms.JMSException;
import jakarta.jms.TextMessage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javax.naming.NameNotFoundException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the pausing of an activation, after consecutive failures or by an administrator. */
class ActivationPauseTest {
    private static final Instant NOW = Instant.parse("2026-11-30T08:00:00Z");

    @RegisterExtension
    private final ObservedBroker broker = new ObservedBroker();

    private final ManualAdapterExecutor executor = new ManualAdapterExecutor(broker);
    private final ObservedVpn vpn = broker.vpn(Broker.DEFAULT_VPN);
    private final Activations activations = broker.shared(Activations.class, Activations::new);
    private final List<String> received = new ArrayList<>();
    private final Set<String> poison = new HashSet<>();
    private final TestContainer bean = new TestContainer(
                    TestTransactions.manager(), message -> deliver((TextMessage) message))
            .withoutTransaction();
    private final EngineAccess engine = new EngineAccess(executor, () -> broker::spi);
    private final InboundDelivery inbound = new InboundDelivery(
            new AdapterEnvironment(engine, executor, TestTransactions.server(), () -> NOW), name -> {
                throw new NameNotFoundException(name);
            });
    private final RepriseActivationSpec spec = new RepriseActivationSpec();
    private Runnable duringDelivery = () -> {};

    private void deliver(TextMessage message) {
        String text;
        try {
            text = message.getText();
        } catch (JMSException e) {
            throw new AssertionError(e);
        }
        received.add(text);
        duringDelivery.run();
        executor.runAll(); // the other sessions deliver at the same time
        if (poison.contains(text)) {
            throw new IllegalStateException("poison");
        }
    }

    @BeforeEach
    void configure() {
        spec.setDestination("q");
        spec.setMaxSession("1");
        engine.open();
    }

    @Test
    void pauseAfterFailuresRaisesAnAlarmUntilResumed() throws Exception {
        Alarms alarms = broker.shared(Alarms.class, Alarms::new);
        Events events = broker.shared(Events.class, Events::new);
        putPoison("a", "b");
        spec.setMaxSequentialDeliveryFailures("2");
        spec.setMaxSession("2");
        activate();
        runRetryRounds(20);
        assertThat(alarms.list("default"))
                .extracting(AlarmView::code, AlarmView::since)
                .containsExactly(tuple(AlarmCode.ACTIVATION_PAUSED, NOW));
        assertThat(events.count(EventCode.ACTIVATION_PAUSED, "default")).isEqualTo(1);

        activations.resume(activation().name());

        assertThat(alarms.activeCount(AlarmCode.ACTIVATION_PAUSED, "default")).isZero();
        assertThat(events.count(EventCode.ACTIVATION_RESUMED, "default")).isEqualTo(1);
    }

    @Test
    void pausesAtTheConsecutiveFailureLimitAndReportsTheReason() throws Exception {
        putPoison("a", "b");
        spec.setMaxSequentialDeliveryFailures("3");
        spec.setMaxSession("2");

        activate();
        runRetryRounds(20);

        ActivationView paused = activation();
        assertThat(paused.state()).isEqualTo(ActivationState.PAUSED);
        assertThat(paused.reason()).startsWith("3 deliveries in a row failed").contains("administrator");
        assertThat(broker.administration("default")
                        .endpointHealth(EndpointKind.QUEUE, "q")
                        .pause()
                        .map(ConsumerPause::sinceMillis))
                .contains(paused.since().toEpochMilli());
        assertThat(paused.failedMsgs()).isEqualTo(3);
        assertThat(broker.health("adapter").up()).isFalse();
        assertThat(broker.health("adapter").detail()).contains("3 deliveries in a row failed");
    }

    @Test
    void reconnectBindsAtOnceAndReportsNoPause() throws Exception {
        vpn.put("q", "a");
        activate();
        executor.runAll();
        activations.reconnect(activation().name());
        assertThat(activation().state()).isEqualTo(ActivationState.WAITING);
        executor.runAll();
        assertThat(activation().state()).isEqualTo(ActivationState.RUNNING);

        queue().set("egressEnabled", false);
        activations.reconnect(activation().name());
        executor.runAll();
        queue().set("egressEnabled", true);
        vpn.put("q", "b");
        activations.reconnect(activation().name());
        executor.runAll();

        assertThat(received).containsExactly("a", "b");
        assertThat(queue().openFlows()).isOne();
        assertThat(broker.shared(Events.class, Events::new).count(EventCode.ACTIVATION_PAUSED, "default"))
                .isZero();
    }

    @Test
    void reconnectEndsAPauseAfterFailures() throws Exception {
        putPoison("a", "b");
        spec.setMaxSequentialDeliveryFailures("2");
        spec.setMaxSession("2");
        activate();
        runRetryRounds(20);
        assertThat(activation().state()).isEqualTo(ActivationState.PAUSED);
        poison.clear();

        activations.reconnect(activation().name());
        runRetryRounds(2);

        assertThat(vpn.acknowledged()).hasSize(2);
    }

    @Test
    void pausedActivationStaysBoundWithoutMessages() throws Exception {
        putPoison("a", "b");
        vpn.put("q", "c");
        spec.setMaxSequentialDeliveryFailures("2");
        spec.setMaxSession("3");

        activate();
        runRetryRounds(20);

        assertThat(activation().state()).isEqualTo(ActivationState.PAUSED);
        assertThat(activation().openSessions()).isZero();
        assertThat(queue().openFlows()).isOne();
        assertThat(queue().inFlightCount()).isZero();
    }

    @Test
    void singlePoisonMessageDoesNotPauseTheActivation() throws Exception {
        putPoison("a");
        spec.setMaxSequentialDeliveryFailures("2");

        activate();
        runRetryRounds(20);

        assertThat(received).hasSizeGreaterThan(10).containsOnly("a");
        assertThat(activation().state()).isEqualTo(ActivationState.RUNNING);
    }

    @Test
    void poisonAmongGoodMessagesDoesNotPauseTheActivation() throws Exception {
        poison.add("a");
        vpn.put("q", "a");
        spec.setMaxSequentialDeliveryFailures("2");
        spec.setMaxSession("2");
        activate();

        for (int i = 0; i < 20; i++) {
            vpn.put("q", "good" + i);
            runRetryRounds(1);
        }

        assertThat(activation().state()).isEqualTo(ActivationState.RUNNING);
        assertThat(activation().deliveredMsgs()).isEqualTo(20);
    }

    @Test
    void neverPausesWithoutAFailureLimit() throws Exception {
        putPoison("a", "b", "c");

        activate();
        runRetryRounds(20);

        assertThat(activation().state()).isEqualTo(ActivationState.RUNNING);
        assertThat(activation().failedMsgs()).isGreaterThan(10);
    }

    @Test
    void staysPausedUntilAnAdministratorResumesIt() throws Exception {
        putPoison("a", "b");
        spec.setMaxSequentialDeliveryFailures("2");
        spec.setMaxSession("2");
        activate();
        runRetryRounds(20);
        assertThat(activation().state()).isEqualTo(ActivationState.PAUSED);
        poison.clear();

        activations.resume(activation().name());
        runRetryRounds(1);

        assertThat(activation().deliveredMsgs()).isEqualTo(2);
    }

    @Test
    void receivesNothingWhilePausedByAnAdministrator() throws Exception {
        vpn.createQueue("q");
        activate();
        executor.runAll();

        ActivationView paused = activations.pause(activation().name());
        vpn.put("q", "a");
        runRetryRounds(3);
        assertThat(paused.state()).isEqualTo(ActivationState.PAUSED);
        assertThat(paused.reason()).isEqualTo("by an administrator");
        assertThat(received).isEmpty();
        assertThat(broker.health("adapter").up()).as("somebody wants it so").isTrue();
        assertThat(broker.health("adapter").detail()).contains("paused by an administrator");
        activations.resume(activation().name());
        executor.runAll();

        assertThat(received).containsExactly("a");
        assertThat(broker.health("adapter").detail()).doesNotContain("paused");
    }

    @Test
    void administratorPauseOverridesAnEarlierTimedPause() throws Exception {
        putPoison("a", "b");
        spec.setMaxSequentialDeliveryFailures("2");
        spec.setFailurePauseInterval("PT1M");
        spec.setMaxSession("2");
        activate();
        runUntilPaused();

        activations.pause(activation().name());
        runRetryRounds(5);

        assertThat(activation().state()).isEqualTo(ActivationState.PAUSED);
        assertThat(activation().reason()).isEqualTo("by an administrator");
    }

    @Test
    void pauseLetsTheRunningDeliveryFinish() throws Exception {
        vpn.put("q", "a");
        vpn.put("q", "b");
        duringDelivery = () -> {
            activations.pause(activation().name());
            assertThat(activation().openSessions()).isEqualTo(1);
        };

        activate();
        executor.runAll();

        assertThat(received).containsExactly("a");
        assertThat(vpn.acknowledged()).containsExactly(1L);
        assertThat(activation().openSessions()).isZero();
        assertThat(queue().readyCount()).isEqualTo(1);
    }

    @Test
    void resumeRebindsOnlyAfterRunningDeliveriesFinish() throws Exception {
        vpn.put("q", "a");
        vpn.put("q", "b");
        duringDelivery = () -> {
            duringDelivery = () -> {};
            activations.pause(activation().name());
            activations.resume(activation().name());
            assertThat(activation().state()).isEqualTo(ActivationState.WAITING);
            assertThat(queue().binds()).hasSize(1);
        };

        activate();
        executor.runAll();

        assertThat(received).containsExactly("a", "b");
        assertThat(queue().binds()).hasSize(2);
        assertThat(queue().openFlows()).isEqualTo(1);
        assertThat(activation().state()).isEqualTo(ActivationState.RUNNING);
    }

    @Test
    void unboundActivationRaisesAnAlarmAndIsUnhealthyUntilItBinds() throws Exception {
        Alarms alarms = broker.shared(Alarms.class, Alarms::new);
        activate();
        executor.runAll();
        assertThat(alarms.list("default"))
                .extracting(AlarmView::code, AlarmView::subject)
                .containsExactly(
                        tuple(AlarmCode.ACTIVATION_UNBOUND, activation().name()));
        assertThat(alarms.list("default").get(0).detail()).contains("does not exist");
        assertThat(broker.health("adapter").up()).isFalse();
        assertThat(broker.health("adapter").affectsReadiness()).isFalse();
        assertThat(broker.health("adapter").detail())
                .contains(activation().name())
                .contains("does not exist");

        vpn.put("q", "a");
        executor.elapseDelays();
        executor.runAll();

        assertThat(received).containsExactly("a");
        assertThat(alarms.activeCount(AlarmCode.ACTIVATION_UNBOUND, "default")).isZero();
        assertThat(broker.health("adapter").up()).isTrue();
    }

    @Test
    void activationWaitingForItsQueueCanBePaused() throws Exception {
        activate();
        executor.runAll();
        assertThat(activation().state()).isEqualTo(ActivationState.WAITING);
        assertThat(activation().reason()).contains("'q'").contains("does not exist");

        activations.pause(activation().name());
        vpn.put("q", "a");
        runRetryRounds(3);
        assertThat(received).isEmpty();
        activations.resume(activation().name());
        executor.runAll();

        assertThat(received).containsExactly("a");
    }

    @Test
    void resumeRetriesAnActivationThatGaveUp() throws Exception {
        spec.setSetupAttempts("1");
        activate();
        executor.runAll();
        assertThat(activation().state()).isEqualTo(ActivationState.GIVEN_UP);
        vpn.put("q", "a");

        activations.resume(activation().name());
        executor.runAll();

        assertThat(received).containsExactly("a");
    }

    @Test
    void deactivationWhilePausedRemovesTheActivation() throws Exception {
        vpn.createQueue("q");
        activate();
        executor.runAll();
        String name = activation().name();
        activations.pause(name);

        inbound.deactivate(bean, spec);

        assertThat(activations.list()).isEmpty();
        assertThatThrownBy(() -> activations.resume(name))
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.NOT_FOUND))
                .hasMessageContaining(name);
    }

    @Test
    void sameBeanOnTwoAdaptersGetsDistinctActivationNames() throws Exception {
        vpn.createQueue("q");
        InboundDelivery other = new InboundDelivery(
                new AdapterEnvironment(engine, executor, TestTransactions.server(), () -> NOW), name -> {
                    throw new NameNotFoundException(name);
                });

        activate();
        other.activate(bean, spec);
        executor.runAll();

        assertThat(activations.list())
                .extracting(ActivationView::name)
                .doesNotHaveDuplicates()
                .hasSize(2);
    }

    private void putPoison(String... texts) {
        for (String text : texts) {
            poison.add(text);
            vpn.put("q", text);
        }
    }

    private void activate() throws Exception {
        inbound.activate(bean, spec);
    }

    /** Lets all pending delays elapse and runs the resulting tasks, the given number of times. */
    private void runRetryRounds(int times) {
        executor.runAll();
        for (int i = 0; i < times; i++) {
            executor.elapseDelays();
            executor.runAll();
        }
    }

    private void runUntilPaused() {
        executor.runAll();
        for (int i = 0; i < 20 && activation().state() != ActivationState.PAUSED; i++) {
            executor.elapseDelays();
            executor.runAll();
        }
        assertThat(activation().state()).isEqualTo(ActivationState.PAUSED);
    }

    private ActivationView activation() {
        return activations.list().get(0);
    }

    private ObservedEndpoint queue() {
        return vpn.createQueue("q");
    }
}
