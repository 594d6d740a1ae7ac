package io.reprise.broker.engine.vpn;

import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static io.reprise.broker.model.spi.BeanFilters.Occasion.DEPLOYED;
import static io.reprise.broker.model.spi.BeanFilters.Occasion.RESUMED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.spi.BeanFilters;
import io.reprise.broker.model.spi.RedeliverySpi;
import io.reprise.broker.model.spi.RoutingSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Caller;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BeanSubscriptionsTest {
    private final TestVpn broker = TestVpn.start();
    private Caller caller = Caller.application("default");

    @BeforeEach
    void createQueue() {
        broker.createQueue("q", TestVpn.queue().with(Map.of("permission", "modify-topic")));
    }

    @AfterEach
    void close() {
        broker.close();
    }

    @Test
    void aBeanThatIsDownKeepsItsSubscriptions() {
        subscribe("Sales", DEPLOYED, "sales", "both");
        subscribe("Refunds", DEPLOYED, "refunds", "both");

        subscribe("Sales", DEPLOYED, "sales");
        assertThat(filters()).containsExactly("both", "refunds", "sales");

        subscribe("Refunds", DEPLOYED);
        assertThat(filters()).containsExactly("sales");
    }

    @Test
    void anAdministratorTakesOverASubscriptionByAddingIt() {
        subscribe("Sales", DEPLOYED, "a", "b");

        broker.administration.addSubscription(QUEUE, "q", TopicFilter.of("a"));
        subscribe("Sales", DEPLOYED, "c");

        assertThat(filters()).containsExactly("a", "c");
    }

    @Test
    void aRollingDeploymentEndsTheOldSubscriptionWithTheOldVersion() {
        subscribe("Sales", DEPLOYED, "old");
        ConsumerFlow old = bind("old");
        subscribe("Sales", DEPLOYED, "new");
        bind("new");
        subscribe("Sales", RESUMED, "old");
        broker.backgroundTasks.runAll();
        assertThat(filters()).containsExactly("new", "old");

        old.close();
        broker.backgroundTasks.runAll();

        assertThat(filters()).containsExactly("new");
    }

    @Test
    void aBindThatChangesNothingWritesNothing() {
        subscribe("Sales", DEPLOYED, "a", "b");
        long before = broker.lastCommitNo();

        subscribe("Sales", DEPLOYED, "b", "a");

        assertThat(broker.lastCommitNo()).isEqualTo(before);
    }

    @Test
    void aConsumerMayNameButNeitherAddNorRemoveSubscriptions() {
        subscribe("Sales", DEPLOYED, "a");
        broker.administration.changeEndpoint(QUEUE, "q", TestVpn.queue().with(Map.of("permission", "consume")), -1);
        caller = Caller.client("default", ClientIdentity.inServer("bob"));

        subscribe("Sales", DEPLOYED, "a");

        assertThatThrownBy(() -> subscribe("Sales", DEPLOYED))
                .isInstanceOf(BrokerException.class)
                .hasMessageContaining("modify-topic");
        assertThatThrownBy(() -> subscribe("Other", DEPLOYED, "b"))
                .isInstanceOf(BrokerException.class)
                .hasMessageContaining("modify-topic");
        assertThat(filters()).containsExactly("a");
    }

    private void subscribe(String bean, BeanFilters.Occasion occasion, String... filters) {
        broker.features
                .instance(RoutingSpi.class)
                .subscribeBean(caller, "q", new BeanFilters(bean, TestVpn.filters(filters), occasion));
    }

    private ConsumerFlow bind(String filter) {
        return broker.features
                .instance(RedeliverySpi.class)
                .bindFlow(
                        caller,
                        new BindRequest(
                                QUEUE,
                                "q",
                                filter,
                                "",
                                Prefetch.INHERIT,
                                RedeliveryOverride.NONE,
                                TestVpn.filters(filter)));
    }

    private List<String> filters() {
        return broker.administration.endpoint(QUEUE, "q").orElseThrow().subscriptions().stream()
                .map(TopicFilter::text)
                .toList();
    }
}
