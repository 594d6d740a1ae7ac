package io.reprise.broker.engine.room;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * For each endpoint, the large endpoints to which its consumers have passed messages on at a limit, directly or through others. A large endpoint is
 * listed until it is empty. Nothing here is stored. The committer writes, and any thread may read.
 */
final class Successors {
    private final Map<Long, Set<Long>> bySource = new ConcurrentHashMap<>();

    void add(long sourceId, long targetId) {
        Set<Long> targets = bySource.computeIfAbsent(sourceId, none -> ConcurrentHashMap.newKeySet());
        targets.add(targetId);
        targets.addAll(of(targetId));
        targets.remove(sourceId);
    }

    Set<Long> of(long sourceId) {
        return bySource.getOrDefault(sourceId, Set.of());
    }

    boolean isEmpty() {
        return bySource.isEmpty();
    }

    void emptied(long targetId) {
        bySource.values().forEach(targets -> targets.remove(targetId));
        bySource.values().removeIf(Set::isEmpty);
    }

    void deleted(long sourceId) {
        bySource.remove(sourceId);
    }
}
