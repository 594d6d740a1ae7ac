package io.reprise.broker.engine.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.history.MessageEvent;
import io.reprise.broker.model.history.MessageHistoryQuery;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.search.MessageSearch;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.topic.TopicName;
import org.junit.jupiter.api.Test;

class ClusterHistoryTest {

    @Test
    void anyNodeFindsAMessageAndItsHistoryAfterAHandover() {
        try (InMemoryCluster cluster = InMemoryCluster.start(2)) {
            InMemoryCluster.Node first = cluster.owner("default");
            InMemoryCluster.Node second = cluster.node(first == cluster.node(0) ? 1 : 0);
            second.administration().changeVpn(VpnSettings.DEFAULTS.with(VpnAttributes.MAX_MSG_HISTORY_USAGE, 1L), -1);
            second.administration().createEndpoint(EndpointKind.QUEUE, "q", TestVpn.queue(), TestVpn.filters("t"));
            second.vpn()
                    .named("shop")
                    .commit(WorkUnit.publishing(HistoryFixture.order("a").build()))
                    .orThrow();
            try (ConsumerFlow flow = second.bind(new BindRequest(EndpointKind.QUEUE, "q", "billing"))) {
                Delivery delivery = TestVpn.next(flow.openSession());
                delivery.recordFailure(new DeliveryFailure("Offline", ""));
                second.vpn().fail(delivery).await().orThrow();
            }

            cluster.handOver("default", second);

            AdministrationSpi remote = first.administration();
            assertThat(remote.testRoute(TopicName.of("t"))).hasSize(1);
            assertThat(remote.messages(EndpointKind.QUEUE, "q")
                            .search(new MessageSearch("JMSCorrelationID = 'a'", 0, 10, TestVpn.SOON))
                            .messages())
                    .hasSize(1);
            remote.purge(EndpointKind.QUEUE, "q");
            assertThat(remote.messageHistory(MessageHistoryQuery.correlationId("a"))
                            .histories()
                            .get(0)
                            .events())
                    .extracting(MessageEvent::description)
                    .containsExactly(
                            "Published by client 'shop' of user 'default'",
                            "Queued on queue 'q' as message 1",
                            "Failed on queue 'q' in attempt 1 by client 'billing': Offline",
                            "Deleted from queue 'q'");
        }
    }
}
