package io.reprise.broker.engine.redelivery;

import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static io.reprise.broker.engine.vpn.TestVpn.NOW;
import static io.reprise.broker.engine.vpn.TestVpn.next;
import static io.reprise.broker.engine.vpn.TestVpn.nextText;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.QueueFixture;
import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.EndpointCondition;
import io.reprise.broker.model.management.EndpointHealth;
import io.reprise.broker.model.replay.ConsumedPeriod;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.vpn.Replay;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a delayed message keeps its place, as {@code redeliveryDelayOrderEnabled} says by default. */
class OrderedDelayTest extends QueueFixture {
    @BeforeEach
    void publishTwo() {
        change("q", Map.of("redeliveryDelayEnabled", true, "maxRedelivery", 4));
        publish("first");
        publish("second");
    }

    private long failFirst(ConsumerSession session) {
        Delivery delivery = next(session);
        assertThat(TestVpn.text(delivery)).isEqualTo("first");
        broker.vpn.fail(delivery).await().orThrow();
        return delivery.msgId();
    }

    @Test
    void aFailingMessageBlocksTheQueueUntilItIsDeadLettered() {
        ConsumerSession session = broker.consume("q");
        for (int attempt = 1; attempt <= 3; attempt++) {
            broker.clock.advance(Duration.ofSeconds(5));
            failFirst(session);
            assertThat(receive(session, NOW)).isNull();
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
            ConsumerSession session = restarted.consume("q");
            assertThat(receive(session, NOW)).isNull();
            restarted.clock.advance(Duration.ofSeconds(1));
            assertThat(nextText(session)).isEqualTo("first");
        }
    }

    @Test
    void aReplayOfConsumedMessagesComesFirstButItKeepsItsPlaceInTheBacklog() {
        ReplayLogs.enable(broker);
        publish("consumed");
        try (ConsumerFlow flow = broker.bind("q")) {
            ConsumerSession session = flow.openSession();
            List<Delivery> open = List.of(next(session), next(session), next(session));
            broker.vpn.fail(open.get(0)).await().orThrow();
            broker.acknowledge(open.get(1));
            broker.acknowledge(open.get(2));
        }
        publish("later");
        Replay replays = broker.replay();
        boolean acceptGap = true; // "second" is older than the log
        replays.start(
                MANAGEMENT,
                EndpointKind.QUEUE,
                "q",
                ReplayRequest.consumedIn(new ConsumedPeriod(Optional.empty(), Optional.empty(), acceptGap)));

        ConsumerSession session = broker.consume("q");
        Delivery replayed = next(session);
        assertThat(TestVpn.text(replayed)).isEqualTo("consumed");
        broker.acknowledge(replayed);
        await().atMost(TestVpn.SOON)
                .until(() -> replays.status(MANAGEMENT, EndpointKind.QUEUE, "q").state() == ReplayState.COMPLETE);
        assertThat(receive(session, NOW)).isNull();
        broker.clock.advance(Duration.ofSeconds(1));
        assertThat(List.of(nextText(session), nextText(session))).containsExactly("first", "later");
    }

    @Test
    void deletingItLetsTheNextMessageGo() {
        ConsumerSession session = broker.consume("q");

        messages("q").deleteOne(failFirst(session));

        assertThat(nextText(session)).isEqualTo("second");
    }

    @Test
    void severalSessionsOvertakeIt() {
        ConsumerFlow flow = broker.bind("q");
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

    private void assertOvertaken(ConsumerSession session) {
        failFirst(session);
        assertThat(nextText(session)).isEqualTo("second");
    }
}
