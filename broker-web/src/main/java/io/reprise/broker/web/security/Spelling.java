package io.reprise.broker.web.security;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the text of a user name says about its owner. Collations disagree about characters outside ASCII, so each of those may stand
 * for any letters, or for none.
 *
 * @param folded the name in lower case and in Unicode's compatibility form, without spaces and control characters
 * @param address whether it looks like an email address
 * @param otherScript whether it has a letter that no collation takes for a Latin one, or ignores
 */
record Spelling(String folded, boolean address, boolean ascii, boolean otherScript) {
    /** U+FE73 is the one such letter that MariaDB's Unicode collations ignore. */
    private static final Pattern OTHER_SCRIPT =
            Pattern.compile("[\\p{Ll}\\p{Lo}&&[^\\p{IsLatin}\\p{IsCommon}\\x{FE73}]]");

    private static final char ZERO_WIDTH_SPACE = 0x200b;

    static Spelling of(String name) {
        String folded = Normalizer.normalize(name, Normalizer.Form.NFKC)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[ \\p{Cntrl}]", "");
        return new Spelling(
                folded,
                folded.contains("@"),
                name.chars().allMatch(c -> c < 128),
                OTHER_SCRIPT.matcher(folded).find());
    }

    /** Returns spellings that a realm may accept for a name, and that nobody would choose for a second user. */
    static List<String> variants(String name) {
        return Stream.of(name + " ", alternateCase(name, 1), name + ZERO_WIDTH_SPACE)
                .filter(variant -> !variant.equals(name))
                .toList();
    }

    /** Changes only ASCII letters, because realms disagree about the case of others. */
    static String alternateCase(String name, int upperParity) {
        char[] letters = name.toCharArray();
        for (int i = 0; i < letters.length; i++) {
            if (letters[i] < 128) {
                letters[i] =
                        i % 2 == upperParity ? Character.toUpperCase(letters[i]) : Character.toLowerCase(letters[i]);
            }
        }
        return new String(letters);
    }

    /** Returns false if the scripts differ, or if the first or the last difference is within ASCII. */
    boolean mayEqual(Spelling other) {
        return !(ascii && other.otherScript)
                && !(otherScript && other.ascii)
                && mayEqual(other, false)
                && mayEqual(other, true);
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
