package io.reprise.broker.engine.routing;

import static io.reprise.broker.engine.routing.SlowDisk.SENT;
import static io.reprise.broker.engine.routing.SlowDisk.consume;
import static io.reprise.broker.engine.routing.SlowDisk.count;
import static io.reprise.broker.engine.routing.SlowDisk.message;
import static io.reprise.broker.engine.routing.SlowDisk.onOneServer;
import static io.reprise.broker.engine.routing.SlowDisk.onOtherNode;
import static io.reprise.broker.engine.routing.SlowDisk.poll;
import static io.reprise.broker.engine.routing.SlowDisk.pollOnce;
import static io.reprise.broker.engine.routing.SlowDisk.send;
import static io.reprise.broker.engine.routing.SlowDisk.vpn;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.configuration.PollWait;
import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliverySession;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.vpn.Broker;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A worker that checks for messages between its steps does not spend its time on other threads' single sends [LOG.md L5]. */
class PollingWorkerTest {
    private static final int ROUNDS = 10;

    @ParameterizedTest(name = "{0} polls between two messages")
    @ValueSource(ints = {0, 1, 8})
    void waitsForNoSingleSendButTheFirst(int idlePolls) {
        onEachNode((api, store) -> leavesSingleSends(api, store, consume(api)::receiveNow, idlePolls));
    }

    /** Spring's {@code JmsTemplate} receives in this way. */
    @Test
    void waitsForNoSingleSendAlthoughEachPollHasItsOwnConsumer() {
        onEachNode((api, store) -> leavesSingleSends(api, store, () -> pollOnce(api, "q", false), 1));
    }

    /** Release 1.4 showed these to a consumer that acknowledges each message. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void stillSeesSeveralSendsInARow(boolean timed) {
        onEachNode((api, store) -> {
            DeliverySession session = worker(api);

            for (int round = 0; round < ROUNDS; round++) {
                pollInVain(session::receiveNow, 8);
                sendOnOtherThread(api, SENT);

                assertThat(count(() -> acknowledged(api, poll(session, timed)))).isEqualTo(SENT);
            }
        });
    }

    /** In release 1.4, the second send returned only when the first was on disk. */
    @Test
    void stillSeesASendThatAnyOtherHasFollowed() {
        onEachNode((api, store) -> {
            DeliverySession session = worker(api);
            pollInVain(session::receiveNow, 1);

            sendOnOtherThread(api, 1);
            CompletableFuture.runAsync(
                            () -> vpn(api).named("audit")
                                    .commit(WorkUnit.sending(
                                            message("elsewhere").build()))
                                    .orThrow(),
                            task -> new Thread(task).start())
                    .join();

            assertThat(session.receiveNow()).isNotNull();
        });
    }

    @ParameterizedTest(name = "on its own thread: {0}")
    @ValueSource(booleans = {false, true})
    void waitsForEverySendIfReceivesAlwaysWait(boolean isOwn) {
        BiConsumer<Broker, InMemoryVpnStore> test = (api, store) -> {
            DeliverySession session = consume(api);
            for (int round = 0; round < ROUNDS; round++) {
                CompletableFuture.runAsync(
                                () -> send(api, 1, message()), isOwn ? Runnable::run : ForkJoinPool.commonPool())
                        .join();

                assertThat(session.receiveNow()).as("round %d", round).isNotNull();
            }
        };
        onOneServer(PollWait.ALWAYS, test);
        onOtherNode(PollWait.ALWAYS, test);
    }

    private static DeliverySession worker(Broker api) {
        DeliverySession session = consume(api);
        sendOnOtherThread(api, 1);
        assertThat(session.receiveNow()).isNotNull();
        return session;
    }

    /** A poll gets such a message only if the machine stalls for as long as a commit takes. */
    private static void leavesSingleSends(
            Broker api, InMemoryVpnStore store, Supplier<@Nullable Delivery> poll, int idlePolls) {
        store.slowAppends(Duration.ofMillis(50));
        sendOnOtherThread(api, 1);
        assertThat(poll.get()).isNotNull();
        int left = 0;
        for (int round = 0; round < ROUNDS && left < 2; round++) {
            pollInVain(poll, idlePolls);
            sendOnOtherThread(api, 1);
            if (poll.get() == null) {
                left++;
                InMemoryCluster.soon().until(() -> poll.get() != null);
            }
        }
        assertThat(left).isEqualTo(2);
    }

    private static void pollInVain(Supplier<@Nullable Delivery> poll, int times) {
        assertThat(Stream.generate(poll).limit(times)).noneMatch(delivery -> delivery != null);
    }

    private static void sendOnOtherThread(Broker api, int times) {
        CompletableFuture.runAsync(() -> send(api, times, message())).join();
    }

    private static @Nullable Delivery acknowledged(Broker api, @Nullable Delivery delivery) {
        if (delivery != null) {
            vpn(api).commit(WorkUnit.acknowledging(delivery)).orThrow();
        }
        return delivery;
    }

    private static void onEachNode(BiConsumer<Broker, InMemoryVpnStore> test) {
        onOneServer(test);
        onOtherNode(test);
    }
}
