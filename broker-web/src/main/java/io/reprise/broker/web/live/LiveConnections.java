package io.reprise.broker.web.live;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.web.settings.WebSettings;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Tracks all event streams and WebSockets of topic subscribers, and limits their number. Thread-safe. */
final class LiveConnections {
    private final int limit;
    private final Set<LiveConnection> open = new LinkedHashSet<>();
    private boolean stopped;

    LiveConnections(int limit) {
        this.limit = limit;
    }

    synchronized void add(LiveConnection connection) {
        requireRoom();
        open.add(connection);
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
        open.remove(connection);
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
        return List.copyOf(open);
    }
}
