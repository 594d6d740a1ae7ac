package io.reprise.broker.engine.owner;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The owners of all VPNs, as this node last read them. It stays empty outside a cluster, unless the database is Galera. Thread-safe;
 * no method blocks.
 */
public final class OwnerDirectory {
    private final List<Consumer<String>> listeners = new CopyOnWriteArrayList<>();
    private volatile Map<String, Owner> owners = Map.of();
    private volatile @Nullable Membership membership;

    /** Makes the broker a cluster node. Must be called before it connects to the database. */
    public void join(Membership cluster) {
        membership = cluster;
    }

    /** Empty outside a cluster. */
    public Optional<Membership> membership() {
        return Optional.ofNullable(membership);
    }

    /** Empty if the VPN does not exist, has never had an owner, or has not been read yet. */
    public Optional<Owner> owner(String vpn) {
        return Optional.ofNullable(owners.get(vpn));
    }

    /** By VPN name. */
    public Map<String, Owner> owners() {
        return owners;
    }

    /** The listener receives the name of each VPN whose {@link #owner} has changed. It must not block. */
    public void onChange(Consumer<String> listener) {
        listeners.add(listener);
    }

    /** Called by one thread at a time. */
    void publish(Map<String, Owner> current) {
        Map<String, Owner> before = owners;
        owners = current;
        Stream.concat(before.keySet().stream(), current.keySet().stream())
                .distinct()
                .filter(vpn -> !Objects.equals(before.get(vpn), current.get(vpn)))
                .forEach(vpn -> listeners.forEach(listener -> listener.accept(vpn)));
    }
}
