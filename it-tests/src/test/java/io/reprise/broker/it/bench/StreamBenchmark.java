package io.reprise.broker.it.bench;

import com.sun.management.UnixOperatingSystemMXBean;
import io.reprise.broker.it.bench.SubjectLoad.PublishQos;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Row {@code live-streams}: measures the delivery latency to many live subscribers that use server-sent events. A
 * missing or duplicate delivery fails the run. See docs/benchmarks.md.
 */
final class StreamBenchmark {
    static final String ROW = "live-streams";

    private static final int SUBJECTS = 100;
    private static final double DELIVERIES_PER_SECOND = 1_000;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    /** An allowance for the other files that the client or the server has open. */
    private static final int OTHER_FILES = 2_000;

    private static final int FAULTS_SHOWN = 10;

    private final PrintStream out = System.out;
    private final BenchOptions options;
    private final StreamServer server;
    private final Report report;
    private final int subjects;
    private final SubjectLoad load;

    private StreamBenchmark(BenchOptions options, StreamServer server, Report report) {
        this.options = options;
        this.server = server;
        this.report = report;
        this.subjects = Math.min(SUBJECTS, options.streams());
        this.load = new SubjectLoad(server.client(), subjects);
    }

    /**
     * Starts a server in the folder and runs the benchmark.
     *
     * @throws IllegalStateException if the open file limit is too low, or a delivery is missing
     */
    static void run(BenchOptions options, Path folder, Report report) throws Exception {
        checkOpenFiles(options.streams());
        try (StreamServer server = StreamServer.start(folder, options, options.streams())) {
            StreamBenchmark benchmark = new StreamBenchmark(options, server, report);
            benchmark.warmUp();
            benchmark.measure();
        }
    }

    /**
     * Checks this process's limit, which the server inherits. The JVM raises the soft limit to the hard limit at
     * start-up.
     */
    private static void checkOpenFiles(int streams) {
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system) {
            long limit = system.getMaxFileDescriptorCount();
            if (limit < streams + OTHER_FILES) {
                throw new IllegalStateException(
                        "A process may have only %d files open here (ulimit -n), %d streams want %d: raise that, or lower -Dbench.streams"
                                .formatted(limit, streams, streams + OTHER_FILES));
            }
        }
    }

    /** Runs the same load on a few streams, so that the server's code is loaded and compiled before the measurement. */
    private void warmUp() throws Exception {
        try (SubjectStreams streams = server.openStreams(subjects, subjects)) {
            awaitLive(streams);
            for (PublishQos qos : PublishQos.values()) {
                deliver("warm-up", streams, qos);
            }
        }
    }

    private void measure() throws Exception {
        long bytesBefore = server.usedBytes();
        int threadsBefore = server.threads();
        long startNanos = System.nanoTime();
        try (SubjectStreams streams = server.openStreams(options.streams(), subjects)) {
            awaitLive(streams);
            double seconds = (System.nanoTime() - startNanos) / 1e9;
            out.printf(
                    Locale.ROOT,
                    "%s  %d streams on %d subjects live in %.1f s; %.1f KB of the server's heap a stream; its threads %d before, %d after; load %.1f%n",
                    ROW,
                    streams.size(),
                    subjects,
                    seconds,
                    (server.usedBytes() - bytesBefore) / 1024.0 / streams.size(),
                    threadsBefore,
                    server.threads(),
                    systemLoad());
            for (int round = 1; round <= options.rounds(); round++) {
                for (PublishQos qos : PublishQos.values()) {
                    record(qos, deliver("round " + round, streams, qos));
                }
            }
            out.printf("%s  %d threads of the server at the end%n", ROW, server.threads());
        }
    }

    private void record(PublishQos qos, LoadResult measured) {
        String row = qos == PublishQos.GUARANTEED ? ROW : ROW + "-standard";
        report.add(row + "-p50", "µs", Report.REPRISE, measured.p50Micros());
        report.add(row + "-p99", "µs", Report.REPRISE, measured.p99Micros());
    }

    private LoadResult deliver(String round, SubjectStreams streams, PublishQos qos) throws Exception {
        long before = expectedDeliveries(streams.size());
        load.run(qos, DELIVERIES_PER_SECOND * subjects / streams.size(), options.window());
        long expected = expectedDeliveries(streams.size()) - before;
        StreamMetrics metrics = streams.metrics();
        boolean complete = awaitCondition(() -> metrics.received() >= expected);
        long[] nanos = metrics.takeLatencies();
        LoadResult measured =
                LoadResult.of(nanos.length / (double) options.window().toSeconds(), new long[][] {nanos});
        out.printf(
                Locale.ROOT,
                "%s  %s  %-10s %d deliveries asked (%.0f/s), %d received; p50 %.0f µs, p99 %.0f µs, most %.0f µs; load %.1f%n",
                round,
                ROW,
                qos.name().toLowerCase(Locale.ROOT),
                expected,
                expected / (double) options.window().toSeconds(),
                nanos.length,
                measured.p50Micros(),
                measured.p99Micros(),
                Arrays.stream(nanos).max().orElse(0) / 1e3,
                systemLoad());
        check(streams, complete);
        return measured;
    }

    /**
     * Returns the number of deliveries that all messages published so far should cause on the given number of streams.
     */
    private long expectedDeliveries(int streams) {
        long expected = 0;
        for (int subject = 0; subject < subjects; subject++) {
            int subscribers = streams / subjects + (subject < streams % subjects ? 1 : 0);
            expected += load.published(subject) * subscribers;
        }
        return expected;
    }

    private void awaitLive(SubjectStreams streams) {
        boolean live = awaitCondition(() -> streams.metrics().live() == streams.size());
        if (!live) {
            out.printf(
                    "%s  only %d of %d streams are live%n",
                    ROW, streams.metrics().live(), streams.size());
        }
        check(streams, live);
    }

    private static void check(SubjectStreams streams, boolean complete) {
        List<String> faults = streams.metrics().faults();
        if (!complete || !faults.isEmpty()) {
            throw new IllegalStateException("%s: %s; %d faults, the first of them %s"
                    .formatted(
                            ROW,
                            complete ? "the number is right" : "some never came",
                            faults.size(),
                            faults.subList(0, Math.min(FAULTS_SHOWN, faults.size()))));
        }
    }

    private static boolean awaitCondition(BooleanSupplier condition) {
        try {
            Awaitility.await().atMost(TIMEOUT).pollInterval(POLL_INTERVAL).until(condition::getAsBoolean);
            return true;
        } catch (ConditionTimeoutException timeout) {
            return condition.getAsBoolean();
        }
    }

    private static double systemLoad() {
        return ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
    }
}
