package io.reprise.broker.web.live;

import jakarta.websocket.CloseReason;
import java.util.List;

/** The sending side of a WebSocket. Never blocks. */
interface WebSocketSender {
    /**
     * Sends text frames, given in UTF-8. Exactly one of the callbacks runs when the send completes, on any thread and possibly
     * before this returns. The next frames may be sent only after that.
     */
    void send(List<byte[]> frames, Runnable onSent, Runnable onFailure);

    /** The client's pong keeps the HTTP listener's read timeout from closing a client that only receives. */
    void ping();

    void close(CloseReason.CloseCode code, String reason);
}
