package io.reprise.broker.engine.replay;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.fixture.ScalingBroker;
import io.reprise.broker.engine.state.Recovery;
import io.reprise.broker.engine.state.SyntheticLog;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.ReplayLogAttributes;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.LoggedMessage;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.replay.RestorePointRequest;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Nothing that a VPN does costs in proportion to its replay log. See {@link SyntheticLog} for the data. */
@Tag("bench")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LargeLogScalingTest {
    private static final long MAX_COMMITS = Long.getLong("bench.logCommits", 100_000_000);

    /** More than a run deletes. */
    private static final int ROWS = 250_000;

    private static final int OPENS = 5;
    private static final Duration PERIOD = Duration.ofSeconds(4);

    private final ScalingBroker broker = new ScalingBroker(ScalingBroker.Data.TIDY);
    private long commits;

    @BeforeEach
    void configure() {
        ReplayLogs.enable(administration());
        setQuota(10_000);
        broker.engine().createQueue("waiting");
    }

    @AfterEach
    void close() {
        broker.close();
    }

    static IntStream sizes() {
        return IntStream.of(250_000, 2_500_000).filter(size -> size <= MAX_COMMITS);
    }

    @ParameterizedTest
    @MethodSource("sizes")
    @Order(1)
    void noTaskHoldsUpASend(int size) throws Exception {
        growTo(size, ROWS);
        report(
                "log_entry, B a commit",
                (double) broker.logFileBytes() / broker.query("SELECT COUNT(*) FROM log_entry"));
        report(
                "of which head and body",
                (double) broker.core().entries().storage().storedBytes() / size);
        report("entry_block, B a commit", (double) broker.query("SELECT SUM(LENGTH(content)) FROM entry_block") / size);
        long quotaMegabytes = (long) size * SyntheticLog.MESSAGE_BYTES / 900_000;
        setQuota(quotaMegabytes);
        addedWaitMillis(LargeLogScalingTest::letTimePass); // warm-up

        double replayKilobytes = report("replay of the last ten, kB read", replayLastTen() / 1e3);
        report("added wait without a point, ms", addedWaitMillis(LargeLogScalingTest::letTimePass));
        double idle = report("idle without a point, % of a core", idlePercent());
        broker.engine()
                .broker
                .replay()
                .restorePoints(Caller.management(Broker.DEFAULT_VPN))
                .create(RestorePointRequest.named("nightly"));
        double withPoint = report("added wait with a point, ms", addedWaitMillis(LargeLogScalingTest::letTimePass));
        double idleWithPoint = report("idle with a point, % of a core", idlePercent());
        double lowering = report("added wait while the quota is lowered, ms", addedWaitMillis(() -> {
            report("lowering the quota to a half, ms", 1e3 * ScalingBroker.seconds(() -> setQuota(quotaMegabytes / 2)));
            report("rows deleted a second", 5e4 / ScalingBroker.seconds(() -> awaitDeleted(50_000)));
        }));
        double deleting = report("added wait while the log is deleted, ms", addedWaitMillis(() -> {
            administration().deleteReplayLog(ReplayLogs.NAME, -1);
            letTimePass();
        }));

        assertThat(idleWithPoint - idle).isLessThan(1);
        assertThat(List.of(withPoint, lowering, deleting)).allMatch(millis -> millis < 100);
        assertThat(replayKilobytes).isLessThan(1_000);
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void hundredMillionCommitsNeedLittleHeapAndOpenQuickly() throws SQLException {
        double emptyBytes = ScalingBroker.heapBytes();
        List<Double> openMillis = new ArrayList<>();
        for (long size = 1_000_000; size <= MAX_COMMITS; size *= 10) {
            growTo(size, 0);
            openMillis.add(measureOpening());
            long lastMsgId = broker.core().summary().lastMsgId();
            // Fills the cache of segments.
            double seconds = ScalingBroker.seconds(() -> LongStream.range(0, 100)
                    .forEach(part -> assertThat(broker.core()
                                    .entries()
                                    .find(1 + part * lastMsgId / 100)
                                    .exists())
                            .isTrue()));
            report("reading a segment, ms", seconds * 10);

            assertThat(report("heap, MB", (ScalingBroker.heapBytes() - emptyBytes) / 1e6))
                    .isLessThan(100);
        }
        report("lowering the quota to 1 MB, ms", 1e3 * ScalingBroker.seconds(() -> setQuota(1)));

        assertThat(openMillis).allMatch(millis -> millis < 2 * openMillis.get(0));
    }

    /** Returns the median time of an engine's start, after as many to warm up. */
    private double measureOpening() throws SQLException {
        long sentBefore = sentBytes();
        double[] seconds = DoubleStream.generate(broker::reopen)
                .limit(2 * OPENS)
                .skip(OPENS)
                .sorted()
                .toArray();
        report("opening, kB read", (sentBytes() - sentBefore) / 2e3 / OPENS);
        report(
                "of which recovery, ms",
                ScalingBroker.micros(
                                0.5, OPENS, () -> Recovery.recover(broker.core().store()))
                        / 1e3);
        return report("opening, ms", 1e3 * seconds[OPENS / 2]);
    }

    private void growTo(long size, long withRows) {
        long queueId = broker.core().endpoint(EndpointKind.QUEUE, "waiting").id();
        broker.reopen(database -> SyntheticLog.append(
                database.jdbcUrl(), database.user(), database.password(), queueId, size - commits, withRows));
        commits = size;
        assertThat(administration().replayLog().status().messages()).isEqualTo(size);
    }

    /** Does what {@code reprise replay start} does, a dry run and the start, and consumes the copies. Returns the bytes read. */
    private long replayLastTen() throws SQLException {
        broker.engine().createQueue("late", SyntheticLog.TOPIC);
        LoggedMessage eleventh =
                administration().replayLog().before(Long.MAX_VALUE, 11).get(10);
        ReplayRequest request = ReplayRequest.from(new ReplayStart.AfterMessage(eleventh.id()));
        long sentBefore = sentBytes();
        assertThat(broker.engine()
                        .replay()
                        .preview(MANAGEMENT, EndpointKind.QUEUE, "late", request)
                        .matchingMsgs())
                .isEqualTo(10);
        broker.engine().replay().start(MANAGEMENT, EndpointKind.QUEUE, "late", request);
        broker.drain("late", 10, 1);
        Awaitility.await()
                .until(() -> broker.engine()
                                .replay()
                                .status(MANAGEMENT, EndpointKind.QUEUE, "late")
                                .state()
                        == ReplayState.COMPLETE);
        administration().removeSubscription(EndpointKind.QUEUE, "late", TopicFilter.of(SyntheticLog.TOPIC));
        return sentBytes() - sentBefore;
    }

    /**
     * Sends one message after another during the work, beside plain inserts as a control. Returns by how much the slowest send exceeded
     * two of the slowest inserts: a send can wait for the entry that is being written, and then for its own. A refused send fails the test.
     */
    private double addedWaitMillis(Runnable work) {
        CompletableFuture<Void> running = CompletableFuture.runAsync(work);
        CompletableFuture<Double> control = CompletableFuture.supplyAsync(
                () -> broker.slowestInsertSeconds(running::isDone), task -> new Thread(task).start());
        double slowest = 0;
        while (!running.isDone()) {
            slowest = Math.max(
                    slowest,
                    ScalingBroker.seconds(() -> broker.engine()
                            .vpn
                            .commit(WorkUnit.publishing(SyntheticLog.message()))
                            .orThrow()));
        }
        running.join();
        return report("slowest send, ms", 1e3 * slowest)
                - 2 * report("slowest insert without the broker, ms", 1e3 * control.join());
    }

    private void awaitDeleted(int rows) {
        long target = deletedRows() + rows;
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> deletedRows() >= target);
    }

    private long deletedRows() {
        return broker.core().summary().lastCommitNo() - broker.core().entries().entries();
    }

    /** Counts the JVM's own threads, without its compilers. */
    private static double idlePercent() {
        Awaitility.await().pollDelay(Duration.ofSeconds(2)).until(() -> true);
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long[] ids = threads.getAllThreadIds();
        long[] before = Arrays.stream(ids).map(threads::getThreadCpuTime).toArray();
        letTimePass();
        return 100.0
                * IntStream.range(0, ids.length)
                        .mapToLong(i -> Math.max(0, threads.getThreadCpuTime(ids[i]) - before[i]))
                        .sum()
                / PERIOD.toNanos();
    }

    private static void letTimePass() {
        Awaitility.await().pollDelay(PERIOD).until(() -> true);
    }

    private long sentBytes() throws SQLException {
        return broker.query(
                "SELECT VARIABLE_VALUE FROM information_schema.GLOBAL_STATUS WHERE VARIABLE_NAME = 'BYTES_SENT'");
    }

    private void setQuota(long megabytes) {
        ReplayLogSettings settings =
                administration().replayLogView().orElseThrow().settings();
        administration()
                .changeReplayLog(ReplayLogs.NAME, settings.with(ReplayLogAttributes.MAX_SPOOL_USAGE, megabytes), -1);
    }

    private AdministrationSpi administration() {
        return broker.engine().administration;
    }

    private double report(String label, double value) {
        return ScalingBroker.report(commits + " commits, " + label, value);
    }
}
