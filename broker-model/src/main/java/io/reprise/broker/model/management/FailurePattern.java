package io.reprise.broker.model.management;

import java.util.regex.Pattern;

/**
 * Removes from an exception's text what differs from message to message, and keeps the names that tell causes apart.
 * {@code FailureTextsTest} checks it against what drivers and parsers throw.
 */
final class FailurePattern {
    private static final String CUT = "…";

    /** A longer value moves the cut of a long text forward, so the end of what remains differs too. */
    private static final int MAX_CHARACTERS_OF_CUT_TEXT = 200;

    /** A quote ends before a character that continues no word, or where the text was cut. An apostrophe opens none. */
    private static final String QUOTED = "(?<!\\p{L})'.*?(?:'(?![\\p{L}\\d])|…\\z)|\".*?(?:\"(?![\\p{L}\\d])|…\\z)";

    /** The name of a part of a schema or a program, such as {@code column 'name'}. */
    private static final String NAME =
            "(?:\\b(?i:column|constraint|relation|table|field|property|element|attribute|because)"
                    + "|(?<=' )for key) (?:'[^']*+'|\"[^\"]*+\")|`[^`]*+`";

    /** PostgreSQL puts a key's or a row's values in parentheses. */
    private static final String ROW = "\\((?<=Key \\(.{1,200}\\)=\\(|row contains \\().*(?:\\)|…\\z)";

    private static final String EMAIL_ADDRESS = "(?<![\\p{L}\\w.+#-])[\\p{L}\\w.+#-]++@[\\p{L}\\w.#-]++";
    private static final String WORD_WITH_DIGIT = "(?<![\\w-])(?=[\\w-]*\\d)[\\w-]++";
    private static final Pattern NAME_OR_VALUE = Pattern.compile(
            "(" + NAME + ")|" + String.join("|", ROW, QUOTED, EMAIL_ADDRESS, WORD_WITH_DIGIT), Pattern.DOTALL);

    private FailurePattern() {}

    static String of(String text) {
        String pattern = NAME_OR_VALUE.matcher(text).replaceAll(match -> match.group(1) == null ? "#" : "$1");
        return text.endsWith(CUT)
                ? pattern.substring(0, Math.min(pattern.length(), MAX_CHARACTERS_OF_CUT_TEXT))
                : pattern;
    }
}
