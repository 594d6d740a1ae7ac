package io.reprise.broker.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.EndpointCondition;
import io.reprise.broker.model.management.EndpointHealth;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.EngineAccess;
import io.reprise.broker.ra.fake.ManualAdapterExecutor;
import io.reprise.broker.ra.fake.ObservedBroker;
import io.reprise.broker.ra.fake.TestContainer;
import io.reprise.broker.ra.fake.TestTransactions;
import io.reprise.broker.ra.inbound.activation.EndpointActivation;
import jakarta.jms.JMSException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import javax.naming.NameNotFoundException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class LeftoverSubscriptionTest {
    @RegisterExtension
    private final ObservedBroker broker = new ObservedBroker();

    private final ManualAdapterExecutor executor = new ManualAdapterExecutor(broker);
    private final EngineAccess engine = new EngineAccess(executor, () -> broker::spi);
    private final InboundDelivery inbound = new InboundDelivery(
            new AdapterEnvironment(engine, executor, TestTransactions.server(), InstantSource.system()), name -> {
                throw new NameNotFoundException(name);
            });
    private final List<String> received = new ArrayList<>();

    @Test
    void aRedeployedBeanGetsOnlyWhatItSubscribesTo() throws Exception {
        deploy("sales/>");
        inbound.stopAll();
        publish("sales/us/1");
        broker.vpn(Broker.DEFAULT_VPN).reopen();

        deploy("sales/eu/>");
        publish("sales/us/2", "sales/eu/1");

        assertThat(received).containsExactly("sales/us/1", "sales/eu/1");
        assertThat(queue().condition()).isEqualTo(EndpointCondition.OK);
    }

    @Test
    void aBeanWithoutThePropertyLosesItsEarlierSubscriptions() throws Exception {
        deploy("sales/>");
        inbound.stopAll();

        deploy("");
        publish("sales/us/1");

        assertThat(received).isEmpty();
    }

    @Test
    void oneOfTwoBeansOfAClassMissesNothingWhileOnlyTheOtherHasStarted() throws Exception {
        deploy("sales/us/>");
        deploy("sales/eu/>");
        inbound.stopAll();

        deploy("sales/eu/>");
        publish("sales/us/1");

        assertThat(received).containsExactly("sales/us/1");
    }

    @Test
    void anAdministratorsIsReportedOnTheQueueAndTheActivationUntilItIsRemoved() throws Exception {
        createQueue("sales/>");
        deploy("sales/>");
        inbound.stopAll();

        deploy("sales/eu/>");

        assertThat(queue().condition()).isEqualTo(EndpointCondition.LEFTOVER_SUBSCRIPTION);
        assertThat(activationReason())
                .isEqualTo(queue().reason())
                .endsWith("run: reprise queue unsubscribe sales 'sales/>'");

        broker.administration(Broker.DEFAULT_VPN)
                .removeSubscription(EndpointKind.QUEUE, "sales", TopicFilter.of("sales/>"));

        assertThat(queue().condition()).isEqualTo(EndpointCondition.OK);
        assertThat(activationReason()).isEmpty();
    }

    @Test
    void aFilterThatAnotherBeanNamesIsNotLeftOver() throws Exception {
        deploy("sales/us/>");
        deploy("sales/eu/>");

        assertThat(queue().condition()).isEqualTo(EndpointCondition.OK);
        assertThat(activationReason()).isEmpty();
    }

    @Test
    void listsOnlyTheFirstOfMany() throws Exception {
        createQueue("a", "b", "c", "d", "e", "f", "g");

        deploy("a");

        assertThat(activationReason())
                .contains("6 subscriptions", "the first 5")
                .endsWith("unsubscribe sales f");
    }

    private void deploy(String subscriptions) throws Exception {
        RepriseActivationSpec spec = new RepriseActivationSpec();
        spec.setDestination("sales");
        spec.setAutoCreate("true");
        spec.setMaxSession("1");
        spec.setSubscriptions(subscriptions);
        inbound.activate(new TestContainer(TestTransactions.manager(), this::onMessage), spec);
        engine.open();
        executor.runAll();
    }

    private void onMessage(jakarta.jms.Message message) {
        try {
            received.add(message.getBody(String.class));
        } catch (JMSException e) {
            throw new IllegalStateException(e);
        }
    }

    private void createQueue(String... filters) {
        broker.vpn(Broker.DEFAULT_VPN).createQueue("sales");
        for (String filter : filters) {
            broker.administration(Broker.DEFAULT_VPN)
                    .addSubscription(EndpointKind.QUEUE, "sales", TopicFilter.of(filter));
        }
    }

    private void publish(String... topics) {
        for (String topic : topics) {
            broker.vpn(Broker.DEFAULT_VPN)
                    .spi()
                    .commit(WorkUnit.publishing(
                            Message.to(TopicName.of(topic)).text(topic).build()))
                    .orThrow();
        }
        executor.runAll();
    }

    private EndpointHealth queue() {
        return broker.administration(Broker.DEFAULT_VPN).endpointHealth(EndpointKind.QUEUE, "sales");
    }

    private String activationReason() {
        return ((EndpointActivation) inbound.activations().get(0)).view("").reason();
    }
}
