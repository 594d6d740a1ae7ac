package io.reprise.broker.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.replay.ReplayBacklog;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.management.ActivationState;
import io.reprise.broker.model.spi.management.ActivationView;
import io.reprise.broker.model.spi.management.Activations;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.EngineAccess;
import io.reprise.broker.ra.fake.ManualAdapterExecutor;
import io.reprise.broker.ra.fake.ObservedBroker;
import io.reprise.broker.ra.fake.ObservedEndpoint;
import io.reprise.broker.ra.fake.ObservedReplays;
import io.reprise.broker.ra.fake.ObservedVpn;
import io.reprise.broker.ra.fake.TestContainer;
import io.reprise.broker.ra.fake.TestTransactions;
import io.reprise.broker.ra.jms.RepriseTopic;
import jakarta.resource.spi.InvalidPropertyException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.naming.NameNotFoundException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests activations that request a replay. */
class ActivationReplayTest {
    @RegisterExtension
    private final ObservedBroker broker = new ObservedBroker();

    private final ManualAdapterExecutor executor = new ManualAdapterExecutor(broker);
    private final ObservedVpn vpn = broker.vpn(Broker.DEFAULT_VPN);
    private final Activations activations = broker.shared(Activations.class, Activations::new);
    private final List<String> received = new ArrayList<>();
    private final TestContainer bean =
            new TestContainer(TestTransactions.manager(), message -> received.add(message.toString()));
    private final Map<String, Object> jndi = new HashMap<>();
    private final EngineAccess engine = new EngineAccess(executor, () -> broker::spi);
    private Instant now = Instant.parse("2026-11-30T10:00:00Z");
    private final InboundDelivery inbound = new InboundDelivery(
            new AdapterEnvironment(engine, executor, TestTransactions.server(), () -> now), this::lookup);
    private final RepriseActivationSpec spec = new RepriseActivationSpec();

    private Object lookup(String name) throws NameNotFoundException {
        Object object = jndi.get(name);
        if (object == null) {
            throw new NameNotFoundException(name);
        }
        return object;
    }

    @BeforeEach
    void configure() {
        vpn.createReplayLog();
        spec.setDestination("q");
        spec.setMaxSession("2");
        spec.setReplayFrom("beginning");
        spec.setReplayId("audit");
        engine.open();
    }

    @Test
    void replayIsRequestedBeforeAnySessionOpens() throws Exception {
        vpn.put("q", "a");

        activate();

        assertThat(replays().requests()).containsExactly("audit with 0 sessions");
        assertThat(replays().acceptedRequest("audit")).isEqualTo(ReplayRequest.from(new ReplayStart.Beginning()));
        assertReceivesOneMessage();
        assertThat(activation().state()).isEqualTo(ActivationState.RUNNING);
    }

    @Test
    void relativeStartIsResolvedWhenTheEndpointIsBound() throws Exception {
        spec.setReplayFrom("-PT20M");
        activate();
        now = now.plus(Duration.ofHours(1));

        vpn.createQueue("q").replays().acceptAnyStart();
        executor.elapseDelays();
        executor.runAll();

        assertThat(replays().acceptedRequest("audit"))
                .isEqualTo(ReplayRequest.from(new ReplayStart.FromTime(Instant.parse("2026-11-30T10:40:00Z"))));
    }

    @Test
    void aBeanDiscardsWaitingMessagesOnlyIfItAsksTo() throws Exception {
        spec.setReplayKeepBacklog("false");
        vpn.createQueue("q");

        activate();

        assertThat(replays().acceptedRequest("audit"))
                .isEqualTo(ReplayRequest.from(new ReplayStart.Beginning()).with(ReplayBacklog.DISCARD));
    }

    @Test
    void aBeanCanAcceptAGap() throws Exception {
        spec.setReplayFrom("-PT20M");
        spec.setReplayAcceptGap("true");
        vpn.createQueue("q");

        activate();

        assertThat(replays().acceptedRequest("audit"))
                .isEqualTo(ReplayRequest.from(new ReplayStart.FromTime(now.minus(Duration.ofMinutes(20)), true)));
    }

    @Test
    void redeploymentDoesNotRepeatTheReplay() throws Exception {
        vpn.createQueue("q");
        activate();
        inbound.deactivate(bean, spec);

        activate();

        assertThat(replays().requests()).hasSize(2);
        assertThat(replays().acceptedCount()).isEqualTo(1);
        assertThat(activation().state()).isEqualTo(ActivationState.RUNNING);
    }

    @Test
    void rebindAfterTheFlowEndsDoesNotRepeatTheReplay() throws Exception {
        vpn.createQueue("q");
        activate();

        vpn.reopen();
        executor.runAll();
        executor.elapseDelays();
        executor.runAll();

        assertThat(replays().requests()).hasSize(2);
        assertThat(replays().acceptedCount()).isEqualTo(1);
        assertThat(activation().state()).isEqualTo(ActivationState.RUNNING);
    }

