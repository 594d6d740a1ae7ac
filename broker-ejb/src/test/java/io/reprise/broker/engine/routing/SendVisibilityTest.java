package io.reprise.broker.engine.routing;

import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.engine.fixture.Consumers.receiveNow;
import static io.reprise.broker.engine.fixture.Consumers.takeLast;
import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static io.reprise.broker.engine.routing.SlowDisk.NO_LIMIT;
import static io.reprise.broker.engine.routing.SlowDisk.SENT;
import static io.reprise.broker.engine.routing.SlowDisk.SLOW_DISK;
import static io.reprise.broker.engine.routing.SlowDisk.TOPIC;
import static io.reprise.broker.engine.routing.SlowDisk.administration;
import static io.reprise.broker.engine.routing.SlowDisk.consume;
import static io.reprise.broker.engine.routing.SlowDisk.count;
import static io.reprise.broker.engine.routing.SlowDisk.message;
import static io.reprise.broker.engine.routing.SlowDisk.onOneServer;
import static io.reprise.broker.engine.routing.SlowDisk.onOtherNode;
import static io.reprise.broker.engine.routing.SlowDisk.poll;
import static io.reprise.broker.engine.routing.SlowDisk.prepare;
import static io.reprise.broker.engine.routing.SlowDisk.queue;
import static io.reprise.broker.engine.routing.SlowDisk.selecting;
import static io.reprise.broker.engine.routing.SlowDisk.send;
import static io.reprise.broker.engine.routing.SlowDisk.storeBacklog;
import static io.reprise.broker.engine.routing.SlowDisk.vpn;
import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.configuration.PollWait;
import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.Latches;
import io.reprise.broker.engine.fixture.LogLines;
import io.reprise.broker.engine.fixture.ScriptedStore;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.TemporaryEndpoint;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.erasure.ErasureCriteria;
import io.reprise.broker.model.erasure.Erasures;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.live.LiveTap;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.Statistic;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayLog;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.replay.RestorePointRequest;
import io.reprise.broker.model.search.MessageSearch;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.ReadStart;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever begins after a non-persistent send has returned sees its message [LOG.md L5]. */
class SendVisibilityTest {
    private static final Caller ADMINISTRATOR = Caller.management(Broker.DEFAULT_VPN);
    private static final ReplayRequest WHOLE_LOG = ReplayRequest.from(new ReplayStart.Beginning());

    /** Counts the messages that it sees. */
    private record Reader(String name, ToLongFunction<BrokerSpi> count) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Reader> readers() {
        return Stream.concat(receives(), Stream.concat(statistics(), otherReaders()));
    }

    private static Stream<Reader> receives() {
        return Stream.of(
                new Reader("poll", api -> count(() -> receiveNow(consume(api)))),
                new Reader("poll with a selector", api -> count(() -> receiveNow(consume(api, "JMSPriority = 4")))),
                new Reader("take with a limited search", api -> {
                    ConsumerSession session = consume(api);
                    return count(() -> takeLast(session));
                }),
                new Reader("short receive", api -> {
                    ConsumerSession session = consume(api);
                    return count(() -> receive(session, Duration.ofNanos(1)));
                }));
    }

    static Stream<Reader> otherReaders() {
        return Stream.of(
                new Reader("browser", api -> count(vpn(api).browse(QUEUE, "q", "")::next)),
                new Reader("list of messages", api -> messages(api).after(0, 10).size()),
                new Reader("count of messages", api -> messages(api).count()),
                new Reader(
                        "search of a queue",
                        api -> messages(api).search(search()).messages().size()),
                new Reader("purge", api -> messages(api).delete("")),
                new Reader("dead-lettering", api -> messages(api).deadLetter("")),
                new Reader("log, forwards", api -> log(api).after(0, 10).size()),
                new Reader(
                        "log, backwards",
                        api -> log(api).before(Long.MAX_VALUE, 10).size()),
                new Reader(
                        "log's count",
                        api -> log(api).count(Instant.EPOCH, Instant.now().plus(NO_LIMIT))),
                new Reader(
                        "search of the log",
                        api -> log(api).search(search(), false).messages().size()),
                new Reader("trim", api -> log(api).trimOlderThan(Instant.now().plus(NO_LIMIT))),
                new Reader(
                        "dry run of a replay",
                        api -> api.replay()
                                .preview(MANAGEMENT, QUEUE, "q", WHOLE_LOG)
                                .matchingMsgs()),
                new Reader(
                        "replay",
                        api -> api.replay()
                                .start(MANAGEMENT, QUEUE, "q", WHOLE_LOG)
                                .loggedMsgs()),
                new Reader("history of a topic", SendVisibilityTest::countHistory),
                new Reader("dry run of an erasure", SendVisibilityTest::countErasable));
    }

