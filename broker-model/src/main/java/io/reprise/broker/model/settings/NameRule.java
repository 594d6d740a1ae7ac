package io.reprise.broker.model.settings;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;

/**
 * Validates an object's name: it must have a bounded length, none of {@code * ? ' < > & ;}, and no unpaired surrogate.
 *
 * @param label names the value in error messages, e.g. {@code endpoint name}
 */
public record NameRule(String label, int maxCharacters, String forbidden) {
    /** The characters that no name may contain, besides NUL. */
    public static final String FORBIDDEN = "*?'<>&;";

    public NameRule(String label, int maxCharacters) {
        this(label, maxCharacters, FORBIDDEN);
    }

    /** @throws BrokerException {@code INVALID_PARAMETER} */
    public void check(String text) {
        int characters = text.codePointCount(0, text.length());
        if (characters == 0 || characters > maxCharacters) {
            throw invalidName(text, characters + " characters", "1–" + maxCharacters);
        }
        text.codePoints().forEach(c -> requireAllowed(text, c));
    }

    private void requireAllowed(String text, int c) {
        if (c == 0 || forbidden.indexOf(c) >= 0) {
            String displayed = c == 0 ? "NUL" : Character.toString(c);
            throw invalidName(
                    text, "contains " + displayed, "none of " + String.join(" ", forbidden.split("")) + " and NUL");
        }
        if (Character.MIN_SURROGATE <= c && c <= Character.MAX_SURROGATE) {
            throw invalidName(text, "unpaired surrogate", "text that UTF-8 can encode");
        }
    }

    public BrokerException invalidName(String text, String actual, String allowed) {
        return BrokerException.refused(
                ErrorCode.INVALID_PARAMETER, label + " '" + text.replace('\0', '?') + "'", actual, allowed);
    }
}
