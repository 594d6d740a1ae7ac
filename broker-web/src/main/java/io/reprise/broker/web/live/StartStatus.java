package io.reprise.broker.web.live;

/** The status that a stream sends after its initial messages. See docs/snapshots.md. */
enum StartStatus {
    /** Live messages follow. No recovery was requested. */
    LIVE,
    /** All missed messages were sent before this status. */
    DATA_SYNC,
    /** Snapshots were sent instead of the missed messages. */
    DATA_RESYNC;

    static StartStatus of(boolean complete) {
        return complete ? DATA_SYNC : DATA_RESYNC;
    }
}
