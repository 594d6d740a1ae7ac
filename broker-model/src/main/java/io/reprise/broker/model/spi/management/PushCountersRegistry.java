package io.reprise.broker.model.spi.management;

import io.reprise.broker.model.management.PushStatistics;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Holds the counters of this server's REST delivery points, and of their consumers and queue bindings, in memory. There
 * is one per broker, obtained from {@code Broker.shared}. Thread-safe.
 */
public final class PushCountersRegistry {
    private final Map<Key, PushCounters> counters = new ConcurrentHashMap<>();

    private record Key(String vpn, ObjectName name) {}

    public PushCounters countersFor(String vpn, ObjectName name) {
        return counters.computeIfAbsent(new Key(vpn, name), key -> new PushCounters());
    }

    public PushStatistics statistics(String vpn, ObjectName name) {
        PushCounters found = counters.get(new Key(vpn, name));
        return (found == null ? new PushCounters() : found).snapshot();
    }

    /** Returns the totals of each of a VPN's delivery points. */
    public List<PushStatistics> deliveryPointStatistics(String vpn) {
        return counters.entrySet().stream()
                .filter(entry -> entry.getKey().vpn().equals(vpn)
                        && entry.getKey().name().kind() == ObjectKind.REST_DELIVERY_POINT)
                .map(entry -> entry.getValue().snapshot())
                .toList();
    }

    /** Removes the counters of the VPN's objects that are not in {@code names}. */
    public void retain(String vpn, Collection<ObjectName> names) {
        counters.keySet().removeIf(key -> key.vpn().equals(vpn) && !names.contains(key.name()));
    }
}
