package io.reprise.broker.engine.maintenance;

import static io.reprise.broker.engine.fixture.LargeMessages.CHUNKED;
import static io.reprise.broker.engine.fixture.LargeMessages.verify;
import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.LargeMessages;
import io.reprise.broker.engine.state.OpenUploads;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.message.KeyProperties;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.PublisherStamp;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerHandler;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.CreditReceiver;
import io.reprise.broker.model.spi.consumer.WaitPolicy;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A large body is stored once, for exactly as long as its message is needed [LOG.md L32]. */
class L32LargeBodyTest {
    private static final BranchId BRANCH = new BranchId(1, new byte[] {1}, new byte[] {1});
    private static final String DEAD = "#DEAD_MSG_QUEUE";

    private TestVpn broker = TestVpn.start().withoutHistory();

    @BeforeEach
    void createQueue() {
        broker.createQueue("q", TestVpn.queue().with(EndpointAttributes.MAX_MSG_SIZE, (long) LargeBody.MAX_BYTES));
    }

    @AfterEach
    void close() {
        broker.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, LargeBody.CHUNK_BYTES, LargeBody.CHUNK_BYTES + 1, 2 * LargeBody.CHUNK_BYTES, CHUNKED})
    void survivesARestartAndIsDeletedAfterItsAcknowledgement(int length) {
        LargeMessages.publish(broker.vpn, "q", length);
        Storage.assertBound(broker);
        broker = broker.restarted();
        Storage.assertBound(broker);

        consumeAndExpectNoChunks("q", length);
    }

    @Test
    void countsTowardsTheQuota() {
        broker.change("q", EndpointAttributes.MAX_SPOOL_USAGE, 3L);
        LargeMessages.publish(broker.vpn, "q", CHUNKED);

        assertRejected(WorkUnit.publishing(upload()), ErrorCode.QUEUE_QUOTA_EXCEEDED);
        assertStoredChunks(CHUNKED);
    }

    @Test
    void staysInPlaceWhenCompactionRemovesItsNeighbours() {
        broker.createQueue("other");
        Message filler = Message.to(TopicName.queueTopic("other"))
                .bytes(new byte[2_000_000])
                .build();
        broker.vpn
                .commit(WorkUnit.publishing(filler)
                        .publish(upload())
                        .publish(LargeMessages.upload(broker.vpn, "other", CHUNKED)))
                .orThrow();
        Delivery inFlight = TestVpn.next(broker.consume("q"));

        broker.administration.messages(EndpointKind.QUEUE, "other").delete("");

        assertStoredChunks(CHUNKED);
        assertThat(broker.script.rewrites).hasPositiveValue();
        assertThat(verify(inFlight.message().openBody())).isEqualTo(CHUNKED);
        broker = broker.restarted();
        assertStoredChunks(CHUNKED);
        consumeAndExpectNoChunks("q", CHUNKED);
    }

    @ParameterizedTest
    @CsvSource({"true,false", "true,true", "false,false", "false,true"})
    void passesFromAPreparedBranchToItsCommitWithoutACopy(boolean commit, boolean restart) {
        broker.vpn.prepare(BRANCH, WorkUnit.publishing(upload())).orThrow();
        for (int i = 0; i < 5; i++) {
            broker.backgroundTasks.runAll();
        }
        if (restart) {
            broker = broker.restarted();
            broker.backgroundTasks.runAll();
        }

        (commit ? broker.vpn.commitPrepared(BRANCH) : broker.vpn.rollbackPrepared(BRANCH)).orThrow();

        assertThat(broker.rows().uploadedBytes()).isEqualTo(CHUNKED);
        assertStoredChunks(commit ? CHUNKED : 0);
        if (commit) {
            broker = broker.restarted();
            assertStoredChunks(CHUNKED);
            consumeAndExpectNoChunks("q", CHUNKED);
        }
    }

    @Test
    void isDeletedIfItsQueueGoesBetweenPrepareAndCommit() {
        broker.vpn.prepare(BRANCH, WorkUnit.publishing(upload())).orThrow();
        broker.administration.deleteEndpoint(EndpointKind.QUEUE, "q", -1);

        broker.vpn.commitPrepared(BRANCH).orThrow();

        assertStoredChunks(0);
    }

    @Test
    void isRedeliveredDeadLetteredAndRetriedAboveTheDefaultMessageSize() {
        int length = 11_000_000;
        broker.change("q", EndpointAttributes.MAX_REDELIVERY, 2L);
        LargeMessages.publish(broker.vpn, "q", length);
        try (ConsumerFlow flow = broker.bind("q")) {
            ConsumerSession session = flow.openSession();
            for (int attempt = 1; attempt <= 2; attempt++) {
                Delivery delivery = TestVpn.next(session);
                assertThat(verify(delivery.message().openBody())).isEqualTo(length);
                broker.vpn.fail(delivery).await().orThrow();
            }
        }

        assertThat(broker.spooled(DEAD)).isOne();
        assertStoredChunks(length);
        broker.administration.messages(EndpointKind.QUEUE, DEAD).retry("");
        assertStoredChunks(length);
        consumeAndExpectNoChunks("q", length);
    }

    @Test
    void isReplayedUntilTheReplayLogIsDeleted() {
        broker.administration.createReplayLog(
                "log",
                ReplayLogSettings.DEFAULTS.with(
                        Map.of("maxSpoolUsage", 100, "ingressEnabled", true, "egressEnabled", true)));
        LargeMessages.publish(broker.vpn, "q", CHUNKED);
        consume("q", CHUNKED);
        assertStoredChunks(CHUNKED);

        broker.replay().start(MANAGEMENT, EndpointKind.QUEUE, "q", ReplayRequest.from(new ReplayStart.Beginning()));
        assertStoredChunks(CHUNKED);
        consume("q", CHUNKED);

        broker.administration.deleteReplayLog("log", -1);
        assertStoredChunks(0);
    }

    @Test
    void isCopiedWhenAConsumerSendsItOn() {
        LargeMessages.publish(broker.vpn, "q", CHUNKED);
        try (ConsumerFlow flow = broker.bind("q")) {
            Delivery delivery = TestVpn.next(flow.openSession());
            broker.vpn
                    .commit(WorkUnit.acknowledging(delivery).publish(delivery.message()))
                    .orThrow();
            assertStoredChunks(CHUNKED);

            assertThatThrownBy(() -> verify(delivery.message().openBody())).hasMessageContaining("no longer stored");
        }
        consumeAndExpectNoChunks("q", CHUNKED);
    }

    @Test
    void ofADuplicateIsDeleted() {
        Message headers = Message.to(TopicName.queueTopic("q"))
                .publisher(new PublisherStamp("p", 1))
                .build();
        for (int i = 0; i < 2; i++) {
            broker.publish(LargeMessages.upload(broker.vpn, headers, CHUNKED)).orThrow();
        }

        assertStoredChunks(CHUNKED);
    }

    @ParameterizedTest
    @ValueSource(strings = {KeyProperties.DUPLICATE_ID, KeyProperties.SCHEDULE_KEY, "symbol"})
    void thatAKeyDropsOrReplacesInAnXaTransactionIsDeleted(String key) {
        broker.change("q", EndpointAttributes.LAST_VALUE_KEY, "symbol");
        Message headers = Message.to(TopicName.queueTopic("q"))
                .property(key, "a")
                .deliveryTimeMillis(key.equals(KeyProperties.SCHEDULE_KEY) ? broker.clock.millis() + 60_000 : 0)
                .build();
        broker.publish(LargeMessages.upload(broker.vpn, headers, CHUNKED)).orThrow();

        broker.vpn
                .prepare(BRANCH, WorkUnit.publishing(LargeMessages.upload(broker.vpn, headers, CHUNKED)))
                .orThrow();
        broker.vpn.commitPrepared(BRANCH).orThrow();

        assertStoredChunks(CHUNKED);
        broker.clock.advance(Duration.ofMinutes(1));
        consumeAndExpectNoChunks("q", CHUNKED);
    }

    @Test
    void staysReadableForItsConsumerWhenANewerValueArrives() {
        broker.change("q", EndpointAttributes.LAST_VALUE_KEY, "symbol");
        Message headers =
                Message.to(TopicName.queueTopic("q")).property("symbol", "a").build();
        broker.publish(LargeMessages.upload(broker.vpn, headers, CHUNKED)).orThrow();
        Delivery running = TestVpn.next(broker.consume("q"));

        broker.publish(headers).orThrow();
        Storage.assertBound(broker);

        assertThat(verify(running.message().openBody())).isEqualTo(CHUNKED);
        broker.acknowledge(running);
        assertStoredChunks(0);
    }

    @Test
    void isSharedWithACopyThatOutlivesTheOriginal() {
        broker.createQueue("copies");
        LargeMessages.publish(broker.vpn, "q", CHUNKED);
        Delivery original = TestVpn.next(broker.consume("q"));

        broker.administration.messages(EndpointKind.QUEUE, "copies").copyFrom("q", original.replicationGroupMsgId());
        broker.acknowledge(original);

        assertStoredChunks(CHUNKED);
        broker = broker.restarted();
        assertStoredChunks(CHUNKED);
        consumeAndExpectNoChunks("copies", CHUNKED);
    }

    @Test
    void isDeletedWhileASmallMessageKeepsItsEntry() {
        broker.createQueue("other");
        Message small = Message.to(TopicName.queueTopic("other")).text("stays").build();
        broker.vpn.commit(WorkUnit.publishing(small).publish(upload())).orThrow();

        consumeAndExpectNoChunks("q", CHUNKED);
    }

    @Test
    void cannotBeSentTwice() {
        Message message = upload();
        broker.publish(message).orThrow();

        assertRejected(WorkUnit.publishing(message), ErrorCode.NOT_STORED);
        message.discardUpload();

        assertStoredChunks(CHUNKED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"discarded", "idle", "restart"})
    void thatIsNeverSentIsDeleted(String cause) {
        Message message = upload();
        broker.backgroundTasks.runAll();
        assertThat(broker.rows().uploadedBytes()).isEqualTo(CHUNKED);

        switch (cause) {
            case "discarded" -> message.discardUpload();
            case "idle" -> broker.clock.advance(OpenUploads.IDLE_LIMIT.plusSeconds(1));
            default -> broker = broker.restarted();
        }

        assertStoredChunks(0);
        assertRejected(WorkUnit.publishing(message), ErrorCode.NOT_STORED);
    }

    @Test
    void endsEarlyAboveTheMessageSizeOfItsQueueOrTheQuotaOfItsVpn() {
        broker.change("q", EndpointAttributes.MAX_MSG_SIZE, 3_000_000L);
        assertThatThrownBy(() -> LargeMessages.upload(broker.vpn, "q", Integer.MAX_VALUE))
                .hasMessageContaining("maxMsgSize=3000000");

        broker.administration.changeVpn(broker.administration.vpn().settings().with(Map.of("maxMsgSpoolUsage", 2)), -1);
        assertThatThrownBy(this::upload).hasMessageContaining("maxMsgSpoolUsage");

        assertStoredChunks(0);
    }

    @Test
    void isDeletedAfterAChunkWithAnUnknownOutcome() {
        broker.rows().failNext(InMemoryVpnStore.Call.UPLOAD, InMemoryVpnStore.Fault.DONE_UNKNOWN);

        assertThatThrownBy(this::upload).hasMessageContaining("not stored");

        assertStoredChunks(0);
    }

    @Test
    void withAWrongChunkFailsItsReader() {
        Message message = upload();
        broker.publish(message).orThrow();
        broker.rows()
                .appendUpload(Objects.requireNonNull(message.largeBody()).id().upload(), 2, new byte[77]);

        Message received = TestVpn.next(broker.consume("q")).message();

        assertThatThrownBy(received::body).hasMessageContaining("checksum");
    }

    @Test
    void thatCannotBeLoadedDuringAnOutageIsDeliveredAgainUncounted() throws Exception {
        LargeMessages.publish(broker.vpn, "q", CHUNKED);
        ConsumerFlow flow = broker.bind("q");
        CompletableFuture<Delivery> loaded = new CompletableFuture<>();
        CompletableFuture<RuntimeException> error = new CompletableFuture<>();
        AtomicReference<CreditReceiver> receiver = new AtomicReference<>();
        ConsumerHandler handler = new ConsumerHandler() {
            @Override
            public void onDelivery(Delivery delivery) {
                broker.rows().failReads(!error.isDone());
                if (Objects.requireNonNull(receiver.get()).loadBody(delivery) == null) {
                    loaded.complete(delivery);
                }
            }

            @Override
            public void onError(RuntimeException cause) {
                broker.rows().failReads(false);
                error.complete(cause);
            }

            @Override
            public void onIdle() {}

            @Override
            public void onEnd(FlowEnd end) {}
        };
        try (CreditReceiver opened = CreditReceiver.of(
                broker.vpn, flow, flow.openSession(), ForkJoinPool.commonPool(), handler, WaitPolicy.NONE)) {
            receiver.set(opened);
            opened.addCredit(1);

            assertThat(error.get()).hasMessageContaining("could not be read");
            assertThat(loaded.get().deliveryCount()).isOne();
            assertThat(loaded.get().message().body().length).isEqualTo(CHUNKED);
        }
    }

    @Test
    void forATopicIsKeptInOnePieceOrRefused() {
        Message headers = Message.to(TopicName.of("t")).build();

        assertThat(LargeMessages.upload(broker.vpn, headers, CHUNKED).largeBody())
                .isNull();
        assertThatThrownBy(() -> LargeMessages.upload(broker.vpn, headers, LargeMessages.ONLY_STREAMED))
                .hasMessageContaining("send a larger message to a queue");
        assertThat(broker.rows().uploadedBytes()).isZero();
    }

    private Message upload() {
        return LargeMessages.upload(broker.vpn, "q", CHUNKED);
    }

    private void assertRejected(WorkUnit unit, ErrorCode code) {
        assertThat(broker.vpn.commit(unit))
                .isInstanceOfSatisfying(
                        CommitOutcome.Rejected.class,
                        rejected -> assertThat(rejected.code()).isEqualTo(code));
    }

    private void consume(String queue, int length) {
        try (ConsumerFlow flow = broker.bind(queue)) {
            Delivery delivery = TestVpn.next(flow.openSession());
            assertThat(verify(delivery.message().openBody())).isEqualTo(length);
            broker.acknowledge(delivery);
        }
    }

    private void consumeAndExpectNoChunks(String queue, int length) {
        consume(queue, length);
        assertStoredChunks(0);
    }

    private void assertStoredChunks(long bytes) {
        Awaitility.await().pollInSameThread().pollDelay(Duration.ZERO).untilAsserted(() -> {
            Storage.assertBound(broker);
            assertThat(broker.rows().uploadedBytes()).isEqualTo(bytes);
        });
    }
}
