package io.reprise.broker.engine.routing;

import static io.reprise.broker.engine.routing.SlowDisk.SENT;
import static io.reprise.broker.engine.routing.SlowDisk.SLOW_DISK;
import static io.reprise.broker.engine.routing.SlowDisk.administration;
import static io.reprise.broker.engine.routing.SlowDisk.consume;
import static io.reprise.broker.engine.routing.SlowDisk.count;
import static io.reprise.broker.engine.routing.SlowDisk.message;
import static io.reprise.broker.engine.routing.SlowDisk.onOneServer;
import static io.reprise.broker.engine.routing.SlowDisk.onOtherNode;
import static io.reprise.broker.engine.routing.SlowDisk.poll;
import static io.reprise.broker.engine.routing.SlowDisk.pollOnce;
import static io.reprise.broker.engine.routing.SlowDisk.queue;
import static io.reprise.broker.engine.routing.SlowDisk.selecting;
import static io.reprise.broker.engine.routing.SlowDisk.send;
import static io.reprise.broker.engine.routing.SlowDisk.storeBacklog;
import static io.reprise.broker.engine.routing.SlowDisk.vpn;
import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.configuration.PollWait;
import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.Latches;
import io.reprise.broker.engine.fixture.SteadySender;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliverySession;
import io.reprise.broker.model.delivery.Flow;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A sender of non-persistent messages that never pauses does not hold a polling consumer up [LOG.md L5]. */
class PollBesideSenderTest {
    private static final int STEADY_SENDS = 2_000;

    @Test
    void aSteadySenderOfUrgentMessagesDoesNotHoldUpTheBacklog() {
        Consumer<Broker> test = api -> {
            storeBacklog(api, 50);
            DeliverySession session = consume(api);

            whileSending(api, message().priority(9).text("urgent"), () -> {
                assertThat(Stream.generate(() -> TestVpn.text(TestVpn.next(session)))
                                .limit(STEADY_SENDS)
                                .filter("stored"::equals)
                                .limit(50))
                        .hasSize(50);
            });
        };
        onOneServer(test);
        onOtherNode(test);
    }

    /** The consumer would otherwise get one message for each commit. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({"LIMITED, 200, true", "ALWAYS, 30, false"})
    void aConsumerStopsWaitingForNewerValuesThatKeepComing(PollWait pollWait, int rounds, boolean getsOldValue) {
        onOneServer(pollWait, (api, store) -> {
            administration(api).changeEndpoint(QUEUE, "q", queue().with(EndpointAttributes.LAST_VALUE_KEY, "key"), -1);
            DeliverySession session = consume(api);
            MessageBuilder value = message().property("key", 1);

            Stream<String> received = Stream.generate(() -> {
                vpn(api).commit(WorkUnit.publishing(value.text("old").build())).orThrow();
                CompletableFuture.runAsync(() -> send(api, 1, value.text("new")))
                        .join();
                Delivery next = TestVpn.next(session);
                vpn(api).submit(WorkUnit.acknowledging(next));
                return TestVpn.text(next);
            });

            assertThat(received.limit(rounds).anyMatch("old"::equals)).isEqualTo(getsOldValue);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLoopOfPollsSeesWhatPrecedesItAndEndsBesideASteadySender(boolean timed) {
        Consumer<Broker> test = api -> {
            DeliverySession session = consume(api);

            whileSending(api, message(), () -> {
                for (int loop = 0; loop < 10; loop++) {
                    send(api, SENT, message().text("own"));
                    List<String> received = Stream.generate(() -> poll(session, timed))
                            .takeWhile(Objects::nonNull)
                            .map(TestVpn::text)
                            .toList();
                    assertThat(received).filteredOn("own"::equals).hasSize(SENT);
                }
            });
        };
        onOneServer(test);
        onOtherNode(test);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPollThatAlwaysWaitsGetsTheMessageThatASteadySenderHasAnnounced(boolean timed) {
        Consumer<Broker> test = api -> {
            DeliverySession session = consume(api);
            List<CountDownLatch> returned = Stream.generate(() -> new CountDownLatch(1))
                    .limit(STEADY_SENDS)
                    .toList();

            whileSending(api, index -> message(), index -> returned.get(index).countDown(), () -> {
                for (int i = 0; i < 40; i++) {
                    Latches.await(returned.get(i));
                    assertThat(poll(session, timed)).as("poll %d", i).isNotNull();
                }
            });
        };
        onOneServer(PollWait.ALWAYS, (api, store) -> test.accept(api));
        onOtherNode(PollWait.ALWAYS, (api, store) -> test.accept(api));
    }

    /** Each send begins while the consumer works on the message before, so none begins during a commit. */
    @ParameterizedTest(name = "timed: {0}, after a poll of another queue: {1}")
    @CsvSource({"false, false", "true, false", "false, true", "true, true"})
    void aLoopOfPollsEndsBesideASenderThatIsSlowerThanTheDisk(boolean timed, boolean hasPolledElsewhere) {
        Consumer<Broker> test = api -> {
            if (hasPolledElsewhere) {
                assertThat(consumeNew(api, "other").receiveNow()).isNull();
            }
            DeliverySession session = consume(api);
            ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
            try {
                var unused = timer.scheduleAtFixedRate(
                        () -> send(api, 1, message()), 0, 2 * SLOW_DISK.toNanos(), TimeUnit.NANOSECONDS);
                TestVpn.next(session);
                int received = 0;
                do {
                    LockSupport.parkNanos(11 * SLOW_DISK.toNanos() / 10);
                } while (poll(session, timed) != null && ++received < 200);

                assertThat(received).isLessThan(200);
            } finally {
                timer.shutdown();
                InMemoryCluster.soon().until(timer::isTerminated);
            }
        };
        onOneServer(test);
        onOtherNode(test);
    }

