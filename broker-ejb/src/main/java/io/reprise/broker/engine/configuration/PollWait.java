package io.reprise.broker.engine.configuration;

import java.util.Locale;

/** Whether a receive waits for the non-persistent sends that have returned but are not stored yet [LOG.md L5]. */
public enum PollWait {
    /** For its own, and for those before its consumer's first receive. */
    LIMITED,
    ALWAYS,
    NEVER;

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
