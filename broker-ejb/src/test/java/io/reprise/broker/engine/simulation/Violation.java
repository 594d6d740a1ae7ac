package io.reprise.broker.engine.simulation;

import org.jspecify.annotations.Nullable;

/** Reports that the broker broke a rule. The shrinker keeps only traces that break the same rule. */
final class Violation extends AssertionError {
    private static final long serialVersionUID = 1;

    private final String rule;

    Violation(String rule, String detail, @Nullable Throwable cause) {
        super(rule + ": " + detail, cause);
        this.rule = rule;
    }

    /** @param format describes the violation, as for {@link String#format} */
    static void check(boolean holds, String rule, String format, Object... arguments) {
        if (!holds) {
            throw new Violation(rule, String.format(format, arguments), null);
        }
    }

    String rule() {
        return rule;
    }
}
