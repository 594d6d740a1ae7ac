package io.reprise.broker.model.documentation;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Builds a Markdown table for a generated page, row by row. */
public final class MarkdownTable {
    private final String[] titles;
    private final List<String> rows = new ArrayList<>();

    public MarkdownTable(String... titles) {
        this.titles = titles;
    }

    /** Adds a row, escaping any {@code |} in its cells. */
    public MarkdownTable row(String... cells) {
        rows.add(line(cells));
        return this;
    }

    /** Removes the rows of these settings, and returns them as a table of their own. A row begins with its setting's name as code. */
    public MarkdownTable take(String... names) {
        MarkdownTable taken = new MarkdownTable(titles);
        for (String name : names) {
            String row = rows.stream()
                    .filter(each -> each.startsWith("| `" + name + "`"))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("The table has no row for " + name));
            rows.remove(row);
            taken.rows.add(row);
        }
        return taken;
    }

    /** Returns the table without the rows of these settings, and then those rows under a heading of their own. */
    public String withLast(String heading, String... names) {
        MarkdownTable last = take(names);
        return this + "\n### " + heading + "\n\n" + last;
    }

    /** Puts these rows into the page's table with the same titles. Each replaces the row with the same first cell, or else goes last. */
    public String mergeInto(String page) {
        List<String> lines =
                new ArrayList<>(page.lines().map(line -> line + "\n").toList());
        int start = lines.indexOf(line(titles));
        if (start < 0) {
            throw new AssertionError("The page has no table with the titles " + line(titles));
        }
        int length = (int) lines.stream()
                .skip(start)
                .takeWhile(line -> line.startsWith("|"))
                .count();
        List<String> table = lines.subList(start, start + length);
        for (String row : rows) {
            String firstCell = row.substring(0, row.indexOf(" |") + 2);
            table.replaceAll(old -> old.startsWith(firstCell) ? row : old);
            if (!table.contains(row)) {
                table.add(row);
            }
        }
        return String.join("", lines);
    }

    private static String line(String... cells) {
        return Arrays.stream(cells)
                .map(cell -> cell.replace("|", "\\|"))
                .collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    @Override
    public String toString() {
        return line(titles) + "|" + "---|".repeat(titles.length) + "\n" + String.join("", rows);
    }
}
