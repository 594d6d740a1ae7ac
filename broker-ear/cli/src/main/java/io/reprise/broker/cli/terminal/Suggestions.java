package io.reprise.broker.cli.terminal;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Proposes the names that a mistyped one may have meant. */
public final class Suggestions {
    private static final int MAX_PROPOSALS = 3;

    private Suggestions() {}

    /** Returns a question that starts with a space, or nothing if no name is similar. */
    public static String of(String typed, Collection<String> names) {
        int tolerance = typed.replaceFirst("^-+", "").length() > 4 ? 2 : 1;
        List<String> similar = names.stream()
                .filter(name -> !name.equals(typed))
                .filter(name -> distance(typed, name) <= tolerance || (typed.length() > 2 && name.startsWith(typed)))
                .sorted(Comparator.comparingInt(name -> distance(typed, name)))
                .limit(MAX_PROPOSALS)
                .toList();
        return question(similar);
    }

    /** Also proposes a command of another group, such as {@code queue purge} for {@code purge}. */
    public static String of(ParameterException invalid) {
        if (!(invalid instanceof UnmatchedArgumentException unknown)
                || unknown.getUnmatched().isEmpty()) {
            return "";
        }
        String typed = unknown.getUnmatched().get(0);
        CommandSpec command = invalid.getCommandLine().getCommandSpec();
        if (typed.startsWith("-")) {
            return of(
                    typed.replaceFirst("=.*", ""),
                    command.optionsMap().keySet().stream()
                            .filter(name -> name.startsWith("--"))
                            .toList());
        }
        List<String> elsewhere = command.subcommands().values().stream()
                .flatMap(group -> Stream.ofNullable(group.getSubcommands().get(typed)))
                .map(found -> found.getCommandSpec().qualifiedName())
                .limit(MAX_PROPOSALS)
                .toList();
        return elsewhere.isEmpty() ? of(typed, command.subcommands().keySet()) : question(elsewhere);
    }

    private static String question(List<String> names) {
        return names.isEmpty() ? "" : names.stream().collect(Collectors.joining("' or '", " Did you mean '", "'?"));
    }

    /** Counts the insertions, deletions, substitutions and swaps of neighbours between two texts, ignoring case. */
    private static int distance(String first, String second) {
        char[] a = first.toLowerCase(Locale.ROOT).toCharArray();
        char[] b = second.toLowerCase(Locale.ROOT).toCharArray();
        int[][] edits = new int[a.length + 1][b.length + 1];
        for (int i = 0; i <= a.length; i++) {
            for (int j = 0; j <= b.length; j++) {
                edits[i][j] = i == 0 || j == 0
                        ? i + j
                        : Math.min(
                                Math.min(edits[i - 1][j], edits[i][j - 1]) + 1,
                                edits[i - 1][j - 1] + (a[i - 1] == b[j - 1] ? 0 : 1));
                if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1]) {
                    edits[i][j] = Math.min(edits[i][j], edits[i - 2][j - 2] + 1);
                }
            }
        }
        return edits[a.length][b.length];
    }
}
