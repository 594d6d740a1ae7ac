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

/** Measures rows on the brokers in turn, and records the results. Not thread-safe. */
final class Comparison {
    private final Set<String> failedRows = new HashSet<>();
    private final Map<String, JournalTrials> trialsByRow = new HashMap<>();
    private final List<Workloads> brokers = new ArrayList<>();
    private final List<Duration> journalTimeouts;
    private final BenchServer server;
    private final Report report;
    private final Path folder;

    Comparison(BenchServer server, BenchOptions options, Report report, Path folder) {
        this.server = server;
        this.report = report;
        this.folder = folder;
        journalTimeouts = options.artemisJdbc() ? List.of() : ArtemisSetup.journalTimeouts();
        options.peers().forEach(peer -> brokers.add(new Workloads(server, options, peer)));
    }

    /** The brokers take turns going first. */
    void runRound(List<BenchRow> rows, int round) {
        for (BenchRow row : rows) {
            brokers.forEach(broker -> run(row, broker, round));
        }
        Collections.reverse(brokers);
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
            if (isReprise || journalTimeouts.isEmpty()) {
                measure(row, broker, round, broker.peer().label());
            } else {
                runOnJournal(row, broker, round);
            }
        } catch (Exception failure) {
            failedRows.add(row.name());
            System.out.printf("%s failed on %s: %s%n", row.name(), broker.peer().label(), failure);
        }
    }

    private void runOnJournal(BenchRow row, Workloads artemis, int round) throws Exception {
        JournalTrials trials = trialsByRow.computeIfAbsent(row.name(), unused -> new JournalTrials(journalTimeouts));
        if (round == Rounds.WARM_UP) {
            Workloads shortened = artemis.withWindowDividedBy(journalTimeouts.size());
            trials.runPass(timeout -> row.score(measureWith(timeout, row, shortened, round)));
        } else {
            report.setJournalTimeout(row.name(), trials.best());
            measureWith(trials.best(), row, artemis, round);
        }
    }

    private Sample measureWith(Duration timeout, BenchRow row, Workloads artemis, int round) throws Exception {
        server.setJournalTimeout(timeout);
        return measure(row, artemis, round, artemis.peer().label() + " " + JournalTrials.text(timeout));
    }

    private Sample measure(BenchRow row, Workloads broker, int round, String label) throws Exception {
        boolean binlog = server.environment().binlog();
        long bytesBefore = binlog ? server.binlogBytes() : 0;
        Sample sample = broker.measure(row);
        sample.print(round, row.name(), label);
        if (round != Rounds.WARM_UP) {
            record(row, broker.peer() == Peer.REPRISE, sample);
            if (binlog) {
                System.out.printf("The binary log grew by %,d B%n", server.binlogBytes() - bytesBefore);
            }
        }
        return sample;
    }

    private void record(BenchRow row, boolean isReprise, Sample sample) throws IOException {
        if (row.kind() != BenchRow.Kind.LATENCY) {
            report.addRate(row.name(), row.workload(), isReprise, sample);
        }
        if (row.kind() == BenchRow.Kind.LATENCY || row.kind() == BenchRow.Kind.RATE_AND_LATENCY) {
            report.addLatency(row.name(), row.workload(), isReprise, sample);
        }
        report.write(folder, "summary");
    }
}
