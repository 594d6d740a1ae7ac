package io.reprise.broker.engine.metrics;

import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.function.ToDoubleFunction;

/** Declares metrics that have one series per VPN, all read from the same source. */
record VpnSeries<T>(PrometheusRegistry registry, EngineMetrics.Source<T> source) {
    void counter(String name, String help, ToDoubleFunction<T> value) {
        CounterWithCallback.builder()
                .name(name)
                .help(help)
                .labelNames("vpn")
                .callback(callback -> source.forEach((vpn, stats) -> callback.call(value.applyAsDouble(stats), vpn)))
                .register(registry);
    }

    void gauge(String name, String help, ToDoubleFunction<T> value) {
        GaugeWithCallback.builder()
                .name(name)
                .help(help)
                .labelNames("vpn")
                .callback(callback -> source.forEach((vpn, stats) -> callback.call(value.applyAsDouble(stats), vpn)))
                .register(registry);
    }
}
