package io.reprise.broker.engine.redelivery;

import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.engine.fixture.Consumers.receiveNow;
import static io.reprise.broker.engine.fixture.Consumers.takeLast;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.OverLink;
import io.reprise.broker.engine.fixture.SettableClock;
import io.reprise.broker.engine.fixture.TestSettings;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The consumer is on a cluster node that does not own the VPN. The clock stands still, so a pause does not end by itself. */
@OverLink
class FailurePauseOverLinkTest {
    @Test
    void onlyAReceiveThatDoesNotWaitEndsThePause() {
        try (InMemoryBroker broker = InMemoryBroker.start(new SettableClock(), TestSettings::withFailurePauses)) {
            broker.administration().createEndpoint(EndpointKind.QUEUE, "q", TestVpn.queue(), TestVpn.filters("t"));
            broker.vpn()
                    .commit(WorkUnit.publishing(TestVpn.message("t", "poison")))
                    .orThrow();
            ConsumerSession session = broker.bind(new BindRequest(EndpointKind.QUEUE, "q", "billing"))
                    .openSession();
            for (int i = 0; i < 10; i++) {
                broker.vpn().fail(TestVpn.next(session)).await().orThrow();
            }

            assertThat(takeLast(session)).isNull();
            assertThat(receive(session, Duration.ofMillis(1))).isNull();

            assertThat(receiveNow(session)).extracting(Delivery::deliveryCount).isEqualTo(11);
        }
    }
}
