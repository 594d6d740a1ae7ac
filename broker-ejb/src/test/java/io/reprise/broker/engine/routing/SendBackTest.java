package io.reprise.broker.engine.routing;

import static io.reprise.broker.engine.routing.SlowDisk.SENT;
import static io.reprise.broker.engine.routing.SlowDisk.acknowledged;
import static io.reprise.broker.engine.routing.SlowDisk.administration;
import static io.reprise.broker.engine.routing.SlowDisk.consume;
import static io.reprise.broker.engine.routing.SlowDisk.count;
import static io.reprise.broker.engine.routing.SlowDisk.holdCommits;
import static io.reprise.broker.engine.routing.SlowDisk.message;
import static io.reprise.broker.engine.routing.SlowDisk.onOneServer;
import static io.reprise.broker.engine.routing.SlowDisk.onOtherNode;
import static io.reprise.broker.engine.routing.SlowDisk.poll;
import static io.reprise.broker.engine.routing.SlowDisk.pollOnce;
import static io.reprise.broker.engine.routing.SlowDisk.queue;
import static io.reprise.broker.engine.routing.SlowDisk.send;
import static io.reprise.broker.engine.routing.SlowDisk.storeBacklog;
import static io.reprise.broker.engine.routing.SlowDisk.vpn;
import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.configuration.PollWait;
import io.reprise.broker.engine.deliver.SendBacks;
import io.reprise.broker.engine.fixture.LogLines;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliverySession;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.vpn.Broker;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.function.BiConsumer;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A program sends non-persistent messages to the queue that it polls [LOG.md L5]. */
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
    void aLoopThatBeganWithItsOwnMessageEnds() {
        onEachNode(PollWait.LIMITED, (api, store) -> {
            DeliverySession session = consume(api);
            send(api, 1, message());

            assertThat(sendBack(api, session, false, ENDLESS)).isBetween(1, ENDLESS - 1);
        });
    }

    @ParameterizedTest(name = "{0} messages, timed: {1}")
    @CsvSource({"1, false", "1, true", "3, false"})
    void aLoopThatSendsBackOnAnotherThreadEnds(int messages, boolean timed) {
        onEachNode(PollWait.LIMITED, (api, store) -> {
            storeBacklog(api, messages);
            IntConsumer handOver = round ->
                    CompletableFuture.runAsync(() -> send(api, 1, message())).join();

            assertThat(loop(api, consume(api), timed, ENDLESS, handOver)).isBetween(messages, ENDLESS - 1);
        });
    }

    @Test
    void aLoopThatAlsoSendsElsewhereEnds() {
        onEachNode(PollWait.LIMITED, (api, store) -> {
            DeliverySession session = consume(api);
            send(api, 1, message());
            IntConsumer withAuditEvent = round -> {
                send(api, 1, message());
                send(api, 1, message("audit"));
            };

            assertThat(loop(api, session, false, ENDLESS, withAuditEvent)).isBetween(1, ENDLESS - 1);
        });
    }

    @Test
    void aLoopThatSendsBackAndThenElsewhereOnAnotherThreadEnds() {
        onEachNode(PollWait.LIMITED, (api, store) -> {
            IntConsumer handOver = round -> CompletableFuture.runAsync(() -> {
                        send(api, 1, message());
                        send(api, 1, message("audit"));
                    })
                    .join();

            assertThat(loop(api, withAnothersMessage(api), false, ENDLESS, handOver))
                    .isBetween(1, ENDLESS - 1);
        });
    }

    @Test
    void aLoopThatAlsoTakesAndReturnsAPermitEnds() {
        onEachNode(PollWait.LIMITED, (api, store) -> {
            administration(api).createEndpoint(QUEUE, "permits", queue(), TestVpn.filters("permit"));
            DeliverySession permits =
                    vpn(api).bind(new BindRequest(QUEUE, "permits", "test")).openSession();
            send(api, 1, message("permit"));
            IntConsumer withPermit = round -> {
                acknowledged(api, TestVpn.next(permits));
                send(api, 1, message());
                send(api, 1, message("permit"));
            };

            assertThat(loop(api, withAnothersMessage(api), false, ENDLESS, withPermit))
                    .isBetween(1, ENDLESS - 1);
        });
    }

    @Test
    void aThreadThatPollsAfterEachSendWaitsForNone() {
        onEachNode(PollWait.LIMITED, (api, store) -> {
            DeliverySession session = withAnothersMessage(api);
            assertThat(session.receiveNow()).isNotNull();
            Runnable release = holdCommits(store);

            for (int step = 0; step < 3; step++) {
                send(api, 1, message());

                assertThat(session.receiveNow()).as("step %d", step).isNull();
            }
            release.run();
        });
    }

    /** Release 1.4 showed it in nine rounds of ten. */
    @Test
    void aSendThatSeveralOthersFollowIsSeenInEveryRound() {
        onEachNode(PollWait.LIMITED, (api, store) -> {
            DeliverySession session = consume(api);

            for (int round = 0; round < 3; round++) {
                send(api, 1, message());
                send(api, 2, message("elsewhere"));

                assertThat(session.receiveNow()).as("round %d", round).isNotNull();
            }
        });
    }

    @Test
    void theLastOfSeveralSendsIsSeenByItsSelectorInEveryRound() {
        onEachNode(PollWait.LIMITED, (api, store) -> {
            DeliverySession red = consume(api, "colour = 'red'");

            for (int round = 0; round < 3; round++) {
                send(api, 1, message());
                send(api, 1, message().property("colour", "red"));

                assertThat(red.receiveNow()).as("round %d", round).isNotNull();
            }
        });
    }

    @Test
    void aLoopThatSendsToAnotherTopicEachTimeEnds() {
        onEachNode(PollWait.LIMITED, (api, store) -> {
            administration(api).createEndpoint(QUEUE, "retries", queue(), TestVpn.filters("attempt/>"));
            DeliverySession session =
                    vpn(api).bind(new BindRequest(QUEUE, "retries", "test")).openSession();
            send(api, 1, message("attempt/first"));

            assertThat(loop(api, session, false, ENDLESS, round -> send(api, 1, message("attempt/" + round))))
                    .isBetween(1, ENDLESS - 1);
        });
    }

    /** It makes the same calls as a program that sends several messages and drains the queue, again and again. */
    @ParameterizedTest(name = "on another thread: {0}")
    @ValueSource(booleans = {false, true})
    void aLoopThatSendsBackWholeBatchesSeesThemButEnds(boolean handsOver) {
        Executor sender = handsOver ? ForkJoinPool.commonPool() : Runnable::run;
        onEachNode(PollWait.LIMITED, (api, store) -> {
            try (LogLines log = new LogLines(SendBacks.class)) {
                assertThat(sendBackBatches(api, store, sender)).isEqualTo(1_000);
                log.assertNoFlood(1);
            }
        });
    }

    private static int sendBackBatches(Broker api, InMemoryVpnStore store, Executor sender) {
        store.slowAppends(Duration.ZERO);
        DeliverySession session = consume(api);
        Runnable sendBatch = () -> CompletableFuture.runAsync(() -> send(api, SENT, message()), sender)
                .join();
        Runnable release = () -> {};
        int batches = 0;

        sendBatch.run();
        while (batches < 1_100 && count(() -> acknowledged(api, session.receiveNow())) > 0) {
            if (++batches == 1_000) {
                release = holdCommits(store);
            }
            sendBatch.run();
        }
        release.run();
        return batches;
    }

    /** The thread makes its next send before this one is answered. */
    @Test
    void aLoopThatSendsBackAsynchronouslyEnds() {
        onEachNode(PollWait.LIMITED, (api, store) -> {
            DeliverySession session = withAnothersMessage(api);
            for (int round = 0; round < ENDLESS; round++) {
                TestVpn.next(session);
                Runnable release = holdCommits(store);

                PendingOutcome sentBack =
                        vpn(api).submit(WorkUnit.sending(message().build()));
                send(api, 1, message("audit"));
                sentBack.await();

                assertThat(session.receiveNow()).as("round %d", round).isNull();
                release.run();
            }
        });
    }

    /** In release 1.4, the second send returned only when the first was on disk. */
    @Test
    void aSendToEachOfTwoQueuesIsSeenInEveryRound() {
        onEachNode(PollWait.LIMITED, (api, store) -> {
            administration(api).createEndpoint(QUEUE, "second", queue(), TestVpn.filters("u"));
            DeliverySession first = consume(api);
            DeliverySession second =
                    vpn(api).bind(new BindRequest(QUEUE, "second", "test")).openSession();

            for (int round = 0; round < 3; round++) {
                send(api, 1, message());
                send(api, 1, message("u"));

                vpn(api).commit(WorkUnit.acknowledging(requireNonNull(first.receiveNow())))
                        .orThrow();
                assertThat(second.receiveNow()).isNotNull();
            }
        });
    }

    @Test
    void aSingleSendToAQueueFromWhichNothingWasReceivedIsSeen() {
        onEachNode(PollWait.LIMITED, (api, store) -> {
            assertThat(withAnothersMessage(api).receiveNow()).isNotNull();
            administration(api).createEndpoint(QUEUE, "second", queue(), TestVpn.filters("u"));

            send(api, 1, message("u"));

            assertThat(pollOnce(api, "second", false)).isNotNull();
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

    private static DeliverySession withAnothersMessage(Broker api) {
        CompletableFuture.runAsync(() -> storeBacklog(api, 1)).join();
        return consume(api);
    }

    private static int sendBack(Broker api, DeliverySession session, boolean timed, int limit) {
        return loop(api, session, timed, limit, round -> send(api, 1, message()));
    }

    private static int loop(Broker api, DeliverySession session, boolean timed, int limit, IntConsumer step) {
        int rounds = 0;
        for (Delivery next = poll(session, timed); next != null && rounds < limit; next = poll(session, timed)) {
            acknowledged(api, next);
            step.accept(rounds++);
        }
        return rounds;
    }

    private static void onEachNode(PollWait pollWait, BiConsumer<Broker, InMemoryVpnStore> test) {
        onOneServer(pollWait, test);
        onOtherNode(pollWait, test);
    }
}
