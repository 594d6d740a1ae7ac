package io.reprise.broker.engine.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.TemporaryEndpoint;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicName;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the bytes, statements and commits of workloads that {@link StorageScalingTest} times. */
class StorageWorkTest {
    private static final String KIB = "x".repeat(1_024);

    private TestVpn broker = TestVpn.start().withoutHistory();

    @BeforeEach
    void createQueues() {
        broker.createQueue("sparse", "sparse");
        broker.createQueue("dense", "dense");
    }

    @AfterEach
    void close() {
        broker.close();
    }

    /** Publishes to the sparse queue at every {@code gap}-th id, and to the dense one in between. */
    private void fill(int messages, int gap, int perTransaction, String text) {
        Message sparse = TestVpn.message("sparse", text);
        Message dense = TestVpn.message("dense", text);
        for (int first = 0; first < messages; first += perTransaction) {
            WorkUnit unit = new WorkUnit();
            for (int i = first; i < first + perTransaction; i++) {
                unit.publish(i % gap == gap / 2 ? sparse : dense);
            }
            broker.vpn.commit(unit).orThrow();
        }
    }

    private void restart() {
        broker.drainForStop(TestVpn.SOON);
        broker = broker.restarted();
        broker.awaitCommitter();
        broker.script.bytesRead.set(0);
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 200, 500})
    void aSparseBacklogReadsLittleOfOtherQueues(int perTransaction) {
        fill(3_000, 500, perTransaction, KIB);
        restart();

        assertThat(broker.drain(broker.consume("sparse"))).hasSize(6).containsOnly(KIB);
        assertThat(broker.script.bytesRead.get() / 6).isLessThan(20_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 10})
    void aConsumerThatKeepsUpDoesNotReadLargeBodiesBack(int perTransaction) {
        String text = KIB.repeat(1_000 / perTransaction);
        fill(perTransaction, 1, perTransaction, text);
        broker.script.bytesRead.set(0);

        assertThat(broker.drain(broker.consume("sparse")))
                .hasSize(perTransaction)
                .containsOnly(text);
        assertThat(broker.script.bytesRead.get()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 100})
    void aDenseBacklogIsReadInLargeSteps(int perTransaction) {
        fill(600, 1, perTransaction, KIB);
        restart();
        AtomicInteger reads = new AtomicInteger();
        broker.script.onRead(reads::incrementAndGet);

        assertThat(broker.drain(broker.consume("sparse"))).hasSize(600);
        assertThat(reads.get()).isLessThan(15);
    }

    @Test
    void drainingASparseBacklogRecordsDeliveryProgressOnlyOnce() {
        fill(11_000, 1_100, 1_100, "");
        restart();
        long before = broker.lastCommitNo();

        assertThat(broker.drain(broker.consume("sparse"))).hasSize(10);
        assertThat(broker.entriesFrom(before + 1))
                .flatMap(EntryHead::effects)
                .filteredOn(Effect.Horizon.class::isInstance)
                .hasSize(1);
    }

    @Test
    void oneRunCompactsManyLogRowsInFewTransactions() {
        fill(2_000, 20, 20, KIB);

        deleteDenseAndCompact();

        assertThat(broker.rows().log()).allMatch(entry -> entry.bodyBytes() < 2_000);
        assertThat(broker.script.rewrites.get()).isLessThan(5);
        restart();
        assertThat(broker.drain(broker.consume("sparse"))).hasSize(100).containsOnly(KIB);
    }

    @Test
    void aMessageIsReadableAfterCompactionMadeItsCachedMetadataStale() {
        fill(200, 100, 200, KIB);
        restart();
        ConsumerSession session = broker.consume("sparse");
        broker.acknowledge(TestVpn.next(session));

        deleteDenseAndCompact();

        assertThat(broker.script.rewrites.get()).isOne();
        assertThat(broker.drain(session)).containsExactly(KIB);
    }

    private void deleteDenseAndCompact() {
        broker.administration.deleteEndpoint(EndpointKind.QUEUE, "dense", -1);
        broker.checkpointWholeLog();
        broker.vpn.live().snapshot(TopicName.of("none")); // compaction needs topic fan-out to have caught up
        broker.backgroundTasks.runAll();
    }

    @Test
    void anEndpointChangeDoesNotLockOtherQueues() throws Exception {
        Field monitor = EndpointDispatch.class.getDeclaredField("monitor");
        monitor.setAccessible(true);

        synchronized (monitor.get(broker.core().dispatch().endpoint(broker.endpointId("dense")))) {
            Future<TemporaryEndpoint> created =
                    broker.inBackground(() -> broker.createTemporary(new TemporaryRequest.Queue()));

            assertThat(created).succeedsWithin(Duration.ofMinutes(1));
        }
    }

    @Test
    void readingOneRetainedMessageReadsOnlyItsOwnLogRow() {
        for (int i = 0; i < 50; i++) {
            broker.publish(Message.to(TopicName.of("s/" + i))
                            .retained(true)
                            .text(KIB)
                            .build())
                    .orThrow();
        }
        restart();

        for (int i = 0; i < 3; i++) {
            assertThat(broker.vpn.live().snapshot(TopicName.of("s/" + i))).isPresent();
        }

        assertThat(broker.script.bytesRead.get()).isLessThan(4_000);
    }
}
