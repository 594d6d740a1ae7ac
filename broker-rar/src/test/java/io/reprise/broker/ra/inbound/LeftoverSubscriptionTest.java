package io.reprise.broker.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.EndpointCondition;
import io.reprise.broker.model.management.EndpointHealth;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.EngineAccess;
import io.reprise.broker.ra.fake.ManualAdapterExecutor;
import io.reprise.broker.ra.fake.ObservedBroker;
import io.reprise.broker.ra.fake.TestContainer;
import io.reprise.broker.ra.fake.TestTransactions;
import io.reprise.broker.ra.inbound.activation.EndpointActivation;
import java.time.InstantSource;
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

    @Test
    void isReportedOnTheQueueAndTheActivationUntilItIsRemoved() throws Exception {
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
        deploy("a,b,c,d,e,f,g");
        inbound.stopAll();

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
        inbound.activate(new TestContainer(TestTransactions.manager(), message -> {}), spec);
        engine.open();
        executor.runAll();
    }

    private EndpointHealth queue() {
        return broker.administration(Broker.DEFAULT_VPN).endpointHealth(EndpointKind.QUEUE, "sales");
    }

    private String activationReason() {
        return ((EndpointActivation) inbound.activations().get(0)).view("").reason();
    }
}
