package io.reprise.broker.model.management;

import java.util.Locale;

/** How urgently an alarm or an endpoint's condition needs an operator, in ascending order. */
public enum Severity {
    /** Nothing is wrong. No alarm has this severity. */
    OK,
    /** Expected in normal operation. */
    INFO,
    /** Needs attention before it stops messages. */
    WARNING,
    /** Messages are stopped or at risk now. */
    CRITICAL;

    /** Returns the name in responses and metrics. */
    public String slug() {
        return name().toLowerCase(Locale.ROOT);
    }
}
