package io.reprise.broker.cli.terminal;

import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Prints JSON objects as aligned columns, or one object as a list of labelled values. */
public final class Table {
    private final Map<String, Function<JsonObject, String>> columns = new LinkedHashMap<>();

    public Table column(String heading, String field) {
        return column(heading, row -> Fields.text(row, field));
    }

    public Table column(String heading, Function<JsonObject, String> cell) {
        columns.put(heading, cell.andThen(Terminal::escape).andThen(text -> text.isEmpty() ? "-" : text));
        return this;
    }

    public Table time(String heading, String field) {
        return column(heading, row -> Fields.time(row, field));
    }

    public void print(List<JsonObject> rows, Terminal terminal) {
        List<List<String>> lines = new ArrayList<>(List.of(List.copyOf(columns.keySet())));
        rows.forEach(row ->
                lines.add(columns.values().stream().map(cell -> cell.apply(row)).toList()));
        align(lines, terminal);
    }

    /** Prints the rows below earlier output, or nothing if there are none. */
    public void append(List<JsonObject> rows, Terminal terminal) {
        if (!rows.isEmpty()) {
            terminal.line("");
            print(rows, terminal);
        }
    }

    public void describe(JsonObject object, Terminal terminal) {
        align(
                columns.entrySet().stream()
                        .map(column ->
                                List.of(column.getKey() + ":", column.getValue().apply(object)))
                        .toList(),
                terminal);
    }

    private static void align(List<List<String>> lines, Terminal terminal) {
        int[] widths = new int[lines.get(0).size()];
        lines.forEach(line ->
                Arrays.setAll(widths, i -> Math.max(widths[i], line.get(i).length())));
        for (List<String> line : lines) {
            terminal.line(IntStream.range(0, widths.length)
                    .mapToObj(i ->
                            line.get(i) + " ".repeat(widths[i] - line.get(i).length()))
                    .collect(Collectors.joining("  "))
                    .stripTrailing());
        }
    }
}
