package io.reprise.broker.it.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Collects the results of a run, and writes them as a Markdown table, as JSON and as a chart. Not thread-safe. */
final class Report {
    static final String RATE = "messages/s";

    private final Map<String, String> workloads = new HashMap<>();
    private final Map<String, Row> rows = new LinkedHashMap<>();
    private final Map<String, Duration> journalTimeouts = new LinkedHashMap<>();
    private final String otherName;

    /** @param otherName the broker that Reprise is compared with */
    Report(String otherName) {
        this.otherName = otherName;
    }

    /** One row of the report. The other broker's series is empty for rows without a comparison, such as plain JDBC inserts. */
    record Row(String name, String unit, Series reprise, Series other, Series bareJdbc) {
        /** Returns Reprise's median divided by the other broker's. For a duration, lower is better. */
        double ratio() {
            return reprise.isEmpty() || other.isEmpty() ? Double.NaN : reprise.median() / other.median();
        }

        /** Returns Reprise's median divided by that of bare JDBC. */
        double shareOfBareJdbc() {
            return reprise.isEmpty() || bareJdbc.isEmpty() ? Double.NaN : reprise.median() / bareJdbc.median();
        }
    }

    void add(String name, String unit, Peer peer, double value) {
        add(name, unit, peer == Peer.REPRISE, value);
    }

    void add(String name, String unit, boolean isReprise, double value) {
        series(name, unit, isReprise).add(value);
    }

    void addRate(String name, String workload, boolean isReprise, Sample sample) {
        workloads.put(name, workload);
        series(name, RATE, isReprise).add(sample.perSecond(), sample);
    }

    void addLatency(String name, String workload, boolean isReprise, Sample sample) {
        workloads.put(name + "-p50", workload + ": median, µs");
        workloads.put(name + "-p99", workload + ": 99th percentile, µs");
        series(name + "-p50", "µs", isReprise).add(sample.measured().p50Micros(), sample);
        series(name + "-p99", "µs", isReprise).add(sample.measured().p99Micros(), sample);
    }

    void addBareJdbc(String name, Sample sample) {
        row(name, RATE).bareJdbc().add(sample.perSecond(), sample);
    }

    void setJournalTimeout(String name, Duration timeout) {
        journalTimeouts.put(name, timeout);
    }

    private Series series(String name, String unit, boolean isReprise) {
        Row row = row(name, unit);
        return isReprise ? row.reprise() : row.other();
    }

    private Row row(String name, String unit) {
        return rows.computeIfAbsent(name, unused -> new Row(name, unit, new Series(), new Series(), new Series()));
    }

    boolean isEmpty() {
        return rows.isEmpty();
    }

    String markdown() {
        boolean hasBareJdbc =
                rows.values().stream().anyMatch(row -> !row.bareJdbc().isEmpty());
        StringBuilder table = new StringBuilder(
                "| Row | Workload | Reprise | %1$s | Ratio | Reprise CPU | %1$s CPU |%2$s%n|---|---|--:|--:|--:|--:|--:|%3$s%n"
                        .formatted(
                                otherName,
                                hasBareJdbc ? " Bare JDBC | Reprise's share | Bare JDBC CPU |" : "",
                                hasBareJdbc ? "--:|--:|--:|" : ""));
        for (Row row : rows.values()) {
            table.append("| `%s` | %s | %s | %s | %s | %s | %s |%s%n"
                    .formatted(
                            row.name(),
                            workload(row),
                            text(row.reprise()),
                            text(row.other()),
                            Double.isNaN(row.ratio()) ? "" : number(row.ratio()),
                            cpu(row.reprise()),
                            cpu(row.other()),
                            hasBareJdbc ? bareJdbcCells(row) : ""));
        }
        if (!journalTimeouts.isEmpty()) {
            table.append("%n| Row | %s's journal buffer timeout |%n|---|--:|%n".formatted(otherName));
            journalTimeouts.forEach(
                    (name, timeout) -> table.append("| `%s` | %s |%n".formatted(name, JournalTrials.text(timeout))));
        }
        return table.toString();
    }

    private static String bareJdbcCells(Row row) {
        double share = row.shareOfBareJdbc();
        return " %s | %s | %s |"
                .formatted(
                        text(row.bareJdbc()),
                        Double.isFinite(share) ? Math.round(100 * share) + " %" : "",
                        cpu(row.bareJdbc()));
    }

    /** Writes the results so far to {@code name.json}, {@code name.md} and {@code name.svg}. */
    void write(Path folder, String name) throws IOException {
        writeJson(folder.resolve(name + ".json"));
        Files.writeString(folder.resolve(name + ".md"), markdown());
        RateChart chart = new RateChart(otherName);
        rows.values().stream()
                .filter(row -> row.unit().equals(RATE) && Double.isFinite(row.ratio()))
                .forEach(row -> chart.add(row, workload(row)));
        Files.writeString(folder.resolve(name + ".svg"), chart.svg());
    }

    private String workload(Row row) {
        return workloads.getOrDefault(row.name(), row.unit());
    }

    private static String cpu(Series series) {
        return series.medianSample()
                .map(sample -> String.format(
                        Locale.ROOT,
                        "%,.0f µs, MariaDB %,.0f µs; %s%s",
                        sample.cpuPerMessage(),
                        sample.databaseCpuPerMessage(),
                        sample.shares(),
                        sample.delays()))
                .orElse("");
    }

    private void writeJson(Path file) throws IOException {
        List<String> lines = new ArrayList<>();
        for (Row row : rows.values()) {
            lines.add(String.format(
                    Locale.ROOT,
                    "  {\"row\": \"%s\", \"unit\": \"%s\", \"reprise\": %s, \"%s\": %s, \"ratio\": %s%s}",
                    row.name(),
                    row.unit(),
                    number(row.reprise().isEmpty() ? Double.NaN : row.reprise().median()),
                    otherName.toLowerCase(Locale.ROOT),
                    number(row.other().isEmpty() ? Double.NaN : row.other().median()),
                    number(row.ratio()),
                    row.bareJdbc().isEmpty()
                            ? ""
                            : ", \"bareJdbc\": " + number(row.bareJdbc().median())));
        }
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.writeString(file, "[\n" + String.join(",\n", lines) + "\n]\n");
    }

    private static String text(Series series) {
        return series.isEmpty()
                ? ""
                : String.format(Locale.ROOT, "%,.0f (%,.0f–%,.0f)", series.median(), series.min(), series.max());
    }

    private static String number(double value) {
        return !Double.isFinite(value) ? "null" : String.format(Locale.ROOT, "%.2f", value);
    }
}
