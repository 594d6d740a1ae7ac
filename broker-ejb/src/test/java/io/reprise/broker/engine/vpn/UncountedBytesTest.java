package io.reprise.broker.engine.vpn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.ScriptedStore;
import io.reprise.broker.engine.live.LiveStore.DirectSnapshot;
import io.reprise.broker.engine.maintenance.Storage;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.management.ReplayLogAttributes;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.spi.memory.MemoryUse;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Memory and disk stay bounded for bytes that are easily left uncounted: headers, non-ASCII properties, and large bodies that are
 * uploaded to the database before their commit. "Charged" means counted against the memory budget.
 */
class UncountedBytesTest {
    private static final int CHARACTERS = 50_000;

    /** Each character takes two bytes on the heap and three on disk. */
    private static final String TEXT = "\u4e2d".repeat(CHARACTERS);

    private static final int UPLOADED_BYTES = 400_000;

    private static MessageBuilder withTextIn(String field) {
        MessageBuilder message = Message.to(TopicName.of("t"));
        return field.equals("header") ? message.correlationId(TEXT) : message.property("text", TEXT);
    }

    @ParameterizedTest
    @CsvSource({"header,DIRECT", "header,PERSISTENT", "property,DIRECT", "property,PERSISTENT"})
    void aSlowSubscriberIsChargedForHeadersAndProperties(String field, DeliveryMode mode) {
        LiveRequest request = LiveRequest.of(List.of(TopicFilter.of("t")), new LiveStart.Nothing(), "slow");
        try (InMemoryBroker engine = InMemoryBroker.start(InstantSource.system(), settings -> settings);
                LiveSubscription unused = engine.vpn().live().subscribe(request, () -> {})) {
            Message message = withTextIn(field).deliveryMode(mode).build();
            if (mode == DeliveryMode.DIRECT) {
                engine.vpn().live().publish(message);
            } else {
                engine.vpn().commit(WorkUnit.publishing(message)).orThrow();
            }

            assertCharged(engine, MemoryUse.LIVE);
        }
    }

    @Test
    void aRetainedAndADelayedMessageAreChargedForTheirHeaders() {
        try (InMemoryBroker engine = InMemoryBroker.start(InstantSource.system(), settings -> settings)) {
            MessageBuilder delayed = withTextIn("header").deliveryTimeMillis(System.currentTimeMillis() + 3_600_000);
            engine.vpn()
                    .live()
                    .publish(delayed.deliveryMode(DeliveryMode.DIRECT).build());
            assertCharged(engine, MemoryUse.QUEUED);

            MessageBuilder retained = withTextIn("header").retained(true);
            engine.vpn().commit(WorkUnit.publishing(retained.build())).orThrow();
            // The read cache holds the message too.
            await().atMost(TestVpn.SOON)
                    .until(() -> MemoryBudget.of(engine.broker()).usedBytes(MemoryUse.CACHE) >= 5L * CHARACTERS);
        }
    }

    private static void assertCharged(InMemoryBroker engine, MemoryUse use) {
        await().atMost(TestVpn.SOON)
                .untilAsserted(() -> assertThat(MemoryBudget.of(engine.broker()).usedBytes(use))
                        .isGreaterThanOrEqualTo(2L * CHARACTERS));
    }

    @ParameterizedTest
    @ValueSource(strings = {"header", "property"})
    void theHistoryKeepsNoMoreOnDiskThanItsLimit(String field) {
        long limitBytes = 2_000_000;
        try (TestVpn broker = TestVpn.start()) {
            broker.administration.changeVpn(
                    broker.administration.vpn().settings().with(VpnAttributes.MAX_CACHE_BYTES, limitBytes), -1);
            for (int i = 0; i < 50; i++) {
                broker.publish(withTextIn(field).build()).orThrow();
            }

            assertThat(Storage.assertBound(broker).storedBytes()).isBetween(limitBytes / 2, 2 * limitBytes);
        }
    }

    @Test
    void uploadedMessagesThatWaitForTheirCommitAreCharged() throws InterruptedException {
        int budgetBytes = 8 << 20;
        try (TestVpn broker = TestVpn.start(settings -> settings.withMemoryBytes(budgetBytes))) {
            ScriptedStore.Gate gate = broker.holdCommitter();
            Thread publisher = new Thread(() -> IntStream.range(0, 30).forEach(i -> broker.vpn.submit(upload())));
            publisher.start();

            await().until(() -> !publisher.isAlive() || publisher.getState() == Thread.State.TIMED_WAITING);
            int waiting = broker.core().waitingOperations();
            gate.open();
            publisher.join();

            assertThat(waiting).isLessThanOrEqualTo(budgetBytes / 2 / UPLOADED_BYTES + 1);
        }
    }

    @Test
    void uploadedMessagesThatWaitForTheReplayLogCountTowardsTheInputQueueLimit() {
        try (TestVpn broker =
                TestVpn.start(settings -> settings.withIntakeKib(1_024).withReplayLogWait(Duration.ofHours(1)))) {
            broker.administration.createReplayLog(
                    "log",
                    ReplayLogSettings.DEFAULTS
                            .with(ReplayLogAttributes.MAX_SPOOL_USAGE, 1L)
                            .with(ReplayLogAttributes.INGRESS_ENABLED, true));
            broker.reserveLogSpace(900_000);
            IntStream.range(0, 3).forEach(i -> broker.vpn.submit(upload()));

            assertThat(broker.inBackground(() -> broker.vpn.commit(upload())))
                    .succeedsWithin(TestVpn.SOON)
                    .isInstanceOfSatisfying(
                            CommitOutcome.Rejected.class,
                            rejected -> assertThat(rejected.code()).isEqualTo(ErrorCode.REPLAY_LOG_QUOTA_EXCEEDED));
        }
    }

    @Test
    void aFlushThatFailsHalfwayLeavesNoUpload() throws InterruptedException {
        Message large = upload().publishes().get(0);
        Message failing =
                Message.to(TopicName.of("u")).property("unencodable", List.of()).build();
        try (TestVpn broker = TestVpn.start()) {
            assertThatException()
                    .isThrownBy(() -> broker.liveStore().prepare(List.of(snapshot(large), snapshot(failing))));

            broker.backgroundTasks.awaitIdle();
            assertThat(broker.rows().uploadedBytes()).isZero();
        }
    }

    private static DirectSnapshot snapshot(Message message) {
        return new DirectSnapshot(message, SubjectPosition.NONE, 0, 0, 0);
    }

    private static WorkUnit upload() {
        return WorkUnit.publishing(
                Message.to(TopicName.of("t")).bytes(new byte[UPLOADED_BYTES]).build());
    }
}
