package io.reprise.broker.it.bench;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** All figures of a run: a table for people, {@code summary.json} for programs. One thread. */
final class Report {
    private final Map<String, Row> rows = new LinkedHashMap<>();
    private final String otherName;

    /** @param otherName the broker that Reprise is compared with */
    Report(String otherName) {
        this.otherName = otherName;
    }

    /** A line of it. Without another broker it is a limit: the database's own, or the server's. */
    private record Row(String name, String unit, Series reprise, Series other) {
        /** How many times the other broker's figure Reprise's is; of a time, the smaller the better. */
        double ratio() {
            return reprise.isEmpty() || other.isEmpty() ? Double.NaN : reprise.median() / other.median();
        }
    }

    void add(String name, String unit, Peer peer, double value) {
        add(name, unit, peer == Peer.REPRISE, value);
    }

    void add(String name, String unit, boolean ofReprise, double value) {
        Row row = rows.computeIfAbsent(name, none -> new Row(name, unit, new Series(), new Series()));
        (ofReprise ? row.reprise() : row.other()).add(value);
    }

    boolean isEmpty() {
        return rows.isEmpty();
    }

    void print(PrintStream out) {
        out.printf("%n%-20s %-10s %26s %26s %6s%n", "median (least–most)", "", "Reprise", otherName, "ratio");
        for (Row row : rows.values()) {
            out.printf(
                    Locale.ROOT,
                    "%-20s %-10s %26s %26s %6s%n",
                    row.name(),
                    row.unit(),
                    text(row.reprise()),
                    text(row.other()),
                    Double.isNaN(row.ratio()) ? "" : String.format(Locale.ROOT, "%.2f", row.ratio()));
        }
    }

    void write(Path file) throws IOException {
        List<String> lines = new ArrayList<>();
        for (Row row : rows.values()) {
            lines.add(String.format(
                    Locale.ROOT,
                    "  {\"row\": \"%s\", \"unit\": \"%s\", \"reprise\": %s, \"%s\": %s, \"ratio\": %s}",
                    row.name(),
                    row.unit(),
                    number(row.reprise().isEmpty() ? Double.NaN : row.reprise().median()),
                    otherName.toLowerCase(Locale.ROOT),
                    number(row.other().isEmpty() ? Double.NaN : row.other().median()),
                    number(row.ratio())));
        }
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.writeString(file, "[\n" + String.join(",\n", lines) + "\n]\n");
    }

    private static String text(Series series) {
        return series.isEmpty()
                ? ""
                : String.format(Locale.ROOT, "%,.0f (%,.0f–%,.0f)", series.median(), series.least(), series.most());
    }

    private static String number(double value) {
        return Double.isNaN(value) ? "null" : String.format(Locale.ROOT, "%.2f", value);
    }
}