    /** A look at the end of each loop would leave one more message for the next, which a busy consumer needs long to make up for. */
    @ParameterizedTest(name = "a new consumer for each loop: {0}")
    @ValueSource(booleans = {false, true})
    void aBusyConsumerDoesNotWaitForASlowSendersNextMessageInEveryLoop(boolean reopens) {
        Consumer<Broker> test = api -> {
            AtomicInteger sent = new AtomicInteger();
            ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
            try {
                var unused = timer.scheduleAtFixedRate(
                        () -> {
                            send(api, 1, message());
                            sent.incrementAndGet();
                        },
                        0,
                        3 * SLOW_DISK.toNanos(),
                        TimeUnit.NANOSECONDS);

                assertThat(pollsUntilOneLeavesASendWithoutALook(api, sent, reopens))
                        .isLessThan(200);
            } finally {
                timer.shutdown();
                InMemoryCluster.soon().until(timer::isTerminated);
            }
        };
        onOneServer(test);
        onOtherNode(test);
    }

    private static int pollsUntilOneLeavesASendWithoutALook(Broker api, AtomicInteger sent, boolean reopens) {
        DeliverySession session = consume(api);
        int received = 0;
        for (int polls = 0; polls < 200; polls++) {
            int sentBefore = sent.get();
            Delivery next = session.receiveNow();
            if (next != null) {
                received++;
                vpn(api).submit(WorkUnit.acknowledging(next));
            } else if (received < sentBefore && !hasBegunFurtherSend(sent, sentBefore)) {
                return polls;
            } else if (reopens) {
                session.close();
                session = consume(api);
            }
            LockSupport.parkNanos(22 * SLOW_DISK.toNanos() / 10);
        }
        return 200;
    }

    /** A look ends before the send that it has seen returns. */
    private static boolean hasBegunFurtherSend(AtomicInteger sent, int sentBefore) {
        LockSupport.parkNanos(SLOW_DISK.toNanos());
        return sent.get() > sentBefore;
    }

    @Test
    void aLoopOfReceivesWithATimeOutOfZeroEndsBesideASteadySender() {
        Consumer<Broker> test = api -> {
            DeliverySession session = consume(api);

            whileSending(api, message(), () -> count(() -> session.receive(Duration.ZERO)));
        };
        onOneServer(test);
        onOtherNode(test);
    }

