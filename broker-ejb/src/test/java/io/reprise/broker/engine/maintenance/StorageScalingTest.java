package io.reprise.broker.engine.maintenance;

import static io.reprise.broker.engine.fixture.ScalingBroker.heapBytes;
import static io.reprise.broker.engine.fixture.ScalingBroker.micros;
import static io.reprise.broker.engine.fixture.ScalingBroker.report;
import static io.reprise.broker.engine.fixture.ScalingBroker.seconds;
import static io.reprise.broker.engine.fixture.ScalingBroker.toQueue;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ScalingBroker;
import io.reprise.broker.engine.fixture.TestSettings;
import io.reprise.broker.engine.log.CommitBlock;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.PublisherStamp;
import io.reprise.broker.model.testing.Seeds;
import io.reprise.broker.model.topic.TopicName;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Measures storage operations at one size and at ten times that size; see docs/design/BENCHMARK.md. */
@Tag("bench")
@ParameterizedClass
@EnumSource(ScalingBroker.Data.class)
@Timeout(1_200)
class StorageScalingTest {
    private final ScalingBroker broker;
    private final Random random = new Random(Seeds.seed());

    StorageScalingTest(ScalingBroker.Data data) {
        broker = new ScalingBroker(data);
    }

    @AfterEach
    void close() {
        broker.close();
    }

    @Test
    void aSparseBacklogDrainsAsFastWithTenTimesTheGap() throws SQLException {
        broker.engine().createQueue("other");
        sparse("warm-up", 100, 800);

        double small = sparse("small", 200, 200);

        assertThat(sparse("large", 2_000, 200)).isLessThan(2 * small);
    }

    private double sparse(String queue, int gap, int messages) throws SQLException {
        String sent = "SELECT variable_value FROM information_schema.global_status WHERE variable_name = 'BYTES_SENT'";
        broker.engine().createQueue(queue);
        broker.publish(
                messages * gap,
                100,
                i -> toQueue(i % gap == 0 ? queue : "other", 1_024).build());
        broker.reopen();
        long before = broker.query(sent);
        double micros = broker.drain(queue, messages, 1);
        report("gap " + gap + ", KB read per message", (broker.query(sent) - before) / 1e3 / messages);
        return report("gap " + gap + ", us per message", micros);
    }

    @Test
    void compactionTakesNoLongerPerLogRowWithTenTimesTheRows() {
        broker.engine().createQueue("kept");
        double small = compaction(500);

        assertThat(compaction(5_000)).isGreaterThan(small / 2).isGreaterThan(500);
    }

    private double compaction(int entries) {
        broker.engine().createQueue("other");
        broker.publish(
                entries * 20,
                20,
                i -> toQueue(i % 20 == 0 ? "kept" : "other", 1_024).build());
        long last = broker.core().summary().lastMsgId();
        broker.publish(CommitBlock.ENTRIES, 1, i -> toQueue("other", 0).build());
        broker.engine().administration.deleteEndpoint(EndpointKind.QUEUE, "other", -1);
        return report(
                entries + " entries, compacted per s",
                entries
                        / seconds(() -> Awaitility.await()
                                .atMost(Duration.ofSeconds(15))
                                .until(() -> broker.core().entries().find(last).bodyBytes() < 2_000)));
    }

    @Test
    void databaseSizeStopsGrowingUnderSustainedLoad() throws IOException {
        broker.engine().createQueue("q");
        Message message = toQueue("q", 1_024).build();
        int partSeconds = Integer.getInteger("bench.reclaimSeconds", 40) / 4;
        long[] fileBytes = new long[4];
        long messages = 0;
        for (int part = 0; part < fileBytes.length; part++) {
            long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(partSeconds);
            for (messages = 0; System.nanoTime() < end; messages += 10_000) {
                CompletableFuture<Void> sending =
                        CompletableFuture.runAsync(() -> broker.publish(10_000, 100, i -> message));
                broker.drain("q", 10_000, 100);
                sending.join();
            }
            fileBytes[part] = broker.logFileBytes();
            report("sustained, messages per s", (double) messages / partSeconds);
            report("sustained, entries", (double) broker.core().entries().entries());
            report("sustained, table file, MB", fileBytes[part] / 1e6);
        }

        assertThat(fileBytes[3] - fileBytes[1]).as("growth in the second half").isLessThan(2 * messages * 1_024 / 10);
    }