    @ParameterizedTest
    @EnumSource(
            names = {
                "REPLAY_DISABLED",
                "REPLAY_START_TIME_NOT_AVAILABLE",
                "REPLAY_START_MESSAGE_UNAVAILABLE",
                "REPLAY_NOT_EXCLUSIVE",
                "REPLAY_NOT_ACTIVE_FLOW",
                "INVALID_PARAMETER",
                "ACCESS_DENIED",
                "NOT_SUPPORTED"
            })
    void rejectedReplayMakesTheActivationGiveUpWithTheReason(ErrorCode reason) throws Exception {
        vpn.put("q", "a");
        replays().refuse(reason);

        activate();
        int delays = executor.delays().size();
        executor.elapseDelays();
        executor.runAll();

        assertThat(activation().state()).isEqualTo(ActivationState.GIVEN_UP);
        assertThat(activation().reason()).contains("replayFrom=beginning, replayId=audit: refused by a test");
        assertThat(broker.health("adapter").up()).isFalse();
        assertThat(broker.health("adapter").detail()).contains("replayId=audit: refused by a test");
        assertThat(executor.delays()).hasSize(delays);
        assertThat(replays().requests()).hasSize(1);
        assertThat(queue().openFlows()).isZero();
        assertThat(queue().readyCount()).as("nothing was taken").isEqualTo(1);
        assertThat(received).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"DATABASE_UNAVAILABLE", "VPN_DOWN", "OUTCOME_UNKNOWN", "ENDPOINT_DELETED", "EGRESS_DISABLED"})
    void replayRequestIsRetriedAfterATransientError(ErrorCode transientError) throws Exception {
        vpn.put("q", "a");
        replays().refuse(transientError);
        activate();
        assertThat(activation().state()).isEqualTo(ActivationState.WAITING);
        assertThat(queue().openFlows()).isZero();

        replays().stopRefusing();
        executor.elapseDelays();
        executor.runAll();

        assertThat(activation().state()).isEqualTo(ActivationState.RUNNING);
        assertThat(replays().acceptedRequest("audit")).isNotNull();
        assertReceivesOneMessage();
    }

    @Test
    void resumeRetriesARejectedReplay() throws Exception {
        vpn.put("q", "a");
        replays().refuse(ErrorCode.REPLAY_DISABLED);
        activate();

        replays().stopRefusing();
        activations.resume(activation().name());
        executor.runAll();

        assertThat(activation().state()).isEqualTo(ActivationState.RUNNING);
        assertReceivesOneMessage();
    }

    @Test
    void durableSubscriptionCanRequestAReplay() throws Exception {
        spec.setDestination("quakes/>");
        spec.setUseJNDI("false");
        spec.setDestinationType("jakarta.jms.Topic");
        spec.setSubscriptionDurability("Durable");
        spec.setSubscriptionName("late");

        activate();

        ObservedEndpoint subscription = Objects.requireNonNull(vpn.topicEndpoint("late"));
        assertThat(subscription.replays().acceptedRequest("audit")).isNotNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"t?replayFrom=beginning&replayId=x", "t?replayFrom=beginning"})
    void lookedUpDestinationWithReplayOptionsIsRejected(String name) {
        jndi.put("java:/jms/T", new RepriseTopic(name));
        spec.setDestination("java:/jms/T");
        spec.setSubscriptionDurability("Durable");
        spec.setSubscriptionName("late");

        assertThatThrownBy(() -> inbound.activate(bean, spec))
                .isInstanceOf(InvalidPropertyException.class)
                .hasMessageContaining("'" + name + "' has options")
                .hasMessageContaining("the properties replayFrom and replayId");
    }

    @Test
    void destinationNameWithReplayOptionsIsRejected() {
        spec.setDestination("orders?replayFrom=beginning&replayId=shop/audit");

        assertThatThrownBy(() -> inbound.activate(bean, spec))
                .isInstanceOf(InvalidPropertyException.class)
                .hasMessageContaining("has options");
    }

    private void activate() throws Exception {
        inbound.activate(bean, spec);
        executor.runAll();
    }

    /** Waits for the message, because the engine adds replayed messages to the endpoint in the background. */
    private void assertReceivesOneMessage() {
        Awaitility.await().pollInSameThread().pollDelay(Duration.ZERO).untilAsserted(() -> {
            executor.runAll();
            assertThat(received).hasSize(1);
        });
    }

    private ObservedEndpoint queue() {
        return vpn.createQueue("q");
    }

    private ObservedReplays replays() {
        return queue().replays();
    }

    private ActivationView activation() {
        List<ActivationView> all = activations.list();
        assertThat(all).hasSize(1);
        return all.get(0);
    }
}
