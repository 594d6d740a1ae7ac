package io.reprise.broker.model.error;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Proposes the names that a mistyped one may have meant. */
public final class DidYouMean {
    private static final int MAX_PROPOSALS = 3;

    private DidYouMean() {}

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

    /** Like {@link #of} for dotted names. It proposes only the nearest, which may have the same last part under another prefix. */
    public static String ofQualified(String typed, Collection<String> names) {
        return question(names.stream()
                .filter(name -> distance(typed, name) <= typed.length() / 5
                        || distance(lastPart(typed), lastPart(name))
                                <= lastPart(typed).length() / 5)
                .min(Comparator.comparingInt(name -> distance(typed, name) + distance(lastPart(typed), lastPart(name))))
                .stream()
                .toList());
    }

    private static String lastPart(String name) {
        return name.substring(name.lastIndexOf('.') + 1);
    }

    public static String question(List<String> names) {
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
