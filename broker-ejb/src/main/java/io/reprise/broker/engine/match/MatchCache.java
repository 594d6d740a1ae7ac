package io.reprise.broker.engine.match;

import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * A direct-mapped cache of recent topic matches. Each result is valid for one version of the routes, so a change
 * invalidates all of them at no cost. Topics that map to the same line evict each other. Thread-safe.
 */
final class MatchCache {
    private static final int LINES = 4096;

    private final AtomicReferenceArray<Line> lines = new AtomicReferenceArray<>(LINES);

    private record Line(String topic, long version, EndpointIds ids) {}

    @Nullable
    EndpointIds get(String topic, long version) {
        Line line = lines.getAcquire(index(topic));
        return line != null && line.version == version && line.topic.equals(topic) ? line.ids : null;
    }

    void put(String topic, long version, EndpointIds ids) {
        lines.setRelease(index(topic), new Line(topic, version, ids));
    }

    private static int index(String topic) {
        return LevelHash.spread(topic.hashCode()) & (LINES - 1);
    }
}