    static Stream<Reader> statistics() {
        return Stream.of(
                new Reader(
                        "queue's statistics",
                        api -> administration(api)
                                .endpointStatistics(QUEUE, "q")
                                .totalMsgCount()),
                new Reader(
                        "queue's traffic",
                        api -> administration(api)
                                .traffic()
                                .ofEndpoint(QUEUE, "q")
                                .get(Statistic.RX_MSG_COUNT)),
                new Reader(
                        "VPN's statistics",
                        api -> administration(api).statistics().spooledMsgCount()),
                new Reader(
                        "VPN's traffic",
                        api -> administration(api).traffic().ofVpn().get(Statistic.RX_MSG_COUNT)),
                new Reader("log's status", api -> log(api).status().newestMsgId()));
    }

    static Stream<Reader> readersOfSnapshots() {
        return Stream.of(
                new Reader(
                        "snapshot",
                        api -> vpn(api).vpn().live().snapshot(TopicName.of("t")).stream()
                                .count()),
                new Reader(
                        "view of a snapshot",
                        api -> administration(api).snapshot("t").stream().count()),
                new Reader(
                        "list of snapshots",
                        api -> administration(api).snapshots("", 10).size()),
                new Reader(
                        "count of snapshots",
                        api -> vpn(api).vpn().live().statistics().snapshots()),
                new Reader(
                        "deletion of a snapshot",
                        api -> vpn(api).vpn().live().deleteSnapshot(TopicName.of("t")) ? 1 : 0),
                new Reader("new subscriber", api -> countUntilBegun(api, new LiveStart.Snapshot())),
                new Reader("new MQTT subscription", api -> {
                    try (LiveTap tap = vpn(api).vpn().live().openTap("test", () -> {})) {
                        return count(tap.change(TOPIC, List.of(), TOPIC)::next);
                    }
                }));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("readers")
    void isSeenOnItsServer(Reader reader) {
        onOneServer(api -> {
            send(api, SENT, message());

            assertThat(reader.count().applyAsLong(api)).isEqualTo(SENT);
        });
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("readers")
    void isSeenOnANodeThatDoesNotOwnTheVpn(Reader reader) {
        onOtherNode(api -> {
            send(api, SENT, message());

            assertThat(reader.count().applyAsLong(api)).isEqualTo(SENT);
        });
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("otherReaders")
    void isSeenAlthoughReceivesNeverWait(Reader reader) {
        BiConsumer<BrokerSpi, InMemoryVpnStore> test = (api, store) -> {
            send(api, SENT, message());

            assertThat(reader.count().applyAsLong(api)).isEqualTo(SENT);
        };
        onOneServer(PollWait.NEVER, test);
        onOtherNode(PollWait.NEVER, test);
    }

    /** A sender that reads them before each message would otherwise send one for each commit. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("statistics")
    void isNotCountedYetIfReceivesNeverWait(Reader reader) {
        BiConsumer<BrokerSpi, InMemoryVpnStore> test = (api, store) -> {
            Runnable release = SlowDisk.holdCommits(store);
            send(api, SENT, message());

            assertThat(reader.count().applyAsLong(api)).isZero();
            release.run();
        };
        onOneServer(PollWait.NEVER, test);
        onOtherNode(PollWait.NEVER, test);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("readersOfSnapshots")
    void aRetainedMessageIsSeen(Reader reader) {
        onOneServer(api -> {
            send(api, 1, message().retained(true));

            assertThat(reader.count().applyAsLong(api)).isOne();
        });
    }

    @Test
    void aRestorePointLiesAfterIt() {
        onOneServer(api -> {
            send(api, SENT, message());

            long commitNo = api.replay()
                    .restorePoints(ADMINISTRATOR)
                    .create(RestorePointRequest.named("p"))
                    .commitNo();

            assertThat(commitNo).isEqualTo(administration(api).statistics().lastCommitNo() - 1);
        });
    }

    @Test
    void aDelayedMessageCanBeReleased() {
        onOneServer(api -> {
            send(
                    api,
                    1,
                    message().deliveryTimeMillis(Instant.now().plus(NO_LIMIT).toEpochMilli()));

            assertThat(messages(api).releaseDelayed()).isOne();
        });
    }

    @Test
    void anUrgentMessageIsReceivedBeforeTheBacklog() {
        Consumer<BrokerSpi> test = api -> {
            ConsumerSession session = consume(api);
            assertThat(receiveNow(session)).isNull();
            vpn(api).vpn()
                    .commit(WorkUnit.publishing(TestVpn.message("t", "stored")))
                    .orThrow();

            send(api, 1, message().priority(9).text("urgent"));

            assertThat(TestVpn.text(TestVpn.next(session))).isEqualTo("urgent");
            assertThat(TestVpn.text(TestVpn.next(session))).isEqualTo("stored");
        };
        onOneServer(test);
        onOtherNode(test);
    }

    @Test
    void aBusyConsumerGetsItsOwnUrgentMessagesFirst() {
        onOneServer(api -> {
            ConsumerSession session = consume(api);
            storeBacklog(api, 2);
            TestVpn.next(session);

            send(api, 2, message().priority(9).text("urgent"));

            assertThat(TestVpn.text(TestVpn.next(session))).isEqualTo("urgent");
            assertThat(TestVpn.text(TestVpn.next(session))).isEqualTo("urgent");
        });
    }

    @Test
    void aTakeWithALimitedSearchSeesAnotherThreadsSend() {
        onOtherNode(api -> {
            ConsumerSession session = consume(api);

            CompletableFuture.runAsync(() -> send(api, 1, message())).join();

            assertThat(takeLast(session)).isNotNull();
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noSendWaitsForAConsumerThatHasCaughtUp(boolean timed) {
        onOneServer(PollWait.ALWAYS, (api, store) -> {
            ConsumerSession session = consume(api);
            // A send waits until the committer has finished the change that created the queue.
            storeBacklog(api, 1);
            TestVpn.next(session);
            for (int i = 0; i < 5; i++) {
                CompletableFuture<CommitOutcome> answer = new CompletableFuture<>();

                vpn(api).vpn().submit(WorkUnit.sending(message().build())).whenDecided(Runnable::run, answer::complete);

                assertThat(answer).as("send %d", i).isCompleted();
                assertThat(poll(session, timed)).isNotNull();
            }
        });
    }

    @Test
    void aPollDoesNotWaitForAMessageThatItsEndpointsSelectorRejects() {
        onOneServer((api, store) -> {
            EndpointSettings selective = EndpointSettings.standard(EndpointKind.TOPIC_ENDPOINT)
                    .with(EndpointAttributes.SELECTOR, "stop = true");
            administration(api).createEndpoint(EndpointKind.TOPIC_ENDPOINT, "control", selective, TOPIC);
            ConsumerSession session = vpn(api).bind(new BindRequest(EndpointKind.TOPIC_ENDPOINT, "control", "test"))
                    .openSession();

            assertNullWithoutAWait(store, session, () -> send(api, 1, message()));
        });
    }

    @Test
    void aPollDoesNotWaitForItsOwnDelayedMessage() {
        BiConsumer<BrokerSpi, InMemoryVpnStore> test = (api, store) -> {
            ConsumerSession session = consume(api);
            MessageBuilder delayed =
                    message().deliveryTimeMillis(Instant.now().plus(NO_LIMIT).toEpochMilli());

            assertNullWithoutAWait(store, session, () -> send(api, 1, delayed));
        };
        onOneServer(test);
        onOtherNode(test);
    }

    @Test
    void aConsumerThatStandsByDoesNotWait() {
        BiConsumer<BrokerSpi, InMemoryVpnStore> test = (api, store) -> {
            administration(api).createEndpoint(QUEUE, "exclusive", TestVpn.queue(), TestVpn.filters("other"));
            BindRequest request = new BindRequest(QUEUE, "exclusive", "test");
            assertThat(vpn(api).bind(request).isActive()).isTrue();
            ConsumerSession standby = vpn(api).bind(request).openSession();

            assertNullWithoutAWait(store, standby, () -> send(api, 1, message("other")));
        };
        onOneServer(test);
        onOtherNode(test);
    }

    /** One thread sends and then polls, while the disk hangs. */
    private static void assertNullWithoutAWait(InMemoryVpnStore store, ConsumerSession session, Runnable send) {
        CountDownLatch written = new CountDownLatch(1);
        store.onAppend(entry -> Latches.await(written));
        try {
            assertThat(CompletableFuture.supplyAsync(() -> {
                        send.run();
                        return receiveNow(session) == null;
                    }))
                    .succeedsWithin(TestVpn.SOON.dividedBy(2))
                    .isEqualTo(true);
        } finally {
            written.countDown();
        }
    }

    /** A node that does not own the VPN must not keep the headers of all its sends until somebody reads. */
    @Test
    void anotherNodeForgetsItsSendsWithoutAReader() {
        onOtherNode(api -> {
            WeakReference<String> first = sendWithNewHeader(api);

            InMemoryCluster.soon().until(() -> {
                send(api, 300, message("elsewhere"));
                System.gc();
                return first.get() == null;
            });
        });
    }

    private static WeakReference<String> sendWithNewHeader(BrokerSpi api) {
        String header = UUID.randomUUID().toString();
        send(api, 1, message("first").correlationId(header));
        return new WeakReference<>(header);
    }

    static Stream<EndpointSettings> lastValueQueues() {
        return Stream.of(
                queue().with(EndpointAttributes.LAST_VALUE_KEY, "key"),
                TestVpn.queue().with(Map.of("maxMsgSpoolUsage", 0)));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("lastValueQueues")
    void aReplacedValueIsNotReceived(EndpointSettings settings) {
        onOneServer(api -> {
            administration(api).changeEndpoint(QUEUE, "q", settings, -1);
            ConsumerSession session = consume(api);
            vpn(api).vpn()
                    .commit(WorkUnit.publishing(
                            message().property("key", 1).text("old").build()))
                    .orThrow();

            send(api, 1, message().property("key", 1).text("new"));

            assertThat(TestVpn.nextText(session)).isEqualTo("new");
            assertThat(receiveNow(session)).isNull();
        });
    }

    /** Any wait here would outlast the test's time-out. */
    @Test
    void onlyAReaderThatWouldMissTheMessageWaits() {
        try (TestVpn broker = TestVpn.start(settings -> settings.withSendWait(NO_LIMIT))) {
            broker.createQueue("q", queue(), "t");
            broker.createQueue("other");
            broker.publish("t", "stored").orThrow();
            ConsumerSession busy = broker.consume("q");
            Delivery first = TestVpn.next(busy);
            broker.publish("t", "backlog").orThrow();
            ConsumerSession choosy = broker.bind(selecting("JMSPriority = 9")).openSession();
            ConsumerSession elsewhere = broker.consume("other");
            ScriptedStore.Gate gate = broker.holdCommitter();

            broker.vpn.commit(WorkUnit.sending(message().build())).orThrow();

            assertThat(List.of(first, TestVpn.next(busy))).map(TestVpn::text).containsExactly("stored", "backlog");
            assertThat(receiveNow(choosy)).isNull();
            assertThat(receiveNow(elsewhere)).isNull();
            assertThat(broker.administration.endpointStatistics(QUEUE, "other").totalMsgCount())
                    .isZero();
            assertThat(broker.vpn.live().snapshot(TopicName.of("unrelated"))).isEmpty();
            gate.open();
        }
    }

    /** A list of busy queues would otherwise wait once for each row. */
    @Test
    void aRequestWaitsOnlyForTheSendsBeforeIt() {
        try (TestVpn broker = TestVpn.start(settings -> settings.withSendWait(NO_LIMIT))) {
            broker.createQueue("q", "t");
            ScriptedStore.Gate gate = broker.holdCommitter();

            long count = ReadStart.asOneRead(() -> {
                broker.vpn.commit(WorkUnit.sending(message().build())).orThrow();
                return broker.administration.endpointStatistics(QUEUE, "q").totalMsgCount();
            });

            assertThat(count).isZero();
            gate.open();
        }
    }

    @Test
    void metricsAndHealthNeverWait() throws IOException {
        try (InMemoryBroker broker =
                InMemoryBroker.start(InstantSource.system(), settings -> settings.withSendWait(NO_LIMIT))) {
            prepare(broker.broker());
            InMemoryVpnStore store = broker.store(Broker.DEFAULT_VPN);
            store.beginOutage();
            send(broker.broker(), 1, message());
            ByteArrayOutputStream metrics = new ByteArrayOutputStream();

            broker.broker().writeMetrics(metrics);

            assertThat(metrics.toString(StandardCharsets.UTF_8)).contains("reprise_messages_lost_total");
            assertThat(broker.broker().health()).isNotEmpty();
            store.endOutage();
        }
    }

    @Test
    void readersAnswerWithoutTheMessageWhileTheCommitHangs() {
        try (TestVpn broker = TestVpn.start(settings -> settings.withSendWait(SLOW_DISK))) {
            broker.createQueue("q", "t");
            ConsumerSession session = broker.consume("q");
            ScriptedStore.Gate gate = broker.holdCommitter();

            broker.vpn.commit(WorkUnit.sending(message().build())).orThrow();

            assertThat(receiveNow(session)).isNull();
            assertThat(broker.administration.endpointStatistics(QUEUE, "q").totalMsgCount())
                    .isZero();
            assertThat(broker.administration.statistics().spooledMsgCount()).isZero();
            gate.open();
            assertThat(TestVpn.text(TestVpn.next(session))).isEqualTo("m");
        }
    }

    @Test
    void aLateReplyToAClosingTemporaryQueueIsRefusedAndNotLost() throws Exception {
        try (TestVpn broker = TestVpn.start();
                LogLines log = new LogLines(PublishRecorder.class)) {
            TemporaryEndpoint replies = broker.createTemporary(new TemporaryRequest.Queue());
            Message reply = Message.to(TopicName.queueTopic(replies.name()))
                    .deliveryMode(DeliveryMode.NON_PERSISTENT)
                    .text("late")
                    .build();
            CountDownLatch isClosing = new CountDownLatch(1);
            CountDownLatch isSent = new CountDownLatch(1);
            ScriptedStore.Gate gate = broker.holdCommitter();
            // This task runs just before the one that hides the queue, and after the committer has taken both.
            broker.core().submitToCommitter(state -> {
                isClosing.countDown();
                Latches.await(isSent);
            });
            Future<?> closed = broker.inBackground(Executors.callable(replies::close));
            broker.awaitQueuedOperations(2);
            gate.open();
            Latches.await(isClosing);

            PendingOutcome sent = broker.vpn.submit(WorkUnit.sending(reply));
            isSent.countDown();
            closed.get();
            broker.awaitCommitter();

            assertThat(log.count()).isZero();
            assertThat(broker.administration.statistics().lostMsgs()).isZero();
            assertThat(sent.await())
                    .isInstanceOfSatisfying(
                            CommitOutcome.Rejected.class,
                            refusal -> assertThat(refusal.code()).isEqualTo(ErrorCode.NO_SUCH_QUEUE));
        }
    }

    private static EndpointMessages messages(BrokerSpi api) {
        return administration(api).messages(QUEUE, "q");
    }

    private static ReplayLog log(BrokerSpi api) {
        return administration(api).replayLog();
    }

    private static MessageSearch search() {
        return new MessageSearch("JMSPriority = 4", 0, 10, NO_LIMIT);
    }

    private static long countHistory(BrokerSpi api) {
        return countUntilBegun(api, new LiveStart.History(10));
    }

    private static long countUntilBegun(BrokerSpi api, LiveStart start) {
        List<LiveEvent> events = new CopyOnWriteArrayList<>();
        try (LiveSubscription subscription =
                vpn(api).vpn().live().subscribe(LiveRequest.of(TOPIC, start, "test"), () -> {})) {
            InMemoryCluster.soon().until(() -> {
                Stream.generate(subscription::poll).takeWhile(Objects::nonNull).forEach(events::add);
                return events.stream().anyMatch(LiveEvent.Begun.class::isInstance);
            });
        }
        return events.stream()
                .takeWhile(event -> !(event instanceof LiveEvent.Begun))
                .filter(LiveEvent.Received.class::isInstance)
                .count();
    }

    private static long countErasable(BrokerSpi api) {
        Erasures erasures = api.replay().erasures(ADMINISTRATOR);
        String id = erasures.start(ErasureCriteria.ofSelector("JMSPriority = 4"), true, "test")
                .id();
        return InMemoryCluster.soon()
                .until(() -> erasures.find(id).orElseThrow(), job -> job.completedMillis() != 0)
                .matchedMsgs();
    }
}
