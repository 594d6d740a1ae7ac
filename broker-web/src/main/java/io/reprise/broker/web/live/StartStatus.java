package io.reprise.broker.web.live;

/** The status that a stream sends after its initial messages. A recovery is a request to resume after a position; see docs/snapshots.md. */
enum StartStatus {
    /** Live messages follow. No recovery was requested. */
    LIVE,
    /** All missed messages were sent before this status. */
    DATA_SYNC,
    /** Each topic's last retained message (snapshot) was sent instead of the missed messages. */
    DATA_RESYNC;

    static StartStatus of(boolean complete) {
        return complete ? DATA_SYNC : DATA_RESYNC;
    }
}
