package io.reprise.broker.web.live;

/** The connection of a live subscriber (a topic subscriber without a queue): an event stream or a WebSocket. Thread-safe. */
interface LiveConnection {
    /** Schedules a heartbeat. Does not block. */
    void sendHeartbeat();

    /** Closes the connection. Further calls do nothing. */
    void close(String reason);
}
