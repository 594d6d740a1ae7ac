package io.reprise.broker.model.spi.wire;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes the core protocol's connections from the web module, which takes them from the server's HTTP listeners, to the adapter.
 * Thread-safe.
 */
public final class HttpUpgrades {
    private final List<ListenerView> ports = new CopyOnWriteArrayList<>();
    private volatile @Nullable Acceptor acceptor;

    /**
     * @param endpoints the names by which clients ask for this broker rather than for one of Artemis's acceptors
     * @param action takes over a socket, and must not block
     */
    public record Acceptor(Set<String> endpoints, BiConsumer<UpgradedSocket, ListenerView> action) {}

    /** Starts accepting connections, or with null stops. */
    public void setAcceptor(@Nullable Acceptor value) {
        acceptor = value;
    }

    public boolean serves(String endpoint) {
        Acceptor current = acceptor;
        return current != null && current.endpoints().contains(endpoint);
    }

    public void accept(UpgradedSocket socket, ListenerView port) {
        Acceptor current = acceptor;
        if (current == null) {
            socket.close();
        } else {
            current.action().accept(socket, port);
        }
    }

    public void portAdded(ListenerView port) {
        ports.add(port);
    }

    public void portRemoved(ListenerView port) {
        ports.remove(port);
    }

    /** Returns the HTTP ports on which connections are accepted now. */
    public List<ListenerView> ports() {
        return acceptor == null ? List.of() : List.copyOf(ports);
    }
}
