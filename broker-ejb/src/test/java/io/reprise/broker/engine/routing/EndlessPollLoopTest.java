package io.reprise.broker.engine.routing;

import static io.reprise.broker.engine.routing.SlowDisk.consume;
import static io.reprise.broker.engine.routing.SlowDisk.message;
import static io.reprise.broker.engine.routing.SlowDisk.onOneServer;
import static io.reprise.broker.engine.routing.SlowDisk.onOtherNode;
import static io.reprise.broker.engine.routing.SlowDisk.send;
import static io.reprise.broker.engine.routing.SlowDisk.vpn;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.deliver.ReturnedSends;
import io.reprise.broker.engine.fixture.LogLines;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliverySession;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.vpn.Broker;
import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.logging.Level;
import org.junit.jupiter.api.Test;

/** A loop that sends each message back to the queue that it polls never gets null. The broker cannot tell it from a test's steps, so it reports it. */
class EndlessPollLoopTest {
    private static final Duration DISK = Duration.ofMillis(1);

    @Test
    void isReportedAgainAndAgain() {
        BiConsumer<Broker, InMemoryVpnStore> test = (api, store) -> {
            store.slowAppends(DISK);
            DeliverySession session = consume(api);
            try (LogLines log = new LogLines(ReturnedSends.class)) {
                int rounds = 0;
                while (log.count() < 2 && rounds++ < 10_000) {
                    sendAndReceive(api, session);
                }

                assertThat(rounds).isBetween(2_000, 10_000);
                assertThat(log.levels()).isSubsetOf(Level.INFO, Level.FINE);
            }
        };
        onOneServer(test);
        onOtherNode(test);
    }

    @Test
    void loopsThatEndAreNotReported() {
        onOneServer((api, store) -> {
            store.slowAppends(DISK);
            DeliverySession session = consume(api);
            try (LogLines log = new LogLines(ReturnedSends.class)) {
                for (int round = 0; round < 1_200; round++) {
                    sendAndReceive(api, session);
                    assertThat(session.receiveNow()).isNull();
                }

                assertThat(log.count()).isZero();
            }
        });
    }

    private static void sendAndReceive(Broker api, DeliverySession session) {
        send(api, 1, message());
        Delivery next = requireNonNull(session.receiveNow());
        vpn(api).submit(WorkUnit.acknowledging(next));
    }
}