    @Test
    void aLoopOfTakesWithALimitedSearchEndsBesideASteadySender() {
        Consumer<Broker> test = api -> {
            DeliverySession session = consume(api);

            whileSending(api, message(), () -> count(() -> session.takeNow(() -> false)));
        };
        onOneServer(test);
        onOtherNode(test);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLoopOfBatchesEndsWithAnEmptyOneBesideASteadySender(boolean timed) {
        Consumer<Broker> test = api -> {
            DeliverySession session = consume(api);

            whileSending(api, message(), () -> count(() -> count(() -> poll(session, timed)) > 0 ? "a batch" : null));
        };
        onOneServer(test);
        onOtherNode(test);
    }

    @Test
    void aLoopOfBatchesEndsAlthoughEachHasItsOwnThreadAndConsumer() {
        Consumer<Broker> test = api -> whileSending(
                api,
                message(),
                () -> count(() ->
                        CompletableFuture.supplyAsync(() -> receiveBatch(api), task -> new Thread(task).start())
                                                .join()
                                        > 0
                                ? "a batch"
                                : null));
        onOneServer(test);
        onOtherNode(test);
    }

    private static long receiveBatch(Broker api) {
        try (Flow flow = vpn(api).bind(selecting(""));
                DeliverySession session = flow.openSession()) {
            return count(() -> {
                Delivery next = session.receiveNow();
                if (next != null) {
                    vpn(api).submit(WorkUnit.acknowledging(next));
                }
                return next;
            });
        }
    }

    @Test
    void aLoopOverManyQueuesEndsWithAnEmptyRoundBesideASteadySender() {
        BiConsumer<Broker, InMemoryVpnStore> test =
                (api, store) -> pollManyQueuesUntilARoundIsEmpty(api, store, name -> {
                    BindRequest request = new BindRequest(
                            QUEUE, name, "test", "", Prefetch.INHERIT, RedeliveryOverride.NONE, List.of(), "session");
                    return vpn(api).bind(request).openSession()::receiveNow;
                });
        onOneServer(test);
        onOtherNode(test);
    }

    /** No queue gets a second message while its first is on its way to the disk. */
    private static void pollManyQueuesUntilARoundIsEmpty(
            Broker api, InMemoryVpnStore store, Function<String, Supplier<@Nullable Delivery>> pollOf) {
        List<String> names = IntStream.range(0, 16).mapToObj(i -> "q" + i).toList();
        names.forEach(name -> administration(api).createEndpoint(QUEUE, name, queue(), TestVpn.filters(name)));
        List<Supplier<@Nullable Delivery>> polls = names.stream().map(pollOf).toList();
        Supplier<@Nullable Delivery> round = () -> polls.stream()
                .map(Supplier::get)
                .filter(Objects::nonNull)
                .reduce((first, second) -> second)
                .orElse(null);
        Duration commit = commitThatOutlasts(() -> count(round));
        store.slowAppends(commit);

        new SteadySender(
                        commit.dividedBy(4),
                        STEADY_SENDS,
                        index -> send(api, 1, message(names.get(index % names.size()))))
                .outlast(() -> count(round));
    }

    /** Even if no poll waits, a round can be empty only if it fits between two commits. On a busy machine, that needs a slower disk. */
    private static Duration commitThatOutlasts(Runnable round) {
        int rounds = 10;
        round.run();
        long startNanos = System.nanoTime();
        IntStream.range(0, rounds).forEach(i -> round.run());
        return Duration.ofNanos(Math.max(SLOW_DISK.toNanos(), 3 * (System.nanoTime() - startNanos) / rounds));
    }

    /** Their waits overlap each other's sends for longer than a poller's budget. */
    @Test
    void pollersOfDifferentQueuesEachSeeTheirOwnSender() {
        Consumer<Broker> test = api -> Stream.of("a", "b", "c")
                .map(name -> CompletableFuture.runAsync(() -> sendAndPoll(api, name), task -> new Thread(task).start()))
                .toList()
                .forEach(CompletableFuture::join);
        onOneServer(test);
        onOtherNode(test);
    }

    private static void sendAndPoll(Broker api, String name) {
        DeliverySession session = consumeNew(api, name);
        for (int i = 0; i < 30; i++) {
            CompletableFuture.runAsync(() -> send(api, 2, message(name))).join();
            assertThat(Stream.generate(session::receiveNow).limit(2))
                    .as("round %d of %s", i, name)
                    .doesNotContainNull();
        }
    }

    /** On another node, such threads share one budget, which their waits for each other's sends use up. */
    @Test
    void threadsThatEachPollInSeveralSessionsSeeTheirOwnSends() {
        onOtherNode(api -> Stream.of("a", "b", "c")
                .map(name -> CompletableFuture.runAsync(
                        () -> {
                            List<String> queues = List.of(name + 0, name + 1);
                            List<DeliverySession> sessions = queues.stream()
                                    .map(queue -> consumeNew(api, queue))
                                    .toList();
                            for (int i = 0; i < 30; i++) {
                                send(api, 2, message(queues.get(i % 2)));
                                assertThat(Stream.generate(sessions.get(i % 2)::receiveNow)
                                                .limit(2))
                                        .as("round %d of %s", i, name)
                                        .doesNotContainNull();
                            }
                        },
                        task -> new Thread(task).start()))
                .toList()
                .forEach(CompletableFuture::join));
    }

    private static DeliverySession consumeNew(Broker api, String name) {
        administration(api).createEndpoint(QUEUE, name, queue(), TestVpn.filters(name));
        return vpn(api).bind(new BindRequest(QUEUE, name, "test")).openSession();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLoopOverManyQueuesEndsAlthoughEachPollHasItsOwnConsumer(boolean timed) {
        BiConsumer<Broker, InMemoryVpnStore> test =
                (api, store) -> pollManyQueuesUntilARoundIsEmpty(api, store, name -> () -> pollOnce(api, name, timed));
        onOneServer(test);
        onOtherNode(test);
    }

    /** It sends each message to a queue or topic, or with a property, that its consumer does not get. */
    @ParameterizedTest
    @ValueSource(strings = {"topic", "queue", "selector"})
    void aLoopThatForwardsEachMessageEndsBesideASteadySender(String target) {
        MessageBuilder forwarded = switch (target) {
            case "topic" -> message("other");
            case "queue" ->
                Message.to(TopicName.queueTopic("other"))
                        .deliveryMode(DeliveryMode.NON_PERSISTENT)
                        .text("m");
            default -> message().property("forwarded", true);
        };
        Consumer<Broker> test = api -> {
            consumeNew(api, "other");
            DeliverySession session = consume(api, "forwarded IS NULL");

            whileSending(api, message(), () -> {
                while (session.receiveNow() != null) {
                    send(api, 1, forwarded);
                }
            });
        };
        onOneServer(test);
        onOtherNode(test);
    }

    /** Spring's {@code JmsTemplate} receives in this way. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLoopThatOpensAConsumerForEachPollEndsBesideASteadySender(boolean timed) {
        Consumer<Broker> test = api -> whileSending(api, message(), () -> count(() -> pollOnce(api, "q", timed)));
        onOneServer(test);
        onOtherNode(test);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachLoopSeesItsOwnThreadsBurstBesideASteadySender(boolean timed) {
        Consumer<Broker> test = api -> {
            DeliverySession session = consume(api);

            whileSending(api, message(), () -> {
                for (int i = 0; i < 20; i++) {
                    String own = "own " + i;
                    send(api, 1, message());
                    send(api, 1, message().text(own));
                    assertThat(Stream.generate(() -> poll(session, timed))
                                    .takeWhile(Objects::nonNull)
                                    .map(TestVpn::text)
                                    .anyMatch(own::equals))
                            .as("round %d", i)
                            .isTrue();
                }
            });
        };
        onOneServer(test);
        onOtherNode(test);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachPollSeesASenderThatHasStoppedWhileOthersSendElsewhere(boolean timed) {
        Consumer<Broker> test = api -> {
            administration(api).createEndpoint(QUEUE, "other", queue(), TestVpn.filters("other"));
            DeliverySession session = consume(api);

            whileSending(api, message("other"), () -> {
                for (int i = 0; i < 6; i++) {
                    CompletableFuture.runAsync(() -> send(api, 2, message())).join();
                    LockSupport.parkNanos(SLOW_DISK.toNanos() / 10);

                    assertThat(Stream.generate(() -> poll(session, timed)).limit(2))
                            .as("round %d", i)
                            .doesNotContainNull();
                }
            });
        };
        onOneServer(test);
        onOtherNode(test);
    }

    private static void whileSending(Broker api, MessageBuilder message, Runnable reader) {
        whileSending(api, index -> message, index -> {}, reader);
    }

    /** Another thread sends about four messages during each commit. The reader must finish before that thread has. */
    private static void whileSending(
            Broker api, IntFunction<MessageBuilder> message, IntConsumer afterEach, Runnable reader) {
        new SteadySender(SLOW_DISK.dividedBy(4), STEADY_SENDS, index -> {
                    send(api, 1, message.apply(index));
                    afterEach.accept(index);
                })
                .outlast(reader);
    }
}
