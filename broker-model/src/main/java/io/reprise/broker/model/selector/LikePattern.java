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

    /** Literal code points, and the negative constants that stand for wildcards. */
    private final int[] parts;

    private LikePattern(int[] parts) {
        this.parts = parts;
    }

    /**
     * Compiles a pattern; {@code escape} is empty for none. Throws if it is longer than one character or ends the
     * pattern.
     */
    static LikePattern of(String pattern, String escape) {
        if (escape.codePointCount(0, escape.length()) > 1) {
            throw new IllegalArgumentException("ESCAPE '" + escape + "' is more than one character");
        }
        int escapeChar = escape.isEmpty() ? NO_ESCAPE : escape.codePointAt(0);
        int[] characters = pattern.codePoints().toArray();
        int[] parts = new int[characters.length];
        int count = 0;
        for (int i = 0; i < characters.length; i++) {
            if (characters[i] != escapeChar) {
                parts[count++] = toPart(characters[i]);
            } else if (++i < characters.length) {
                parts[count++] = characters[i];
            } else {
                throw new IllegalArgumentException("LIKE '" + pattern + "' ends with its escape");
            }
        }
        return new LikePattern(Arrays.copyOf(parts, count));
    }

    private static int toPart(int c) {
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
                    && (parts[partIndex] == ANY_CHARACTER || parts[partIndex] == text.codePointAt(textIndex))) {
                partIndex++;
                textIndex = text.offsetByCodePoints(textIndex, 1);
            } else if (lastWildcard >= 0) {
                partIndex = lastWildcard + 1;
                wildcardMatchEnd = text.offsetByCodePoints(wildcardMatchEnd, 1);
                textIndex = wildcardMatchEnd;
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
