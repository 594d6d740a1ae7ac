package io.reprise.broker.engine.commit;

/** The reason why a {@link Committer} stopped. */
public enum CommitterStopReason {
    /** The VPN was closed normally. */
    CLOSED,
    /** Another owner took over. */
    FENCED,
    /** The state in memory may differ from the database, and must be rebuilt from it [LOG.md L3]. */
    REBUILD
}
