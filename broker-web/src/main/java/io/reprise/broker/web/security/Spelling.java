package io.reprise.broker.web.security;

import java.util.Locale;

/**
 * What the text of a user name says about its owner. Collations disagree about characters outside ASCII, so each of those may stand
 * for any letters, or for none.
 *
 * @param folded the name in lower case, without spaces and control characters
 * @param address whether it looks like an email address
 */
record Spelling(String folded, boolean address) {
    static Spelling of(String name) {
        return new Spelling(name.toLowerCase(Locale.ROOT).replaceAll("[ \\p{Cntrl}]", ""), name.contains("@"));
    }

    /** Returns false if the first or the last difference is within ASCII. */
    boolean mayEqual(Spelling other) {
        return mayEqual(other, false) && mayEqual(other, true);
    }

    private boolean mayEqual(Spelling other, boolean fromEnd) {
        for (int i = 0; i < Math.max(folded.length(), other.folded.length()); i++) {
            char mine = charAt(i, fromEnd);
            char theirs = other.charAt(i, fromEnd);
            if (mine != theirs) {
                return Math.max(mine, theirs) >= 128;
            }
        }
        return true;
    }

    private char charAt(int index, boolean fromEnd) {
        return index >= folded.length() ? 0 : folded.charAt(fromEnd ? folded.length() - 1 - index : index);
    }
}
