package io.reprise.broker.engine.slot;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.SettableClock;
import io.reprise.broker.engine.store.InMemorySlots;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliverySession;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.VpnAdministration;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.SlotLease;
import io.reprise.broker.model.vpn.Broker;
import java.time.InstantSource;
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
            VpnAdministration owner = cluster.node(0).administration();
            owner.createEndpoint(EndpointKind.QUEUE, "q", TestVpn.queue(), TestVpn.filters("q"));
            InMemorySlots table = cluster.catalog().store(Broker.DEFAULT_VPN).slotTable();
            cluster.node(0)
                    .vpn()
                    .commit(WorkUnit.publishing(TestVpn.message("q", "in")))
                    .orThrow();
            Delivery delivery = TestVpn.next(cluster.node(1)
                    .vpn()
                    .bind(new BindRequest(EndpointKind.QUEUE, "q", "bean"))
                    .openSession());
            SlotLease lease = cluster.node(1)
                    .broker()
                    .vpn(Broker.DEFAULT_VPN)
                    .leaseSlot(WorkUnit.acknowledging(delivery).publish(TestVpn.message("q", "out")));
            if (committed) {
                table.write(lease);
                table.commit(lease);
            }

            cluster.node(1).cut();

            DeliverySession next = cluster.node(0)
                    .vpn()
                    .bind(new BindRequest(EndpointKind.QUEUE, "q", "next"))
                    .openSession();
            assertThat(TestVpn.text(TestVpn.next(next))).isEqualTo(committed ? "out" : "in");
            assertThat(committed || !table.write(lease))
                    .as("fenced before the redelivery")
                    .isTrue();
        }
    }
}
