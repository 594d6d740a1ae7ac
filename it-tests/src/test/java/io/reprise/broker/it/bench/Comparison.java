package io.reprise.broker.it.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Measures rows on the brokers in turn, and records the results. Not thread-safe. */
final class Comparison {
    private static final String BARE_JDBC = "bare JDBC";
    private static final String CONTROL = "Control";

    /** Bare JDBC has little code to compile, so its discarded rounds are shorter. */
    private static final int BARE_WARM_UP_DIVISOR = 4;

    private final Set<String> failedRows = new HashSet<>();
    private final Map<String, JournalTrials> trialsByRow = new HashMap<>();
    private final List<Workloads> brokers = new ArrayList<>();
    private final Workloads reprise;
    private final BenchServer server;
    private final Report report;
    private final Report againstControl = new Report(CONTROL);
    private final Path folder;
    private final boolean hasControl;

    /** @param control a server with another release, which {@code control.md} compares with this one */
    Comparison(BenchServer server, @Nullable BenchServer control, BenchOptions options, Report report, Path folder) {
        this.server = server;
        this.hasControl = control != null;
        this.report = report;
        this.folder = folder;
        reprise = new Workloads(server, options, Peer.REPRISE);
        options.peers()
                .forEach(peer -> brokers.add(peer == Peer.REPRISE ? reprise : new Workloads(server, options, peer)));
        if (control != null) {
            brokers.add(new Workloads(control, options, Peer.REPRISE));
        }
    }

    /** The brokers take turns going first. */
    void runRound(List<BenchRow> rows, int round) {
        for (BenchRow row : rows) {
            brokers.forEach(broker -> run(row, broker, round));
            runBareJdbc(row, round);
        }
        Collections.rotate(brokers, 1);
    }

    /** It knows from the rounds so far how large a backlog lasts for the window. */
    Workloads reprise() {
        return reprise;
    }

    /** These are left out of the later rounds. */
    Set<String> failedRows() {
        return Set.copyOf(failedRows);
    }

    private void run(BenchRow row, Workloads broker, int round) {
        boolean isReprise = broker.peer() == Peer.REPRISE;
        if (failedRows.contains(row.name()) || (row.kind() == BenchRow.Kind.UNPAIRED && !isReprise)) {
            return;
        }
        try {
            if (isReprise) {
                measure(row, broker, round, label(broker));
            } else {
                runOnJournal(row, broker, round);
            }
        } catch (Exception failure) {
            fail(row, label(broker), failure);
        }
    }

    private void runBareJdbc(BenchRow row, int round) {
        Traffic traffic = row.bareJdbc();
        if (traffic == null || failedRows.contains(row.name())) {
            return;
        }
        try {
            boolean warmUp = round == Rounds.WARM_UP;
            Sample sample = (warmUp ? reprise.withWindowDividedBy(BARE_WARM_UP_DIVISOR) : reprise).bareJdbc(traffic);
            sample.print(round, row.name(), BARE_JDBC);
            if (!warmUp) {
                report.addBareJdbc(row.name(), sample);
                report.write(folder, "summary");
            }
        } catch (Exception failure) {
            fail(row, BARE_JDBC, failure);
        }
    }

    private void fail(BenchRow row, String label, Exception failure) {
        failedRows.add(row.name());
        System.out.printf("%s failed on %s: %s%n", row.name(), label, failure);
    }

    private String label(Workloads broker) {
        return isControl(broker) ? "control" : broker.peer().label();
    }

    private boolean isControl(Workloads broker) {
        return !broker.server().equals(server);
    }

    private void runOnJournal(BenchRow row, Workloads artemis, int round) throws Exception {
        List<Duration> journalTimeouts = ArtemisSetup.journalTimeouts(artemis.peer());
        JournalTrials trials = trialsByRow.computeIfAbsent(
                row.name() + " " + artemis.peer(), unused -> new JournalTrials(journalTimeouts));
        if (round == Rounds.WARM_UP) {
            Workloads shortened = artemis.withWindowDividedBy(journalTimeouts.size());
            trials.runPass(timeout -> row.score(measureWith(timeout, row, shortened, round)));
        } else {
            report.setJournalTimeout(row.name(), artemis.peer().column(), trials.best());
            measureWith(trials.best(), row, artemis, round);
        }
    }

    private Sample measureWith(Duration timeout, BenchRow row, Workloads artemis, int round) throws Exception {
        server.setJournalTimeout(artemis.peer(), timeout);
        return measure(row, artemis, round, artemis.peer().label() + " " + JournalTrials.text(timeout));
    }

    private Sample measure(BenchRow row, Workloads broker, int round, String label) throws Exception {
        boolean binlog = server.environment().binlog();
        long bytesBefore = binlog ? broker.server().binlogBytes() : 0;
        Sample sample = broker.measure(row);
        sample.print(round, row.name(), label);
        if (round != Rounds.WARM_UP) {
            record(row, broker, sample);
            if (binlog) {
                System.out.printf(
                        "The binary log grew by %,d B%n", broker.server().binlogBytes() - bytesBefore);
            }
        }
        return sample;
    }

    private void record(BenchRow row, Workloads broker, Sample sample) throws IOException {
        boolean isReprise = broker.peer() == Peer.REPRISE;
        if (!isControl(broker)) {
            add(report, row, broker.peer().column(), sample);
            report.write(folder, "summary");
        }
        if (hasControl && isReprise) {
            add(againstControl, row, isControl(broker) ? CONTROL : Report.REPRISE, sample);
            againstControl.write(folder, "control");
        }
    }

    private static void add(Report report, BenchRow row, String column, Sample sample) {
        if (row.kind() != BenchRow.Kind.LATENCY) {
            report.addRate(row.name(), row.workload(), column, sample);
        }
        if (row.kind() == BenchRow.Kind.LATENCY || row.kind() == BenchRow.Kind.RATE_AND_LATENCY) {
            report.addLatency(row.name(), row.workload(), column, sample);
        }
    }
}
