package io.reprise.broker.engine.commit;

/** The reason why a committer stopped. */
public enum CommitterStopReason {
    /** The VPN was closed normally. */
    CLOSED,
    /** Another owner took over. */
    FENCED,
    /**
     * The in-memory state may be wrong, or a write has an unknown outcome. The state must be rebuilt from the database
     * [LOG.md L3].
     */
    REBUILD
}
