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
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliverySession;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.vpn.Broker;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A worker that checks for messages between its steps does not spend its time on other threads' single sends [LOG.md L5]. No send here overlaps a wait,
 * because the sender waits for each message to be received.
 */
class PollingWorkerTest {
    private static final int IDLE_POLLS = 8;

    /** Their commits take more than twice the time that a budget allows in a row. */
    private static final int ROUNDS = 30;

    @ParameterizedTest(name = "{0} polls between two messages")
    @ValueSource(ints = {0, 1, IDLE_POLLS})
    void doesNotWaitForEverySend(int idlePolls) {
        onEachNode(api -> assertThat(waitsUntilOneIsSkipped(api, consume(api)::receiveNow, idlePolls))
                .isBetween(1, 199));
    }

    /** Spring's {@code JmsTemplate} receives in this way. */
    @Test
    void doesNotWaitForEverySendAlthoughEachPollHasItsOwnConsumer() {
        onEachNode(api -> assertThat(waitsUntilOneIsSkipped(api, () -> pollOnce(api, "q", false), 1))
                .isBetween(1, 199));
    }

    /** Release 1.4 showed these to a consumer that acknowledges each message. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void stillSeesSeveralSendsInARow(boolean timed) {
        onEachNode(api -> {
            DeliverySession session = worker(api);

            for (int round = 0; round < ROUNDS; round++) {
                pollInVain(session::receiveNow, IDLE_POLLS);
                sendOnOtherThread(api, SENT);

                assertThat(count(() -> acknowledged(api, poll(session, timed)))).isEqualTo(SENT);
            }
        });
    }

    /** In release 1.4, the second send returned only when the first was on disk. */
    @Test
    void stillSeesASendThatAnyOtherHasFollowed() {
        onEachNode(api -> {
            DeliverySession session = worker(api);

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

    @Test
    void leavesTheBudgetOfAConsumerWithAnotherSelectorAlone() {
        onOneServer(api -> {
            DeliverySession session = consume(api, "colour IS NULL");
            CompletableFuture.runAsync(
                            () -> assertThat(waitsUntilOneIsSkipped(api, session::receiveNow, 1))
                                    .isLessThan(200),
                            task -> new Thread(task).start())
                    .join();
            session.close();
            DeliverySession next = consume(api, "colour = 'red'");

            CompletableFuture.runAsync(() -> send(api, 1, message().property("colour", "red")))
                    .join();

            assertThat(next.receiveNow()).isNotNull();
        });
    }

    @Test
    void stillSeesItsOwnSend() {
        onEachNode(api -> {
            DeliverySession session = worker(api);
            pollInVain(session::receiveNow, 1);

            send(api, 1, message().text("own"));

            assertThat(session.receiveNow()).isNotNull();
        });
    }

    @Test
    void waitsForEverySendIfReceivesAlwaysWait() {
        Consumer<Broker> test = api -> seesEverySend(api, IDLE_POLLS);
        onOneServer(PollWait.ALWAYS, (api, store) -> test.accept(api));
        onOtherNode(PollWait.ALWAYS, (api, store) -> test.accept(api));
    }

    @Test
    void aTestThatChecksForAnEmptyQueueBetweenItsStepsIsNoWorker() {
        onEachNode(api -> seesEverySend(api, IDLE_POLLS - 1));
    }

    private static void seesEverySend(Broker api, int idlePolls) {
        DeliverySession session = consume(api);
        for (int round = 0; round < ROUNDS; round++) {
            pollInVain(session::receiveNow, idlePolls);
            sendOnOtherThread(api, 1);

            assertThat(session.receiveNow()).as("round %d", round).isNotNull();
        }
    }

    /** Returns a session that has just left a single send to a later poll, and has then got it. */
    private static DeliverySession worker(Broker api) {
        DeliverySession session = consume(api);
        assertThat(waitsUntilOneIsSkipped(api, session::receiveNow, IDLE_POLLS)).isLessThan(200);
        return session;
    }

    private static int waitsUntilOneIsSkipped(Broker api, Supplier<@Nullable Delivery> poll, int idlePolls) {
        for (int waits = 0; waits < 200; waits++) {
            // It is idle more than once, because a stall of the machine counts as a pause.
            pollInVain(poll, waits % 50 == 0 ? IDLE_POLLS : idlePolls);
            sendOnOtherThread(api, 1);
            if (poll.get() == null) {
                InMemoryCluster.soon().until(() -> poll.get() != null);
                return waits;
            }
        }
        return 200;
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

    private static void onEachNode(Consumer<Broker> test) {
        onOneServer(test);
        onOtherNode(test);
    }
}
