package io.reprise.broker.it.bench;

import io.reprise.broker.model.spi.wire.Protocol;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * The main class of {@code mvn -Pbench verify}. It runs the same sender and bean alternately against Reprise,
 * Artemis's journal and Artemis's JDBC store, in one server. It also measures two upper bounds: the database alone, and the container without a
 * broker. See docs/benchmarks.md.
 */
public final class BrokerBenchmark {
    private static final List<Logger> NOISY_LOGGERS =
            List.of(Logger.getLogger("org.jboss"), Logger.getLogger("org.xnio"), Logger.getLogger("org.wildfly"));
    private static final Path FOLDER = Path.of(System.getProperty("bench.folder", "target/bench"));

    private final PrintStream out = System.out;
    private final Comparison comparison;
    private final Report report;
    private final BenchOptions options;
    private final BenchServer server;
    private final List<BenchServer> servers;
    private final Profile profile;

    private BrokerBenchmark(BenchOptions options, BenchServer server, @Nullable BenchServer control, Report report) {
        this.options = options;
        this.server = server;
        this.servers = control == null ? List.of(server) : List.of(server, control);
        this.report = report;
        this.comparison = new Comparison(server, control, options, report, FOLDER);
        this.profile = new Profile(server, options, FOLDER);
    }

    public static void main(String[] arguments) throws Exception {
        if (Networked.needsRestart()) {
            Networked.restart(BrokerBenchmark.class, FOLDER);
            return;
        }
        NOISY_LOGGERS.forEach(logger -> logger.setLevel(Level.WARNING));
        BenchOptions options = BenchOptions.fromSystem();
        List<String> rows =
                BenchRow.selected(options).stream().map(BenchRow::name).toList();
        List<String> measured = new ArrayList<>(rows);
        measured.addAll(ReplayBenchmark.selected(options));
        options.repeats().forEach(repeat -> rowsOf(repeat, options).forEach(row -> measured.add(row.name())));
        if (!measured.containsAll(options.profiled())) {
            throw new IllegalArgumentException("bench.profile may name only these selected rows: " + measured);
        }
        if (BenchOptions.controlEar().isPresent()
                && (rows.isEmpty() || !options.peers().contains(Peer.REPRISE))) {
            throw new IllegalArgumentException(
                    "bench.controlEar needs a row of the main server, and Reprise in bench.peers");
        }
        Report report = new Report(Peer.ARTEMIS.column(), Peer.ARTEMIS_JDBC.column());
        try {
            runAll(options, report);
        } finally {
            if (!report.isEmpty()) {
                report.write(FOLDER, "summary");
                System.out.println(report.markdown() + "Written to " + FOLDER);
            }
        }
    }

    private static List<BenchRow> rowsOf(BenchOptions.Repeat repeat, BenchOptions options) {
        for (String name : repeat.rows()) {
            if (BenchRow.selected(options.withRows(List.of(name))).isEmpty()) {
                throw new IllegalArgumentException(repeat.option() + " names no row with " + name);
            }
        }
        return BenchRow.selected(options.withRows(repeat.rows()));
    }

    private static void runAll(BenchOptions options, Report report) throws Exception {
        if (options.selects(StreamBenchmark.ROW)) {
            StreamBenchmark.run(options, FOLDER, report);
        }
        if (options.selects(FanOutBenchmark.ROW)) {
            FanOutBenchmark.run(options, FOLDER);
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
                || !options.repeats().isEmpty()
                || replaysFullLog(options)
                || MqttBenchmark.isSelected(options)
                || options.selects(IdleConnections.ROW)
                || options.selects(IdleCpu.ROW)) {
            try (BenchServer control = startControl(options);
                    BenchServer server = BenchServer.start(FOLDER, options)) {
                new BrokerBenchmark(options, server, control, report).run();
            }
        }
        if (!ReplayBenchmark.selected(options).isEmpty()) {
            ReplayBenchmark.run(options, FOLDER, report);
        }
        ClusterBenchmark.run(options, FOLDER, report);
    }

    private static @Nullable BenchServer startControl(BenchOptions options) throws Exception {
        Optional<Path> ear = BenchOptions.controlEar();
        return ear.isEmpty() ? null : BenchServer.startControl(FOLDER, options, ear.get());
    }

    private void run() throws Exception {
        profile.prepare();
        if (options.selects(IdleConnections.ROW)) {
            for (Protocol protocol : List.of(Protocol.AMQP, Protocol.MQTT)) {
                new IdleConnections(server.pid(), server.listener(Peer.REPRISE, protocol), BenchServer.USER)
                        .measure(report);
            }
        }
        if (replaysFullLog(options)) {
            List<BenchRow> replay = List.of(FullLog.replayRow());
            new Rounds(servers, options).run(round -> comparison.runRound(replay, round));
        }
        // These rows leave the processors mostly idle, so the JIT compiler finishes before the local ones.
        for (BenchOptions.Repeat repeat : options.repeats()) {
            measure(rowsOf(repeat, options), repeat.added());
        }
        measure(BenchRow.selected(options), Environment.LOCAL);
        if (MqttBenchmark.isSelected(options)) {
            MqttBenchmark.run(server, options, FOLDER);
        }
        if (options.selects(IdleCpu.ROW)) {
            new IdleCpu(server).measure(report);
        }
        if (!comparison.failedRows().isEmpty()) {
            throw new IllegalStateException("These rows failed: " + comparison.failedRows());
        }
    }

    private static boolean replaysFullLog(BenchOptions options) {
        return FullLog.isSelected() && options.selects(FullLog.REPLAY_ROW);
    }

    /** @param added what the rows add to the run's environment */
    private void measure(List<BenchRow> selected, Environment added) throws Exception {
        for (BenchServer each : servers) {
            each.switchTo(options.environment().plus(added));
        }
        printEnvironment();
        List<BenchRow> rows = selected.stream().map(row -> row.in(added)).toList();
        if (!rows.isEmpty()) {
            new Rounds(servers, options).run(round -> comparison.runRound(rows, round));
        }
        for (BenchRow row : selected) {
            BenchRow measured = row.in(added);
            if (options.profiled().contains(row.name())
                    && !comparison.failedRows().contains(measured.name())) {
                profile.write(measured, comparison.reprise());
            }
        }
    }

    private void printEnvironment() throws Exception {
        out.printf(
                "%d processors, load %.1f, Java %s, MariaDB %s, binary log %s; Artemis on %s journal; Narayana on its %s store; %d rounds of %.1f s%n",
                Runtime.getRuntime().availableProcessors(),
                systemLoad(),
                Runtime.version(),
                server.databaseVersion(),
                server.environment().binlog() ? "on" : "off",
                server.artemisJournal(),
                BenchOptions.usesJournalStore() ? "journal" : "file",
                options.rounds(),
                options.window().toMillis() / 1e3);
        out.println(server.databaseLatency());
    }

    private static double systemLoad() {
        return ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
    }
}
