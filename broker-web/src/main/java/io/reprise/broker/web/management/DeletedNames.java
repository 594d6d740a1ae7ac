package io.reprise.broker.web.management;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The paths of objects with a plus in their name that this server was recently asked to delete. Thread-safe. */
final class DeletedNames {
    private static final Duration KEPT = Duration.ofMinutes(10);
    private static final int MAX_PATHS = 1_000;

    private final Map<List<String>, Instant> deleted = new LinkedHashMap<>();

    synchronized void add(List<String> segments, Instant now) {
        deleted.remove(segments);
        deleted.put(segments, now);
        if (deleted.size() > MAX_PATHS) {
            deleted.remove(deleted.keySet().iterator().next());
        }
    }

    synchronized boolean contains(List<String> segments, Instant now) {
        return deleted.getOrDefault(segments, Instant.MIN).isAfter(now.minus(KEPT));
    }
}
