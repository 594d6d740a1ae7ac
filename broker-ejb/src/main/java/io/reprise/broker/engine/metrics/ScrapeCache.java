package io.reprise.broker.engine.metrics;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads a source once per scrape, however many metrics use it. Those metrics are then consistent with each other, and
 * totals over thousands of endpoints are computed only once. Guarded by the scrape lock.
 */
final class ScrapeCache<T> implements EngineMetrics.Source<T> {
    private final EngineMetrics.Source<T> source;
    private @Nullable Map<String, T> cached;

    ScrapeCache(EngineMetrics.Source<T> source) {
        this.source = source;
    }

    /** Discards the cached values. Called before and after each scrape. */
    void clear() {
        cached = null;
    }

    @Override
    public void forEach(BiConsumer<String, T> action) {
        Map<String, T> values = cached;
        if (values == null) {
            values = new LinkedHashMap<>();
            source.forEach(values::put);
            cached = values;
        }
        values.forEach(action);
    }
}
