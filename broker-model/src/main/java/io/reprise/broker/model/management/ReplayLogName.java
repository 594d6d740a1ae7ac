package io.reprise.broker.model.management;

import io.reprise.broker.model.settings.NameRule;

/** The validated name of a replay log. It has 1–185 characters, and none of {@code * ? ' < > & ;}. */
public record ReplayLogName(String text) {
    private static final NameRule RULE = new NameRule("replay log name", 185);

    public ReplayLogName {
        RULE.check(text);
    }

    /** @throws io.reprise.broker.model.error.BrokerException {@code INVALID_PARAMETER} */
    public static ReplayLogName of(String text) {
        return new ReplayLogName(text);
    }

    @Override
    public String toString() {
        return text;
    }
}
