package io.reprise.broker.web.live;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.access.LoginWatch;
import io.reprise.broker.web.settings.WebSettings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Tracks all event streams and WebSockets of topic subscribers, and limits their number. Thread-safe. */
final class LiveConnections {
    private final int limit;

    /** The open connections, each with the action that stops the watch of its login. */
    private final Map<LiveConnection, Runnable> open = new LinkedHashMap<>();

    private boolean stopped;

    LiveConnections(int limit) {
        this.limit = limit;
    }

    synchronized void add(LiveConnection connection, LoginWatch login) {
        requireRoom();
        open.put(connection, login.start(cause -> connection.close(String.valueOf(cause.getMessage()))));
    }

    /** Throws TOO_MANY_CONNECTIONS at the limit, and VPN_DOWN if the application is stopping. */
    synchronized void requireRoom() {
        if (stopped) {
            throw new BrokerException(ErrorCode.VPN_DOWN, "the broker is stopping");
        }
        if (open.size() >= limit) {
            throw BrokerException.refused(
                    ErrorCode.TOO_MANY_CONNECTIONS,
                    "connections of live streams",
                    open.size() + " are open",
                    limit + " (" + WebSettings.MAX_CONNECTIONS.name() + ")");
        }
    }

    synchronized void remove(LiveConnection connection) {
        Optional.ofNullable(open.remove(connection)).ifPresent(Runnable::run);
    }

    void sendHeartbeats() {
        copyOfOpen().forEach(LiveConnection::sendHeartbeat);
    }

    void stop() {
        synchronized (this) {
            stopped = true;
        }
        copyOfOpen().forEach(connection -> connection.close("the broker is stopping"));
    }

    private synchronized List<LiveConnection> copyOfOpen() {
        return List.copyOf(open.keySet());
    }
}
