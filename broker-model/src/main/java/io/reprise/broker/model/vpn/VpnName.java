package io.reprise.broker.model.vpn;

import io.reprise.broker.model.settings.NameRule;

/** The validated name of a VPN. It has 1–32 characters, and none of {@code * ? ' < > & ; /}. */
public record VpnName(String text) {
    private static final NameRule RULE = new NameRule("VPN name", 32, NameRule.FORBIDDEN + "/");

    public VpnName {
        RULE.check(text);
    }

    /** Validates a name. Throws {@code INVALID_PARAMETER} if it is invalid. */
    public static VpnName of(String text) {
        return new VpnName(text);
    }

    @Override
    public String toString() {
        return text;
    }
}
