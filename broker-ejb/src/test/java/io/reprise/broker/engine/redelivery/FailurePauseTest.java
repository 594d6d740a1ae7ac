package io.reprise.broker.engine.redelivery;

import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.engine.fixture.Consumers.receiveNow;
import static io.reprise.broker.engine.fixture.Consumers.takeLast;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.TestSettings;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.MessageAction;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FailurePauseTest {
    private final TestVpn broker = TestVpn.start(TestSettings::withFailurePauses);

    @BeforeEach
    void fillQueue() {
        broker.createQueue("q", "t");
        for (String text : List.of("poison", "a", "b")) {
            broker.publish("t", text).orThrow();
        }
    }

    @AfterEach
    void close() {
        broker.close();
    }

    private void fail(ConsumerSession session, int times) {
        for (int i = 0; i < times; i++) {
            broker.vpn.fail(TestVpn.next(session)).await().orThrow();
        }
        broker.awaitCommitter();
    }

    /** Uses receives that wait, and the clock stands still, so a pause fails the test. */
    private void consume(ConsumerSession session, String... expected) {
        for (String text : expected) {
            Delivery delivery = TestVpn.next(session);
            assertThat(TestVpn.text(delivery)).isEqualTo(text);
            broker.acknowledge(delivery);
        }
        assertThat(receiveNow(session)).isNull();
    }

    @Test
    void pausesDoubleUpToThreeSecondsAndKeepOrderAndCounts() {
        ConsumerSession session = broker.consume("q");
        fail(session, 9);

        for (int millis : new int[] {10, 20, 40, 80, 160, 320, 640, 1_280, 2_560, 3_000, 3_000}) {
            fail(session, 1);
            broker.clock.advance(Duration.ofMillis(millis - 1));
            assertThat(takeLast(session)).isNull();
            broker.clock.advance(Duration.ofMillis(1));
        }

        Delivery last = TestVpn.next(session);
        assertThat(last.deliveryCount()).isEqualTo(21);
        broker.acknowledge(last);
        consume(session, "a", "b");
    }

    @Test
    void bindingAgainDoesNotEndAPauseButRemovingTheMessageDoes() {
        try (ConsumerFlow flow = broker.bind("q")) {
            fail(flow.openSession(), 10);
        }
        ConsumerSession session = broker.consume("q");
        assertThat(takeLast(session)).isNull();
        AtomicBoolean woken = new AtomicBoolean();
        session.whenAvailable(() -> woken.set(true));

        broker.administration.messages(EndpointKind.QUEUE, "q").act(1, new MessageAction.DeadLetter(), Duration.ZERO);

        await().untilTrue(woken);
        consume(session, "a", "b");
    }

    @Test
    void aConsumerThatAcknowledgesOtherMessagesIsNotHeldUp() {
        ConsumerSession session = broker.consume("q");
        Delivery poison = TestVpn.next(session);
        Delivery other = TestVpn.next(session);
        session.apply(poison, DeliveryAction.FAIL);
        fail(session, 9);
        assertThat(takeLast(session)).isNull();

        broker.acknowledge(other);
        fail(session, 1);

        consume(session, "poison", "b");
    }

    @Test
    void aReceiveThatDoesNotWaitEndsThePause() {
        ConsumerSession session = broker.consume("q");
        fail(session, 10);
        assertThat(receive(session, Duration.ofMillis(1))).isNull();

        assertThat(receiveNow(session)).extracting(TestVpn::text).isEqualTo("poison");
    }

    @Test
    void aRedeliveryDelayReplacesThePause() {
        ConsumerSession session = broker.consume("q");
        fail(session, 9);
        broker.administration.changeEndpoint(
                EndpointKind.QUEUE,
                "q",
                TestVpn.queue().with(Map.of("redeliveryDelayEnabled", true, "redeliveryDelayOrderEnabled", false)),
                -1);

        fail(session, 1);

        consume(session, "a", "b");
    }
}
