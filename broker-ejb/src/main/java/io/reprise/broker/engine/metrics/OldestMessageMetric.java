package io.reprise.broker.engine.metrics;

import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.spi.management.Retention.OldestMessage;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * The age of each VPN's oldest message. A scrape must not wait for the database, so the VPNs are examined in the background, one after
 * the other, and a scrape that has waited briefly reports the previous results. Thread-safe.
 */
final class OldestMessageMetric {
    private final EngineMetrics.Source<Supplier<OldestMessage>> source;
    private final Executor background;
    private final Map<String, OldestMessage> latest = new ConcurrentHashMap<>();
    private final BackgroundRefresh search = new BackgroundRefresh();

    OldestMessageMetric(EngineMetrics.Source<Supplier<OldestMessage>> source, Executor background) {
        this.source = source;
        this.background = background;
    }

    void register(PrometheusRegistry registry) {
        GaugeWithCallback.builder()
                .name("reprise_oldest_stored_message_age_seconds")
                .help("Age of the oldest message that the VPN keeps, by what keeps it; see docs/retention.md.")
                .labelNames("vpn", "kept_by")
                .callback(callback -> {
                    refresh();
                    latest.forEach((vpn, oldest) -> callback.call(
                            oldest.ageSeconds(), vpn, oldest.keeper().word()));
                })
                .register(registry);
    }

    private synchronized void refresh() {
        Map<String, Supplier<OldestMessage>> served = new HashMap<>();
        source.forEach(served::put);
        latest.keySet().retainAll(served.keySet());
        search.run(() -> served.forEach(this::examine), background);
    }

    private void examine(String vpn, Supplier<OldestMessage> finder) {
        try {
            latest.put(vpn, finder.get());
        } catch (BrokerException unavailable) {
            // Health checks and alarms report the cause, which must not hide the other VPNs.
        }
    }
}
