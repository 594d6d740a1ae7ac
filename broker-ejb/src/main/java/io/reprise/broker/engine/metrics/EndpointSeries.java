package io.reprise.broker.engine.metrics;

import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.feature.VpnEpoch;
import io.reprise.broker.engine.state.EndpointSummary;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.Statistic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** The per-endpoint metrics of one VPN, limited to its deepest durable endpoints so that the number of series stays bounded. */
public record EndpointSeries(List<Sample> samples, int omitted) {
    private static final int MAX_ENDPOINTS = 500;

    /** @param ageSeconds NaN if it cannot be read now */
    record Sample(
            EndpointKind kind,
            String name,
            long messages,
            long bytes,
            double ageSeconds,
            int consumers,
            long deadLettered) {}

    private record Candidate(EndpointConfig config, EndpointDispatch dispatch, EndpointSummary stats) {}

    public static EndpointSeries of(VpnEpoch epoch) {
        List<Candidate> candidates = new ArrayList<>();
        for (EndpointConfig config : epoch.core().directory().all()) {
            EndpointDispatch dispatch = epoch.core().dispatch().endpoint(config.id());
            if (dispatch != null && !config.isTemporary()) {
                candidates.add(new Candidate(config, dispatch, dispatch.storedSummary()));
            }
        }
        List<Sample> samples = candidates.stream()
                .sorted(Comparator.<Candidate>comparingLong(each -> -each.stats.messages())
                        .thenComparingLong(each -> each.config.id()))
                .limit(MAX_ENDPOINTS)
                .map(each -> sample(each, epoch))
                .toList();
        return new EndpointSeries(samples, candidates.size() - samples.size());
    }

    private static Sample sample(Candidate endpoint, VpnEpoch epoch) {
        long nowMillis = epoch.core().clock().millis();
        double ageSeconds = new EngineTraffic(epoch)
                .oldestMillis(endpoint.config, endpoint.dispatch).stream()
                        .mapToDouble(millis -> millis == 0 ? 0 : Math.max(0, nowMillis - millis) / 1e3)
                        .findAny()
                        .orElse(Double.NaN);
        return new Sample(
                endpoint.config.kind(),
                endpoint.config.name(),
                endpoint.stats.messages(),
                endpoint.stats.sizeBytes(),
                ageSeconds,
                endpoint.dispatch.metrics().flows(),
                endpoint.dispatch.traffic().get(Statistic.DEAD_LETTERED_MSGS));
    }

    static void register(PrometheusRegistry registry, EngineMetrics.Source<EndpointSeries> source) {
        gauge(source, "messages", "Messages on the endpoint, including those in flight.", Sample::messages)
                .register(registry);
        gauge(source, "bytes", "Quota used by the endpoint.", Sample::bytes).register(registry);
        gauge(
                        source,
                        "oldest_message_age_seconds",
                        "Time since the endpoint's first message was published; 0 if empty, NaN if unreadable.",
                        Sample::ageSeconds)
                .register(registry);
        gauge(source, "consumers", "Consumers bound to the endpoint.", Sample::consumers)
                .register(registry);
        CounterWithCallback.builder()
                .name("reprise_endpoint_dead_lettered_total")
                .help("Messages moved from the endpoint to its dead message queue.")
                .labelNames("vpn", "kind", "endpoint")
                .callback(callback -> report(source, Sample::deadLettered, callback::call))
                .register(registry);
    }

    private static GaugeWithCallback.Builder gauge(
            EngineMetrics.Source<EndpointSeries> source, String name, String help, ToDoubleFunction<Sample> value) {
        return GaugeWithCallback.builder()
                .name("reprise_endpoint_" + name)
                .help(help)
                .labelNames("vpn", "kind", "endpoint")
                .callback(callback -> report(source, value, callback));
    }

    private static void report(
            EngineMetrics.Source<EndpointSeries> source,
            ToDoubleFunction<Sample> value,
            GaugeWithCallback.Callback callback) {
        source.forEach((vpn, series) -> series.samples.forEach(sample -> callback.call(
                value.applyAsDouble(sample), vpn, sample.kind.name().toLowerCase(Locale.ROOT), sample.name)));
    }
}
