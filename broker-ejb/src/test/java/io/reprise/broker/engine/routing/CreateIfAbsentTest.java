package io.reprise.broker.engine.routing;

import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static io.reprise.broker.model.endpoint.EndpointKind.TOPIC_ENDPOINT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.management.VpnEndpoints;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CreateIfAbsentTest {
    @Test
    void oneOfTheNodesCreatesTheQueueAndALaterCallLeavesItAsItIs() {
        try (InMemoryCluster cluster = InMemoryCluster.start(2)) {
            assertThat(IntStream.range(0, 8).parallel().filter(each -> create(cluster.node(each % 2), "first")))
                    .hasSize(1);

            assertThat(create(cluster.node(1), "second")).isFalse();
            assertThat(cluster.node(1)
                            .endpoints()
                            .endpoint(QUEUE, "q")
                            .orElseThrow()
                            .subscriptions())
                    .isEqualTo(TestVpn.filters("first"));
        }
    }

    @Test
    void settingsOfTheOtherKindAreRefused() {
        try (InMemoryCluster cluster = InMemoryCluster.start(1)) {
            VpnEndpoints endpoints = cluster.node(0).endpoints();

            assertThatThrownBy(() -> endpoints.createEndpointIfAbsent(TOPIC_ENDPOINT, "t", TestVpn.queue(), List.of()))
                    .hasMessage("topic endpoint 't' cannot have the settings of a queue");
            assertThat(endpoints.endpoint(TOPIC_ENDPOINT, "t")).isEmpty();
        }
    }

    private static boolean create(InMemoryCluster.Node node, String topic) {
        return node.broker()
                .routing()
                .endpoints(Caller.application(Broker.DEFAULT_VPN))
                .createEndpointIfAbsent(QUEUE, "q", TestVpn.queue(), TestVpn.filters(topic));
    }
}
