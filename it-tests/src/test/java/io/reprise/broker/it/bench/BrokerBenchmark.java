package io.reprise.broker.it.bench;

import io.reprise.broker.model.spi.wire.Protocol;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * The main class of {@code mvn -Pbench verify}. It runs the same sender and bean alternately against Reprise and the
 * server's Artemis, in one server. It also measures two upper bounds: the database alone, and the container without a
 * broker. See docs/benchmarks.md.
 */
public final class BrokerBenchmark {
    private static final List<Logger> NOISY_LOGGERS =
            List.of(Logger.getLogger("org.jboss"), Logger.getLogger("org.xnio"), Logger.getLogger("org.wildfly"));
    private static final Path FOLDER = Path.of(System.getProperty("bench.folder", "target/bench"));

    private final PrintStream out = System.out;
    private final Set<String> failedRows = new HashSet<>();
    private final Report report;
    private final BenchOptions options;
    private final BenchServer server;
    private final Workloads reprise;

    private BrokerBenchmark(BenchOptions options, BenchServer server, Report report) {
        this.options = options;
        this.server = server;
        this.report = report;
        this.reprise = new Workloads(server, options, Peer.REPRISE);
    }

    public static void main(String[] arguments) throws Exception {
        if (Networked.needsRestart()) {
            Networked.restart(BrokerBenchmark.class, FOLDER);
            return;
        }
        NOISY_LOGGERS.forEach(logger -> logger.setLevel(Level.WARNING));
        BenchOptions options = BenchOptions.fromSystem();
        requireSelected(options, options.profiled(), "bench.profile");
        requireSelected(options, options.binlogRows(), "bench.binlogRows");
        Report report = new Report("Artemis");
        try {
            runAll(options, report);
        } finally {
            if (!report.isEmpty()) {
                report.write(FOLDER, "summary");
                System.out.println(report.markdown() + "Written to " + FOLDER);
            }
        }
    }

    private static void requireSelected(BenchOptions options, List<String> names, String option) {
        List<String> selected =
                BenchRow.selected(options).stream().map(BenchRow::name).toList();
        if (!selected.containsAll(names)) {
            throw new IllegalArgumentException(option + " may name only these selected rows: " + selected);
        }
    }

    private static void runAll(BenchOptions options, Report report) throws Exception {
        if (options.selects(StreamBenchmark.ROW)) {
            StreamBenchmark.run(options, FOLDER, report);
        }
        if (LiveBenchmark.isSelected(options)) {
            LiveBenchmark.run(options);
        }
        if (options.selects(SustainedRun.ROW)) {
            // Uses its own database, because files that other rows have enlarged would hide growth.
            try (BenchServer server = BenchServer.start(FOLDER, options)) {
                System.out.println(SustainedRun.run(server, options, FOLDER.resolve("sustained.md")));
            }
        }
        if (!BenchRow.selected(options).isEmpty()
                || MqttBenchmark.isSelected(options)
                || options.selects(IdleConnections.ROW)
                || options.selects(IdleCpu.ROW)) {
            try (BenchServer server = BenchServer.start(FOLDER, options)) {
                new BrokerBenchmark(options, server, report).run();
            }
        }
        ClusterBenchmark.run(options, FOLDER, report);
    }

    private void run() throws Exception {
        printEnvironment();
        Profile profile = new Profile(server, options, FOLDER);
        if (!options.profiled().isEmpty()) {
            profile.prepare();
        }
        if (options.selects(IdleConnections.ROW)) {
            for (Protocol protocol : List.of(Protocol.AMQP, Protocol.MQTT)) {
                new IdleConnections(server.pid(), server.listener(Peer.REPRISE, protocol), BenchServer.USER)
                        .measure(report);
            }
        }
        compare(BenchRow.selected(options));
        if (MqttBenchmark.isSelected(options)) {
            MqttBenchmark.run(server, options, FOLDER);
        }
        for (BenchRow row : named(options.profiled())) {
            out.println(profile.write(row, reprise));
        }
        repeatWithBinlog(named(options.binlogRows()));
        if (options.selects(IdleCpu.ROW)) {
            new IdleCpu(server).measure(report);
        }
        if (!failedRows.isEmpty()) {
            throw new IllegalStateException("These rows failed: " + failedRows);
        }
    }

    /** The brokers take turns going first. */
    private void compare(List<BenchRow> rows) throws Exception {
        if (rows.isEmpty()) {
            return;
        }
        List<Workloads> brokers = new ArrayList<>();
        options.peers().forEach(peer -> brokers.add(new Workloads(server, options, peer)));
        new Rounds(server, options).run(round -> {
            for (BenchRow row : rows) {
                for (Workloads broker : brokers) {
                    measure(row, broker, round);
                }
            }
            Collections.reverse(brokers);
        });
    }

    private List<BenchRow> named(List<String> names) {
        return BenchRow.selected(options).stream()
                .filter(row -> names.contains(row.name()) && !failedRows.contains(row.name()))
                .toList();
    }

    private void repeatWithBinlog(List<BenchRow> rows) throws Exception {
        if (rows.isEmpty()) {
            return;
        }
        server.switchBinlogOn();
        for (int round = Rounds.WARM_UP; round <= options.rounds(); round++) {
            for (BenchRow row : rows) {
                long before = server.binlogBytes();
                measure(row.withBinlog(), reprise, round);
                out.printf("The binary log grew by %,d B%n", server.binlogBytes() - before);
            }
        }
    }

    private void printEnvironment() throws Exception {
        out.printf(
                "%d processors, load %.1f, Java %s, MariaDB %s, binary log %s; Artemis on %s journal; %d rounds of %d s%n",
                Runtime.getRuntime().availableProcessors(),
                systemLoad(),
                Runtime.version(),
                server.databaseVersion(),
                options.binlog() ? "on" : "off",
                options.artemisJdbc() ? "JDBC" : server.artemisJournal(),
                options.rounds(),
                options.window().toSeconds());
        out.println(server.databaseLatency());
    }

    /** A row that fails is left out of the later rounds. */
    private void measure(BenchRow row, Workloads broker, int round) throws IOException {
        boolean isReprise = broker.peer() == Peer.REPRISE;
        if (failedRows.contains(row.name()) || (row.kind() == BenchRow.Kind.UNPAIRED && !isReprise)) {
            return;
        }
        Sample sample;
        try {
            sample = broker.measure(row);
        } catch (Exception failure) {
            failedRows.add(row.name());
            out.printf("%s failed on %s: %s%n", row.name(), broker.peer().label(), failure);
            return;
        }
        sample.print(round, row.name(), broker.peer().label());
        if (round != Rounds.WARM_UP) {
            record(row, isReprise, sample);
        }
    }

    private void record(BenchRow row, boolean isReprise, Sample sample) throws IOException {
        if (row.kind() != BenchRow.Kind.LATENCY) {
            report.addRate(row.name(), row.workload(), isReprise, sample);
        }
        if (row.kind() == BenchRow.Kind.LATENCY || row.kind() == BenchRow.Kind.RATE_AND_LATENCY) {
            report.addLatency(row.name(), row.workload(), isReprise, sample);
        }
        report.write(FOLDER, "summary");
    }

    private static double systemLoad() {
        return ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
    }
}
