package io.reprise.broker.ra.jms;

import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Caches resolved queue names for up to a second, to save round trips in a cluster. Thread-safe. */
final class RecentQueues {
    private final InstantSource clock;
    private final Map<Key, String> names = new ConcurrentHashMap<>();
    private volatile long second;

    private record Key(String address, boolean declared) {}

    RecentQueues(InstantSource clock) {
        this.clock = clock;
    }

    String resolve(RepriseQueue queue, Supplier<String> lookup) {
        long now = clock.millis() / 1000;
        if (now != second) {
            names.clear();
            second = now;
        }
        Key key = new Key(queue.getAddress(), queue.isDeclared());
        String name = names.get(key);
        if (name == null) {
            name = lookup.get();
            names.put(key, name);
        }
        return name;
    }
}
