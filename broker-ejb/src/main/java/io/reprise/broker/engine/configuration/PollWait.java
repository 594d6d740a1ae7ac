package io.reprise.broker.engine.configuration;

import java.util.Locale;

/** Whether a receive waits for the non-persistent sends that have returned but are not stored yet [LOG.md L5]. */
public enum PollWait {
    /** Unless that could keep a loop of polls from ending, as it did in earlier releases. */
    LIMITED,
    ALWAYS,
    NEVER;

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
