package io.reprise.broker.engine.redelivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.OverLink;
import io.reprise.broker.engine.fixture.SettableClock;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.EndpointCondition;
import io.reprise.broker.model.management.EndpointHealth;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.AdministrationSpi;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The clients and the operator are on a cluster node that does not own the VPN. */
@OverLink
class LinkedConditionTest {
    @Test
    void namesTheStuckConsumersNodeAndTheRefusedSender() {
        SettableClock clock = new SettableClock();
        try (InMemoryBroker broker = InMemoryBroker.start(clock, settings -> settings)) {
            AdministrationSpi vpn = broker.administration();
            vpn.createEndpoint(
                    EndpointKind.QUEUE,
                    "q",
                    TestVpn.queue().with(Map.of("maxMsgSpoolBytes", 1_000)),
                    TestVpn.filters("t"));
            Message large = TestVpn.message("t", "x".repeat(600));
            broker.vpn().commit(WorkUnit.publishing(large)).orThrow();
            TestVpn.next(broker.bind(new BindRequest(EndpointKind.QUEUE, "q", "billing"))
                    .openSession());

            await().until(() -> {
                clock.advance(Duration.ofSeconds(10));
                return vpn.endpointHealth(EndpointKind.QUEUE, "q").condition() == EndpointCondition.STUCK;
            });
            broker.vpn().named("shop").commit(WorkUnit.publishing(large));

            EndpointHealth health = vpn.endpointHealth(EndpointKind.QUEUE, "q");
            assertThat(health.condition()).isEqualTo(EndpointCondition.REFUSING_SENDS);
            assertThat(health.reason()).contains("from client 'shop'", "'billing' on node 'linked' has had message 1");
        }
    }
}
