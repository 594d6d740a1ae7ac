package io.reprise.broker.web.live;

/** The connection of a live subscriber. Thread-safe. */
interface LiveConnection {
    /** Schedules a heartbeat. Does not block. */
    void sendHeartbeat();

    /** Closes the connection. Further calls do nothing. */
    void close(String reason);
}
