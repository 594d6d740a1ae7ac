package io.reprise.broker.model.spi.wire;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** The listeners, connections and counters of this server. Obtained from {@code Broker.shared}. Thread-safe. */
public final class WireRegistry {
    private final List<ListenerView> listeners = new CopyOnWriteArrayList<>();
    private final Map<Long, Registered> connections = new ConcurrentSkipListMap<>();
    private final Map<Protocol, Traffic> traffic = new ConcurrentHashMap<>();
    private final Map<Cause, Long> closed = new ConcurrentHashMap<>();
    private final Map<ListenerView, Optional<Instant>> certificateEnds = new ConcurrentHashMap<>();
    private final HttpUpgrades upgrades = new HttpUpgrades();

    private record Registered(ConnectionView view, Runnable disconnect) {}

    private record Cause(Protocol protocol, CloseReason reason) {}

    public void listenerOpened(ListenerView listener) {
        listeners.add(listener);
    }

    public void listenerClosed(ListenerView listener) {
        listeners.remove(listener);
        certificateEnds.remove(listener);
    }

    /** Records when the certificate of an open TLS listener expires; empty if it could not be read. */
    public void certificateRead(ListenerView listener, Optional<Instant> end) {
        certificateEnds.put(listener, end);
    }

    public Map<ListenerView, Optional<Instant>> certificateEnds() {
        return Map.copyOf(certificateEnds);
    }

    public List<ListenerView> listeners() {
        return Stream.concat(listeners.stream(), upgrades.ports().stream()).toList();
    }

    public HttpUpgrades upgrades() {
        return upgrades;
    }

    /** Registers a connection, with the non-blocking action by which an administrator closes it. */
    public void connectionOpened(ConnectionView connection, Runnable disconnect) {
        connections.put(connection.id(), new Registered(connection, disconnect));
    }

    /** Counts a closed socket, whether or not it completed its handshake. */
    public void connectionClosed(long id, Protocol protocol, CloseReason reason) {
        closed.merge(new Cause(protocol, reason), 1L, Long::sum);
        connections.remove(id);
    }

    /** Returns the connections of all VPNs, oldest first. */
    public Stream<ConnectionView> connections() {
        return connections.values().stream().map(Registered::view);
    }

    /** Starts closing a connection, if it is still open. */
    public void disconnect(long id) {
        Registered connection = connections.get(id);
        if (connection != null) {
            connection.disconnect().run();
        }
    }

    public Traffic traffic(Protocol protocol) {
        return traffic.computeIfAbsent(protocol, first -> new Traffic());
    }

    public long closedCount(Protocol protocol, CloseReason reason) {
        return closed.getOrDefault(new Cause(protocol, reason), 0L);
    }
}
