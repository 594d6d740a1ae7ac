package io.reprise.broker.engine.redelivery;

import static io.reprise.broker.engine.vpn.TestVpn.NOW;
import static io.reprise.broker.engine.vpn.TestVpn.next;
import static io.reprise.broker.engine.vpn.TestVpn.nextText;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.QueueFixture;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliverySession;
import io.reprise.broker.model.delivery.Flow;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.EndpointCondition;
import io.reprise.broker.model.management.EndpointHealth;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a delayed message keeps its place with {@code redeliveryDelayOrderEnabled}. */
class OrderedDelayTest extends QueueFixture {
    @BeforeEach
    void publishTwo() {
        change("q", Map.of("redeliveryDelayEnabled", true, "redeliveryDelayOrderEnabled", true, "maxRedelivery", 4));
        publish("first");
        publish("second");
    }

    private long failFirst(DeliverySession session) {
        Delivery delivery = next(session);
        assertThat(TestVpn.text(delivery)).isEqualTo("first");
        broker.vpn.fail(delivery).await().orThrow();
        return delivery.msgId();
    }

    @Test
    void aFailingMessageBlocksTheQueueUntilItIsDeadLettered() {
        DeliverySession session = broker.consume("q");
        for (int attempt = 1; attempt <= 3; attempt++) {
            broker.clock.advance(Duration.ofSeconds(5));
            failFirst(session);
            assertThat(session.receive(NOW)).isNull();
        }

        EndpointHealth health = broker.routing().endpoints(ADMIN).endpointHealth(EndpointKind.QUEUE, "q");
        assertThat(health.condition()).isEqualTo(EndpointCondition.BLOCKED);
        assertThat(health.reason()).contains("has failed 3 times; 1 waiting behind it.");

        broker.clock.advance(Duration.ofSeconds(5));
        failFirst(session);
        assertThat(broker.drain(session)).containsExactly("second");
    }

    @Test
    void itKeepsItsPlaceAfterARestart() {
        failFirst(broker.consume("q"));

        try (TestVpn restarted = broker.restarted()) {
            DeliverySession session = restarted.consume("q");
            assertThat(session.receive(NOW)).isNull();
            restarted.clock.advance(Duration.ofSeconds(1));
            assertThat(nextText(session)).isEqualTo("first");
        }
    }

    @Test
    void deletingItLetsTheNextMessageGo() {
        DeliverySession session = broker.consume("q");

        messages("q").deleteOne(failFirst(session));

        assertThat(nextText(session)).isEqualTo("second");
    }

    @Test
    void severalSessionsOvertakeIt() {
        Flow flow = broker.bind("q");
        flow.openSession();

        assertOvertaken(flow.openSession());
    }

    @Test
    void itIsOvertakenOnANonExclusiveQueue() {
        change("q", Map.of("accessType", "non-exclusive"));

        assertOvertaken(broker.consume("q"));
    }

    @Test
    void itIsOvertakenWithoutTheSetting() {
        change("q", Map.of("redeliveryDelayOrderEnabled", false));

        assertOvertaken(broker.consume("q"));
    }

    private void assertOvertaken(DeliverySession session) {
        failFirst(session);
        assertThat(nextText(session)).isEqualTo("second");
    }
}
