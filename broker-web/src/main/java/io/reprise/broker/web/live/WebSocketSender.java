package io.reprise.broker.web.live;

import jakarta.websocket.CloseReason;

/** The sending side of a WebSocket. Never blocks. */
interface WebSocketSender {
    /**
     * Sends one text frame. Exactly one of the callbacks runs when the send completes, on any thread and possibly
     * before this returns. The next frame may be sent only after that.
     */
    void send(String frame, Runnable onSent, Runnable onFailure);

    /** The client's pong keeps the HTTP listener's read timeout from closing a client that only receives. */
    void ping();

    void close(CloseReason.CloseCode code, String reason);
}
