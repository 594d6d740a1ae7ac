package io.reprise.broker.model.vpn;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;

/** The validated name of a VPN. It has 1–32 characters, and none of {@code * ? ' < > & ; /}. */
public record VpnName(String text) {
    private static final int MAX_CHARACTERS = 32;
    private static final String FORBIDDEN = "*?'<>&;/\0";

    public VpnName {
        int characters = text.codePointCount(0, text.length());
        if (characters == 0 || characters > MAX_CHARACTERS) {
            throw invalidName(text, characters + " characters", "1–" + MAX_CHARACTERS);
        }
        text.codePoints().forEach(c -> requireAllowed(text, c));
    }

    /** Validates a name. Throws {@code INVALID_PARAMETER} if it is invalid. */
    public static VpnName of(String text) {
        return new VpnName(text);
    }

    @Override
    public String toString() {
        return text;
    }

    private static void requireAllowed(String text, int c) {
        if (FORBIDDEN.indexOf(c) >= 0) {
            String displayed = c == 0 ? "NUL" : Character.toString(c);
            throw invalidName(text, "contains " + displayed, "none of * ? ' < > & ; / and NUL");
        }
        if (Character.MIN_SURROGATE <= c && c <= Character.MAX_SURROGATE) {
            throw invalidName(text, "unpaired surrogate", "text that UTF-8 can encode");
        }
    }

    private static BrokerException invalidName(String text, String actual, String allowed) {
        return BrokerException.refused(
                ErrorCode.INVALID_PARAMETER, "VPN name '" + text.replace('\0', '?') + "'", actual, allowed);
    }
}
