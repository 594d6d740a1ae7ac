package io.reprise.broker.engine.metrics;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads a source once per scrape, however many metrics use it. Those metrics are then consistent with each other, and
 * totals over thousands of endpoints are computed only once. Guarded by the scrape lock.
 */
final class OneLook<T> implements EngineMetrics.Source<T> {
    private final EngineMetrics.Source<T> source;
    private @Nullable Map<String, T> seen;

    OneLook(EngineMetrics.Source<T> source) {
        this.source = source;
    }

    /** Discards the cached values. Called before and after each scrape. */
    void forget() {
        seen = null;
    }

    @Override
    public void forEach(BiConsumer<String, T> each) {
        Map<String, T> known = seen;
        if (known == null) {
            known = new LinkedHashMap<>();
            source.forEach(known::put);
            seen = known;
        }
        known.forEach(each);
    }
}
