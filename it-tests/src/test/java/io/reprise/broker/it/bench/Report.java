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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the results of a run, and writes them as a Markdown table and as JSON. Not thread-safe. */
final class Report {
    private static final String RATE = "messages/s";
    static final String REPRISE = "Reprise";
    private static final String BARE_JDBC = "Bare JDBC";

    private final Map<String, String> workloads = new HashMap<>();
    private final Map<String, Row> rows = new LinkedHashMap<>();
    private final List<String> journalTimeouts = new ArrayList<>();
    private final List<String> others;

    /** @param others the columns of the brokers that Reprise is compared with */
    Report(String... others) {
        this.others = Stream.concat(Stream.of(others), Stream.of(BARE_JDBC)).toList();
    }

    /** One row of the report. A column's series is empty if the row does not apply to it. */
    private record Row(String name, String unit, Map<String, Series> byColumn) {
        Series series(String column) {
            return byColumn.computeIfAbsent(column, unused -> new Series());
        }

        double median(String column) {
            return series(column).isEmpty() ? Double.NaN : series(column).median();
        }

        /** Returns Reprise's median divided by the column's. For a duration, lower is better. */
        double ratio(String column) {
            return median(REPRISE) / median(column);
        }
    }

    void add(String name, String unit, String column, double value) {
        series(name, unit, column).add(value);
    }

    void addRate(String name, String workload, String column, Sample sample) {
        workloads.put(name, workload);
        series(name, RATE, column).add(sample.perSecond(), sample);
    }

    void addLatency(String name, String workload, String column, Sample sample) {
        workloads.put(name + "-p50", workload + ": median, µs");
        workloads.put(name + "-p99", workload + ": 99th percentile, µs");
        series(name + "-p50", "µs", column).add(sample.measured().p50Micros(), sample);
        series(name + "-p99", "µs", column).add(sample.measured().p99Micros(), sample);
    }

    void addBareJdbc(String name, Sample sample) {
        series(name, RATE, BARE_JDBC).add(sample.perSecond(), sample);
    }

    void setJournalTimeout(String name, String column, Duration timeout) {
        String line = "| `%s` | %s | %s |%n".formatted(name, column, JournalTrials.text(timeout));
        if (!journalTimeouts.contains(line)) {
            journalTimeouts.add(line);
        }
    }

    private Series series(String name, String unit, String column) {
        return rows.computeIfAbsent(name, unused -> new Row(name, unit, new HashMap<>()))
                .series(column);
    }

    boolean isEmpty() {
        return rows.isEmpty();
    }

    private List<String> measuredOthers() {
        return others.stream()
                .filter(column -> rows.values().stream()
                        .anyMatch(row -> !row.series(column).isEmpty()))
                .toList();
    }

    String markdown() {
        List<String> columns = measuredOthers();
        StringBuilder table = new StringBuilder("| Row | Workload | Reprise | Reprise CPU |");
        columns.forEach(column -> table.append(" %1$s | Ratio | %1$s CPU |".formatted(column)));
        table.append("\n|---|---|--:|--:|" + "--:|--:|--:|".repeat(columns.size()) + "\n");
        for (Row row : rows.values()) {
            Series ours = row.series(REPRISE);
            table.append("| `%s` | %s | %s | %s |".formatted(row.name(), workload(row), text(ours), cpu(ours)));
            for (String column : columns) {
                String ratio = Double.isFinite(row.ratio(column)) ? number(row.ratio(column)) : "";
                table.append(" %s | %s | %s |".formatted(text(row.series(column)), ratio, cpu(row.series(column))));
            }
            table.append("\n");
        }
        if (!journalTimeouts.isEmpty()) {
            table.append("\n| Row | Store | Best timeout |\n|---|---|--:|\n");
            journalTimeouts.forEach(table::append);
        }
        return table.toString();
    }

    /** Writes the results so far to {@code name.json} and {@code name.md}. */
    void write(Path folder, String name) throws IOException {
        writeJson(folder.resolve(name + ".json"));
        Files.writeString(folder.resolve(name + ".md"), markdown());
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
        List<String> columns =
                Stream.concat(Stream.of(REPRISE), measuredOthers().stream()).toList();
        for (Row row : rows.values()) {
            String medians = columns.stream()
                    .map(column ->
                            ", \"%s\": %s".formatted(column.toLowerCase(Locale.ROOT), number(row.median(column))))
                    .collect(Collectors.joining());
            lines.add("  {\"row\": \"%s\", \"unit\": \"%s\"%s}".formatted(row.name(), row.unit(), medians));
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
