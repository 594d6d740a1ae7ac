package io.reprise.broker.engine.redelivery;

import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.engine.vpn.TestVpn.NOW;
import static io.reprise.broker.engine.vpn.TestVpn.next;
import static io.reprise.broker.engine.vpn.TestVpn.nextText;
import static io.reprise.broker.engine.vpn.TestVpn.queue;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the redelivery delay of failed messages, and the timers that end it. */
class RedeliveryDelayTest {
    private final TestVpn broker = TestVpn.start();

    @BeforeEach
    void createQueue() {
        broker.createQueue(
                "q",
                queue().with(EndpointAttributes.ACCESS_TYPE, AccessType.NON_EXCLUSIVE)
                        .with(EndpointAttributes.REDELIVERY_DELAY_ENABLED, true)
                        .with(EndpointAttributes.REDELIVERY_DELAY_INITIAL_INTERVAL, 1_000L)
                        .with(EndpointAttributes.REDELIVERY_DELAY_MULTIPLIER, 500L),
                "q");
    }

    @AfterEach
    void close() {
        broker.close();
    }

    private void failNext() {
        ConsumerSession session = broker.consume("q");
        session.apply(next(session), DeliveryAction.FAIL);
        broker.awaitCommitter();
        session.close();
    }

    private void prepareAndRollBack(ConsumerSession session) {
        BranchId branch = new BranchId(1, new byte[] {1}, new byte[] {1});
        broker.vpn.prepare(branch, new WorkUnit().acknowledge(next(session))).orThrow();
        broker.vpn.rollbackPrepared(branch).orThrow();
    }

    private void assertRedeliveredAfter(Duration delay, ConsumerSession session) {
        broker.clock.advance(delay.minusMillis(1));
        assertThat(receive(session, NOW)).isNull();
        broker.clock.advance(Duration.ofMillis(1));
        assertThat(next(session).deliveryCount()).isEqualTo(2);
    }

    @Test
    void aRollbackAfterPrepareWaitsForTheDelay() {
        broker.publish("q", "m");
        ConsumerSession session = broker.consume("q");

        prepareAndRollBack(session);

        assertRedeliveredAfter(Duration.ofSeconds(1), session);
    }

    @Test
    void aRollbackAfterPrepareUsesTheConsumersOwnDelay() {
        broker.publish("q", "m");
        RedeliveryOverride override = new RedeliveryOverride(
                Optional.empty(), Optional.empty(), Optional.of(7_000L), Optional.empty(), Optional.empty());
        ConsumerSession session = broker.bind(
                        new BindRequest(EndpointKind.QUEUE, "q", "c", "", Prefetch.INHERIT, override))
                .openSession();

        prepareAndRollBack(session);

        assertRedeliveredAfter(Duration.ofSeconds(7), session);
    }

    @Test
    void aRefusedPurgeLeavesADelayedMessageWaiting() {
        broker.publish("q", "m");
        failNext();
        broker.rows().refuseNextAppend("disk full");
        assertThatThrownBy(() -> broker.administration.purge(EndpointKind.QUEUE, "q"))
                .hasMessageContaining("disk full");

        assertThat(receive(broker.consume("q"), NOW)).isNull();
        assertThat(broker.queueStatistics("q").delayedMsgCount()).isEqualTo(1);
        broker.clock.advance(Duration.ofSeconds(1));
        assertThat(nextText(broker.consume("q"))).isEqualTo("m");
    }

    /** A failure must not leave behind an extra timer for the message with the longest delay. */
    @Test
    void timersDoNotAccumulateBehindALongDelay() {
        broker.publish("q", "long");
        failNext();
        broker.clock.advance(Duration.ofSeconds(1));
        failNext();
        broker.clock.advance(Duration.ofSeconds(5));
        failNext();

        for (int i = 0; i < 20; i++) {
            broker.publish("q", "short " + i);
            failNext();
            broker.clock.advance(Duration.ofSeconds(1));
            assertThat(broker.drain(broker.consume("q"))).containsExactly("short " + i);
        }

        assertThat(broker.queueStatistics("q").delayedMsgCount()).isEqualTo(1);
        assertThat(broker.clock.timers()).isLessThanOrEqualTo(2);
        broker.clock.advance(Duration.ofSeconds(5));
        assertThat(nextText(broker.consume("q"))).isEqualTo("long");
    }

    @Test
    void messagesWithTheSameDueTimeAreAllRedelivered() {
        for (int i = 0; i < 3; i++) {
            broker.publish("q", "m" + i);
        }
        ConsumerSession session = broker.consume("q");
        for (int i = 0; i < 3; i++) {
            session.apply(next(session), DeliveryAction.FAIL);
            broker.awaitCommitter();
        }
        assertThat(receive(session, NOW)).isNull();

        broker.clock.advance(Duration.ofSeconds(1));

        assertThat(broker.drain(session)).containsExactly("m0", "m1", "m2");
    }

    @Test
    void clockSetBackExtendsTheDelayAndLosesNothing() {
        broker.publish("q", "m");
        failNext();
        long due = broker.clock.millis() + 1_000;

        broker.clock.jump(Duration.ofSeconds(-59));
        assertThat(receive(broker.consume("q"), NOW)).isNull();
        broker.clock.set(due);

        assertThat(nextText(broker.consume("q"))).isEqualTo("m");
    }

    @Test
    void backgroundTaskRedeliversAfterTheClockJumpsPastTheDueTime() {
        broker.publish("q", "m");
        failNext();

        broker.clock.jump(Duration.ofSeconds(1));
        broker.backgroundTasks.runAll();

        assertThat(nextText(broker.consume("q"))).isEqualTo("m");
    }
}
