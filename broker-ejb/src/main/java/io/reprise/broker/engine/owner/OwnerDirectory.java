package io.reprise.broker.engine.owner;

import io.reprise.broker.engine.store.OwnerRow;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The owners of all VPNs, as this node last read them. It stays empty outside a cluster, unless the database is Galera. Thread-safe;
 * no method blocks.
 */
public final class OwnerDirectory {
    private final List<Consumer<String>> listeners = new CopyOnWriteArrayList<>();
    private final List<Consumer<String>> cutOffListeners = new CopyOnWriteArrayList<>();
    private final AtomicLong failovers = new AtomicLong();
    private volatile Map<String, Owner> owners = Map.of();
    private volatile @Nullable Membership membership;
    private volatile long readNanos = System.nanoTime();

    /** The intended next owner of each VPN that is being handed over, kept until the next takeover. */
    private final Map<String, Successor> successors = new ConcurrentHashMap<>();

    private record Successor(long epoch, String address) {}

    /** Makes the broker a cluster node. Must be called before it connects to the database. */
    public void join(Membership cluster) {
        membership = cluster;
    }

    /** Returns the cluster membership, which is empty outside a cluster. */
    public Optional<Membership> membership() {
        return Optional.ofNullable(membership);
    }

    /** Returns a VPN's owner. Empty if the VPN does not exist, has never had an owner, or has not been read yet. */
    public Optional<Owner> owner(String vpn) {
        return Optional.ofNullable(owners.get(vpn));
    }

    public Map<String, Owner> owners() {
        return owners;
    }

    /** The listener receives the name of each VPN whose {@link #owner} has changed. It must not block. */
    public void onChange(Consumer<String> listener) {
        listeners.add(listener);
    }

    /** Returns whether the owners were read from the database within the given time. */
    public boolean wasReadWithin(Duration time) {
        return System.nanoTime() - readNanos < time.toNanos();
    }

    /** Returns how often this node has taken a VPN over from an owner that fell silent without releasing it. */
    public long failovers() {
        return failovers.get();
    }

    void countFailover() {
        failovers.incrementAndGet();
    }

    /** Passes on another node's report that it cannot read the database. */
    public void reportCutOff(String address) {
        cutOffListeners.forEach(listener -> listener.accept(address));
    }

    void onCutOff(Consumer<String> listener) {
        cutOffListeners.add(listener);
    }

    /** Adopts the newer owners that another node has read. This node's next read of the database replaces them. */
    public synchronized void learn(Map<String, Owner> reported) {
        Map<String, Owner> merged = new HashMap<>(owners);
        reported.forEach((vpn, owner) ->
                merged.computeIfPresent(vpn, (name, known) -> owner.epoch() > known.epoch() ? owner : known));
        replace(Map.copyOf(merged));
    }

    /** Reserves a VPN for the member with this address, once the owner with this epoch (takeover number) releases it. */
    public void expectSuccessor(String vpn, long epoch, String address) {
        successors.put(vpn, new Successor(epoch, address));
    }

    /** Returns the address of the member for which the row's owner has released its VPN. */
    Optional<String> successor(OwnerRow row) {
        return Optional.ofNullable(successors.get(row.vpn()))
                .filter(next -> row.released() && next.epoch() == row.epoch())
                .map(Successor::address);
    }

    synchronized void publish(Map<String, Owner> current) {
        readNanos = System.nanoTime();
        successors.entrySet().removeIf(next -> {
            Owner owner = current.get(next.getKey());
            return owner == null
                    ? owners.containsKey(next.getKey())
                    : owner.epoch() > next.getValue().epoch();
        });
        replace(current);
    }

    private void replace(Map<String, Owner> current) {
        Map<String, Owner> before = owners;
        owners = current;
        Stream.concat(before.keySet().stream(), current.keySet().stream())
                .distinct()
                .filter(vpn -> !Objects.equals(before.get(vpn), current.get(vpn)))
                .forEach(vpn -> listeners.forEach(listener -> listener.accept(vpn)));
    }
}
