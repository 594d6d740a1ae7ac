package io.reprise.broker.engine.redelivery;

import static io.reprise.broker.engine.fixture.Consumers.receiveNow;
import static io.reprise.broker.engine.vpn.TestVpn.next;
import static io.reprise.broker.engine.vpn.TestVpn.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.store.AppendResult;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * After a crash, a message's last allowed attempt runs while no other delivery is in progress, so that a crash caused by another
 * message cannot use it up.
 */
class LastAttemptTest {
    @AutoClose
    private final TestVpn broker = TestVpn.start();

    @BeforeEach
    void failOnceAndCrash() {
        broker.createQueue("q", TestVpn.queue().with(Map.of("accessType", "non-exclusive", "maxRedelivery", 2L)), "q");
        List.of("before", "last", "after").forEach(text -> broker.publish("q", text));
        ConsumerSession session = broker.consume("q");
        Delivery before = next(session);
        broker.vpn.fail(next(session)).await().orThrow();
        session.apply(before, DeliveryAction.RELEASE);
        broker.awaitCommitter();
        broker.script.interceptNextAppend((entry, realAppend) -> AppendResult.of(AppendResult.Kind.ABANDONED, "crash"));
        broker.publish("unrouted", "x");
        broker.awaitServing();
        broker.awaitCommitter();
    }

    @Test
    void lastAttemptWaitsForOtherSessionsAndThenRunsAlone() {
        ConsumerSession one = broker.consume("q");
        ConsumerSession other = broker.consume("q");
        Delivery before = next(one);
        assertThat(receiveNow(other)).isNull();

        broker.acknowledge(before);
        Delivery last = next(other);
        assertThat(text(last)).isEqualTo("last");
        assertThat(receiveNow(one)).isNull();

        CompletableFuture<Boolean> woken = new CompletableFuture<>();
        one.whenAvailable(() -> woken.complete(true));
        broker.acknowledge(last);
        woken.join();
        assertThat(text(next(one))).isEqualTo("after");
    }

    @Test
    void waitsAtMostTenSeconds() {
        next(broker.consume("q"));
        ConsumerSession other = broker.consume("q");
        assertThat(receiveNow(other)).isNull();

        broker.clock.advance(Duration.ofSeconds(10));

        assertThat(text(next(other))).isEqualTo("last");
    }
}
