package io.reprise.broker.engine.slot;

import static io.reprise.broker.engine.cluster.ClusterSteps.inBackground;
import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.SettableClock;
import io.reprise.broker.engine.store.InMemorySlots;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.ClusterSpi;
import io.reprise.broker.model.spi.SlotLease;
import io.reprise.broker.model.vpn.Broker;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SlotClusterTest {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theEndOfALinkResolvesItsLeases(boolean committed) {
        InMemoryCluster.Environment stoppedClock = new InMemoryCluster.Environment() {
            private final SettableClock clock = new SettableClock();

            @Override
            public InstantSource clock() {
                return clock;
            }
        };
        try (InMemoryCluster cluster = InMemoryCluster.start(2, settings -> settings, stoppedClock)) {
            SlotLease lease = leaseOnOtherNode(cluster);
            InMemorySlots table = cluster.catalog().store(Broker.DEFAULT_VPN).slotTable();
            if (committed) {
                table.write(lease);
                table.commit(lease);
            }

            cluster.node(1).cut();

            assertThat(TestVpn.text(next(cluster.node(0)))).isEqualTo(committed ? "out" : "in");
            assertThat(committed || !table.write(lease))
                    .as("fenced before the redelivery")
                    .isTrue();
        }
    }

    /** Without an early end, the drain would outlast the test's wait. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aHandoverDoesNotWaitForALockedSlot(boolean commits) {
        try (InMemoryCluster cluster =
                InMemoryCluster.start(2, settings -> settings.withPublishTimeout(Duration.ofMinutes(10)))) {
            SlotLease lease = leaseOnOtherNode(cluster);
            InMemorySlots table = cluster.catalog().store(Broker.DEFAULT_VPN).slotTable();
            table.write(lease);

            ClusterSpi.Handovers handovers =
                    cluster.node(1).broker().cluster().handovers().orElseThrow();
            CompletableFuture<ClusterSpi.Move> move =
                    inBackground(() -> handovers.handOver(Broker.DEFAULT_VPN, "node1"));
            soon().until(move::isDone);

            assertThat(move.join().toNode()).isEqualTo("node1");
            if (commits) {
                table.commit(lease);
            } else {
                table.rollBack(lease);
            }
            assertThat(TestVpn.text(next(cluster.node(1)))).isEqualTo(commits ? "out" : "in");
        }
    }

    /** Leases a slot that acknowledges "in" and sends "out". */
    private static SlotLease leaseOnOtherNode(InMemoryCluster cluster) {
        cluster.node(0).administration().createEndpoint(EndpointKind.QUEUE, "q", TestVpn.queue(), TestVpn.filters("q"));
        cluster.node(0)
                .vpn()
                .commit(WorkUnit.publishing(TestVpn.message("q", "in")))
                .orThrow();
        return cluster.node(1)
                .broker()
                .vpn(Broker.DEFAULT_VPN)
                .leaseSlot(WorkUnit.acknowledging(next(cluster.node(1))).publish(TestVpn.message("q", "out")));
    }

    private static Delivery next(InMemoryCluster.Node node) {
        return TestVpn.next(
                node.bind(new BindRequest(EndpointKind.QUEUE, "q", "bean")).openSession());
    }
}
