package io.reprise.broker.model.selector;

import java.util.Arrays;

/**
 * A compiled LIKE pattern [JMS 3.1 §3.8.1.1]. Matching takes O(text length × pattern length) steps. A regular
 * expression is not used, because it takes half a minute for four wildcards over 200 characters. Immutable.
 */
final class LikePattern {
    private static final int ANY_SEQUENCE = -1;
    private static final int ANY_CHARACTER = -2;
    private static final int NO_ESCAPE = -1;

    /** Literal characters, and the negative constants that stand for wildcards. */
    private final int[] parts;

    private LikePattern(int[] parts) {
        this.parts = parts;
    }

    /**
     * Compiles a pattern; {@code escape} is empty for none. Throws if it is longer than one character or ends the
     * pattern.
     */
    static LikePattern of(String pattern, String escape) {
        if (escape.length() > 1) {
            throw new IllegalArgumentException("ESCAPE '" + escape + "' is more than one character");
        }
        int escapeChar = escape.isEmpty() ? NO_ESCAPE : escape.charAt(0);
        int[] parts = new int[pattern.length()];
        int count = 0;
        for (int i = 0; i < pattern.length(); i++) {
            if (pattern.charAt(i) != escapeChar) {
                parts[count++] = toPart(pattern.charAt(i));
            } else if (++i < pattern.length()) {
                parts[count++] = pattern.charAt(i);
            } else {
                throw new IllegalArgumentException("LIKE '" + pattern + "' ends with its escape");
            }
        }
        return new LikePattern(Arrays.copyOf(parts, count));
    }

    private static int toPart(char c) {
        return c == '%' ? ANY_SEQUENCE : c == '_' ? ANY_CHARACTER : c;
    }

    /**
     * Returns whether the whole text matches. Each {@code %} first matches as little as possible, and only the latest
     * one is extended on backtracking.
     */
    boolean matches(String text) {
        int textIndex = 0;
        int partIndex = 0;
        int lastWildcard = -1;
        int wildcardMatchEnd = 0;
        while (textIndex < text.length()) {
            if (partIndex < parts.length && parts[partIndex] == ANY_SEQUENCE) {
                lastWildcard = partIndex++;
                wildcardMatchEnd = textIndex;
            } else if (partIndex < parts.length
                    && (parts[partIndex] == ANY_CHARACTER || parts[partIndex] == text.charAt(textIndex))) {
                partIndex++;
                textIndex++;
            } else if (lastWildcard >= 0) {
                partIndex = lastWildcard + 1;
                textIndex = ++wildcardMatchEnd;
            } else {
                return false;
            }
        }
        while (partIndex < parts.length && parts[partIndex] == ANY_SEQUENCE) {
            partIndex++;
        }
        return partIndex == parts.length;
    }
}
