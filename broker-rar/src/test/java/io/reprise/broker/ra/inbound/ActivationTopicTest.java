package io.reprise.broker.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.management.ActivationState;
import io.reprise.broker.model.spi.management.ActivationView;
import io.reprise.broker.model.spi.management.Activations;
import io.reprise.broker.model.topic.TopicName;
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
import jakarta.resource.spi.UnavailableException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javax.naming.NameNotFoundException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests beans on a topic without a durable subscription. They use a temporary endpoint or a live (queueless) subscription. */
class ActivationTopicTest {
    @RegisterExtension
    private final ObservedBroker broker = new ObservedBroker();

    private final ManualAdapterExecutor executor = new ManualAdapterExecutor(broker);
    private final ObservedVpn vpn = broker.vpn(Broker.DEFAULT_VPN);
    private final Activations activations = broker.shared(Activations.class, Activations::new);
    private final List<String> received = new ArrayList<>();
    private final TestContainer bean =
            new TestContainer(TestTransactions.manager(), message -> deliver((TextMessage) message));
    private final EngineAccess engine = new EngineAccess(executor, () -> broker::spi);
    private final InboundDelivery inbound = new InboundDelivery(
            new AdapterEnvironment(engine, executor, TestTransactions.server(), InstantSource.system()), name -> {
                throw new NameNotFoundException(name);
            });
    private final RepriseActivationSpec spec = new RepriseActivationSpec();
    private int failures;

    private void deliver(TextMessage message) {
        try {
            received.add(message.getText());
        } catch (JMSException e) {
            throw new AssertionError(e);
        }
        if (failures > 0) {
            failures--;
            throw new IllegalStateException("failed");
        }
    }

    @BeforeEach
    void configure() {
        spec.setDestination("s");
        spec.setDestinationType("jakarta.jms.Topic");
        engine.open();
    }

    private void activate() throws Exception {
        inbound.activate(bean, spec);
        executor.runAll();
    }

    private void publish(String text) {
        vpn.spi()
                .commit(WorkUnit.publishing(
                        Message.to(TopicName.of("s")).text(text).build()));
        executor.runAll();
    }

    private ObservedEndpoint endpoint() {
        assertThat(vpn.temporaries()).hasSize(1);
        return Objects.requireNonNull(vpn.topicEndpoint(vpn.temporaries().get(0)));
    }

    private ActivationView activation() {
        List<ActivationView> all = activations.list();
        assertThat(all).hasSize(1);
        return all.get(0);
    }

    @Test
    void topicBeanHasATemporaryEndpointWhileItIsActive() throws Exception {
        publish("before");
        activate();

        publish("a");
        inbound.deactivate(bean, spec);
        publish("after");

        assertThat(received).containsExactly("a");
        assertThat(vpn.acknowledged()).hasSize(1);
        assertThat(vpn.temporaries()).isEmpty();
    }

    @Test
    void failedMessageIsRedelivered() throws Exception {
        activate();
        failures = 1;

        publish("a");
        executor.elapseDelays();
        executor.runAll();

        assertThat(received).containsExactly("a", "a");
        assertThat(activation().failedMsgs()).isEqualTo(1);
        assertThat(activation().deliveredMsgs()).isEqualTo(1);
    }

    @Test
    void messagesAccumulateWhileTheBeanIsPaused() throws Exception {
        activate();
        activations.pause(activation().name());
        executor.runAll();
        publish("a");
        assertThat(received).isEmpty();

        activations.resume(activation().name());
        executor.runAll();

        assertThat(received).containsExactly("a");
    }

    @Test
    void beanGetsANewEndpointAfterTheBrokerEndsItsFlow() throws Exception {
        activate();
        String first = vpn.temporaries().get(0);

        vpn.reopen();
        executor.runAll();
        executor.elapseDelays();
        executor.runAll();

        assertThat(vpn.temporaries()).hasSize(1).doesNotContain(first);
        assertThat(activation().state()).isEqualTo(ActivationState.RUNNING);
        publish("a");
        assertThat(received).containsExactly("a");
    }

    @Test
    void resumeCreatesANewEndpointIfTheOldOneIsGone() throws Exception {
        activate();
        activations.pause(activation().name());
        executor.runAll();
        vpn.reopen();

        activations.resume(activation().name());
        executor.runAll();
        executor.elapseDelays();
        executor.runAll();

        assertThat(activation().state()).isEqualTo(ActivationState.RUNNING);
        publish("a");
        assertThat(received).containsExactly("a");
    }

    @Test
    void selectorIsSetOnTheEndpointAndTheViewShowsTheTopic() throws Exception {
        spec.setMessageSelector("JMSType = 'x'");

        activate();

        assertThat(endpoint().view().settings().selector()).isEqualTo("JMSType = 'x'");
        assertThat(activation().endpointName()).isEqualTo("s");
    }

