package io.reprise.broker.engine.routing;

import static io.reprise.broker.engine.routing.SlowDisk.SENT;
import static io.reprise.broker.engine.routing.SlowDisk.consume;
import static io.reprise.broker.engine.routing.SlowDisk.count;
import static io.reprise.broker.engine.routing.SlowDisk.message;
import static io.reprise.broker.engine.routing.SlowDisk.onOneServer;
import static io.reprise.broker.engine.routing.SlowDisk.onOtherNode;
import static io.reprise.broker.engine.routing.SlowDisk.poll;
import static io.reprise.broker.engine.routing.SlowDisk.send;
import static io.reprise.broker.engine.routing.SlowDisk.storeBacklog;
import static io.reprise.broker.engine.routing.SlowDisk.vpn;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.configuration.PollWait;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliverySession;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.vpn.Broker;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A thread sends non-persistent messages to the queue that it polls [LOG.md L5]. */
class SendBackTest {
    private static final int ENDLESS = 30;

    @ParameterizedTest(name = "timed: {0}")
    @ValueSource(booleans = {false, true})
    void aLoopEnds(boolean timed) {
        onEachNode(
                PollWait.LIMITED,
                (api, store) -> assertThat(sendBack(api, withAnothersMessage(api), timed, ENDLESS))
                        .isBetween(1, ENDLESS - 1));
    }

    @Test
    void aLoopGoesOnIfReceivesAlwaysWait() {
        onEachNode(
                PollWait.ALWAYS,
                (api, store) -> assertThat(sendBack(api, withAnothersMessage(api), false, ENDLESS))
                        .isEqualTo(ENDLESS));
    }

    @Test
    void aLoopThatBeganWithItsOwnMessageEndsToo() {
        onEachNode(PollWait.LIMITED, (api, store) -> {
            store.slowAppends(Duration.ofMillis(1));
            DeliverySession session = consume(api);
            send(api, 1, message());

            assertThat(sendBack(api, session, false, 10_000)).isBetween(1, 9_999);
        });
    }

    @Test
    void aLoopThatSendsBackOnAnotherThreadEndsToo() {
        onEachNode(PollWait.LIMITED, (api, store) -> {
            store.slowAppends(Duration.ofMillis(2));
            DeliverySession session = withAnothersMessage(api);
            int rounds = 0;
            for (Delivery next = session.receiveNow(); next != null && rounds < 5_000; next = session.receiveNow()) {
                vpn(api).submit(WorkUnit.acknowledging(next));
                CompletableFuture.runAsync(() -> send(api, 1, message())).join();
                rounds++;
            }

            assertThat(rounds).isBetween(1, 4_999);
        });
    }

    /** Release 1.4 showed these to a consumer that acknowledges each message. */
    @Test
    void severalSendsAfterAReceiveAreSeen() {
        onEachNode(PollWait.LIMITED, (api, store) -> {
            DeliverySession session = withAnothersMessage(api);
            assertThat(session.receiveNow()).isNotNull();

            send(api, SENT, message());

            assertThat(count(session::receiveNow)).isEqualTo(SENT);
        });
    }

    /** In release 1.4, the second send returned only when the first was on disk. */
    @Test
    void theFirstOfSeveralSendsAfterAReceiveIsSeenByItsSelector() {
        onEachNode(PollWait.LIMITED, (api, store) -> {
            DeliverySession red = consume(api, "colour = 'red'");
            DeliverySession session = withAnothersMessage(api);
            assertThat(session.receiveNow()).isNotNull();
            session.close();

            send(api, 1, message().property("colour", "red"));
            send(api, 1, message());

            assertThat(red.receiveNow()).isNotNull();
        });
    }

    @Test
    void receivesThatWaitForLongAreNoLoopThatNeedsAnEnd() {
        onEachNode(PollWait.LIMITED, (api, store) -> {
            store.slowAppends(Duration.ZERO);
            DeliverySession session = consume(api);
            for (int round = 0; round < 1_100; round++) {
                send(api, 1, message());
                vpn(api).submit(WorkUnit.acknowledging(requireNonNull(session.receive(Duration.ofSeconds(20)))));
            }
            store.slowAppends(SlowDisk.SLOW_DISK);

            send(api, SENT, message());

            assertThat(count(session::receiveNow)).isEqualTo(SENT);
        });
    }

    private static DeliverySession withAnothersMessage(Broker api) {
        CompletableFuture.runAsync(() -> storeBacklog(api, 1)).join();
        return consume(api);
    }

    private static int sendBack(Broker api, DeliverySession session, boolean timed, int limit) {
        int rounds = 0;
        for (Delivery next = poll(session, timed); next != null && rounds < limit; next = poll(session, timed)) {
            vpn(api).submit(WorkUnit.acknowledging(next));
            send(api, 1, message());
            rounds++;
        }
        return rounds;
    }

    private static void onEachNode(PollWait pollWait, BiConsumer<Broker, InMemoryVpnStore> test) {
        onOneServer(pollWait, test);
        onOtherNode(pollWait, test);
    }
}