    @Test
    void publisherIdsDoNotSlowSendsAndThoseBeyondTheLimitAreDeleted() {
        long empty = heapBytes();
        double small = newPublishers(30_000);
        double large = newPublishers(270_000);
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> publisherRows() == 300_000);
        broker.reopen();
        report("heap per publisher id, B", (heapBytes() - empty) / 300_000.0);

        broker.configure(TestSettings.defaults("scaling").withMaxPublisherIds(30_000));

        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(500))
                .until(() -> publisherRows() == 30_000);
        assertThat(large).isLessThan(2 * small);
    }

    private long publisherRows() throws SQLException {
        return broker.query("SELECT COUNT(*) FROM publisher_sequence");
    }

    private double newPublishers(int count) {
        return report(
                count + " more publisher ids, us per send",
                micros(
                                0.5,
                                count / 200,
                                () -> broker.publish(
                                        100,
                                        100,
                                        i -> Message.to(TopicName.of("t"))
                                                .publisher(new PublisherStamp(
                                                        new UUID(random.nextLong(), i).toString(), 1))
                                                .build()))
                        / 100);
    }

    @Test
    void subscribingTakesNoLongerWithAMillionSubjects() throws SQLException {
        broker.configure(TestSettings.defaults("scaling").withBacklogMemoryBytes(700_000_000));
        long empty = heapBytes();
        double small = subjects(0, 100_000);
        snapshotP99(100_000);
        double large = subjects(100_000, 1_000_000);
        report("heap per subject, B", (heapBytes() - empty) / 1e6);
        double warm = snapshotP99(1_000_000);
        report("reopen, s", broker.reopen());
        report("heap per subject, B", (heapBytes() - empty) / 1e6);

        double cold = snapshotP99(1_000_000);
        // The cache holds only some of a million snapshots, so the slowest subscribers also wait for the database.
        double control = report("reading a row without the broker, p99, us", broker.rowReadMicros(0.99, 10_000));

        assertThat(Math.max(warm, cold) - control).isLessThan(1_000);
        assertThat(large).isLessThan(2 * small);
    }

    private double subjects(int from, int to) {
        broker.publish(
                to - from,
                100,
                i -> Message.to(TopicName.of(subject(from + i)))
                        .retained(true)
                        .bytes(new byte[100])
                        .build());
        return report(
                to + " subjects, wildcard, us",
                micros(
                        0.5,
                        Integer.getInteger("bench.wildcards", 1_000),
                        () -> subscribe("/Stocks/*/" + (to - 1 - random.nextInt(50_000)))));
    }

    private double snapshotP99(int subjects) {
        return report(
                subjects + " subjects, snapshot p99, us",
                micros(
                        0.99,
                        Integer.getInteger("bench.subscribes", 20_000),
                        () -> subscribe(subject(random.nextInt(subjects)))));
    }

    private static String subject(int number) {
        return "/Stocks/" + number % 100 + "/" + number;
    }

    private void subscribe(String filter) {
        Semaphore ready = new Semaphore(0);
        LiveRequest request = LiveRequest.of(TestVpn.filters(filter), new LiveStart.Snapshot(), "scaling");
        try (LiveSubscription stream = broker.engine().vpn.live().subscribe(request, ready::release)) {
            ready.acquireUninterruptibly();
            assertThat(stream.poll()).isInstanceOf(LiveEvent.Received.class);
        }
    }

    @Test
    void aTemporaryQueueTakesNoLongerWithTenTimesTheQueues() {
        double small = temporaryQueue(0, 2_000);

        assertThat(temporaryQueue(2_000, 20_000)).isLessThan(2 * small);
    }

    private double temporaryQueue(int from, int to) {
        broker.createQueues("q", from, to);
        return report(
                to + " queues, temporary queue, us",
                micros(
                        0.5,
                        200,
                        () -> broker.engine()
                                .createTemporary(new TemporaryRequest.Queue())
                                .close()));
    }
}