    @Test
    void sharedEndpointDeliversOnceAndLastsUntilTheLastBeanStops() throws Exception {
        spec.setSubscriptionName("all");
        spec.setShareSubscriptions("true");
        RepriseActivationSpec other = new RepriseActivationSpec();
        other.setDestination("s");
        other.setDestinationType("Topic");
        other.setSubscriptionName("all");
        other.setShareSubscriptions("true");
        activate();
        inbound.activate(bean, other);
        executor.runAll();

        publish("a");
        assertThat(received).containsExactly("a");
        assertThat(endpoint().view().settings().accessType()).isEqualTo(AccessType.NON_EXCLUSIVE);

        inbound.deactivate(bean, spec);
        assertThat(vpn.temporaries()).hasSize(1).allMatch(EndpointName::isTemporary);
        inbound.deactivate(bean, other);
        assertThat(vpn.temporaries()).isEmpty();
    }

    @Test
    void sharedDurableSubscriptionIsNonExclusive() throws Exception {
        spec.setSubscriptionDurability("Durable");
        spec.setSubscriptionName("all");
        spec.setShareSubscriptions("true");

        activate();

        assertThat(Objects.requireNonNull(vpn.topicEndpoint("all")).view().settings())
                .satisfies(settings -> assertThat(settings.accessType()).isEqualTo(AccessType.NON_EXCLUSIVE))
                .satisfies(settings -> assertThat(settings.maxBindCount()).isEqualTo(1_000));
    }

    @Test
    void aLiveBeanGetsMessagesWithoutEndpointOrAcknowledgement() throws Exception {
        spec.setTopicDelivery("direct");
        activate();

        vpn.live().stream().update("a", 1);
        executor.runAll();

        assertThat(received).containsExactly("a");
        assertThat(vpn.temporaries()).isEmpty();
        assertThat(vpn.calls()).isEmpty();
        assertThat(bean.calls()).containsExactly("before", "onMessage", "after");
        assertThat(activation().deliveredMsgs()).isEqualTo(1);
    }

    @Test
    void liveMessageIsNotRedeliveredAfterABeanFailure() throws Exception {
        spec.setTopicDelivery("direct");
        activate();
        failures = 1;

        vpn.live().stream().update("a", 1);
        vpn.live().stream().update("b", 2);
        executor.runAll();
        executor.elapseDelays();
        executor.runAll();

        assertThat(received).containsExactly("a", "b");
        assertThat(activation().failedMsgs()).isEqualTo(1);
    }

    @Test
    void liveMessageRefusedByTheContainerIsRetriedInOrder() throws Exception {
        spec.setTopicDelivery("direct");
        activate();
        bean.failBeforeDelivery(new UnavailableException("stopping"));
        vpn.live().stream().update("a", 1);
        vpn.live().stream().update("b", 2);
        executor.runAll();
        assertThat(received).isEmpty();

        bean.failBeforeDelivery(null);
        executor.elapseDelays();
        executor.runAll();

        assertThat(received).containsExactly("a", "b");
    }

    @Test
    void reactivatedLiveBeanResumesAfterItsLastMessage() throws Exception {
        spec.setHistory("10");
        activate();
        vpn.live().stream().add(new LiveEvent.Begun(0));
        vpn.live().stream().update("a", 1);
        executor.runAll();

        inbound.deactivate(bean, spec);
        assertThat(vpn.live().stream().isClosed()).isTrue();
        activate();

        assertThat(vpn.live().requests())
                .extracting(request -> (Object) request.start())
                .containsExactly(new LiveStart.History(10), new LiveStart.AfterMessage(1));
    }

    @Test
    void liveBeanResumesAfterItsLastMessageWhenTheVpnReturns() throws Exception {
        spec.setTopicDelivery("direct");
        activate();
        vpn.live().stream().update("a", 1);
        vpn.live().stream().end("VPN steps down");
        vpn.live().refuseSubscriptions();
        executor.runAll();
        assertThat(activation().state()).isEqualTo(ActivationState.WAITING);
        assertThat(activation().reason()).contains("VPN steps down");

        vpn.live().acceptSubscriptions();
        executor.elapseDelays();
        executor.runAll();

        assertThat(activation().state()).isEqualTo(ActivationState.RUNNING);
        assertThat(vpn.live().requests().get(1).start()).isEqualTo(new LiveStart.AfterMessage(1));
    }

    @Test
    void anIdleLiveBeanHoldsNoThread() throws Exception {
        spec.setTopicDelivery("direct");
        spec.setMaxSession("3");
        activate();

        assertThat(executor.waitingTasks()).isZero();
        assertThat(executor.delays()).isEmpty();
    }
}
