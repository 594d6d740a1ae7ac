package io.reprise.broker.engine.metrics;

import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.statistics.DispatchCounters;
import io.reprise.broker.engine.deliver.statistics.DispatchMetrics;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.feature.VpnEpoch;
import io.reprise.broker.engine.redelivery.ConditionCheck;
import io.reprise.broker.engine.state.EndpointSummary;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.EndpointCondition;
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
            long deadLettered,
            DispatchCounters counters,
            long usedBytes,
            long quotaBytes,
            EndpointCondition condition) {}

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
        DispatchMetrics metrics = endpoint.dispatch.metrics();
        return new Sample(
                endpoint.config.kind(),
                endpoint.config.name(),
                endpoint.stats.messages(),
                endpoint.stats.sizeBytes(),
                ageSeconds,
                metrics.flows(),
                endpoint.dispatch.traffic().get(Statistic.DEAD_LETTERED_MSGS),
                metrics.counters(),
                endpoint.stats.usedBytes(),
                endpoint.config.settings().maxSpoolBytes(),
                ConditionCheck.of(epoch, endpoint.dispatch).condition());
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
        gauge(source, "quota_bytes", "The endpoint's quota; 0 for a last-value queue.", Sample::quotaBytes)
                .register(registry);
        gauge(
                        source,
                        "quota_used_ratio",
                        "The share of the quota that is used or reserved, where 1 is full; 0 for a last-value queue.",
                        sample -> sample.quotaBytes == 0 ? 0 : sample.usedBytes / (double) sample.quotaBytes)
                .register(registry);
        counter(source, "published", "Messages that the endpoint accepted.", sample -> sample.counters.accepted())
                .register(registry);
        counter(
                        source,
                        "acknowledged",
                        "Messages acknowledged on the endpoint.",
                        sample -> sample.counters.acknowledged())
                .register(registry);
        counter(source, "redelivered", "Redeliveries from the endpoint.", sample -> sample.counters.redelivered())
                .register(registry);
        counter(
                        source,
                        "dead_lettered",
                        "Messages moved from the endpoint to its dead message queue.",
                        Sample::deadLettered)
                .register(registry);
        GaugeWithCallback.builder()
                .name("reprise_endpoint_condition")
                .help(
                        "1 for the endpoint's current condition; see docs/monitoring.md. Its other conditions have no series.")
                .labelNames("vpn", "kind", "endpoint", "condition", "severity")
                .callback(callback -> source.forEach((vpn, series) -> series.samples.forEach(sample -> callback.call(
                        1,
                        vpn,
                        sample.kind.name().toLowerCase(Locale.ROOT),
                        sample.name,
                        sample.condition.slug(),
                        sample.condition.severity().slug()))))
                .register(registry);
    }

    private static CounterWithCallback.Builder counter(
            EngineMetrics.Source<EndpointSeries> source, String name, String help, ToDoubleFunction<Sample> value) {
        return CounterWithCallback.builder()
                .name("reprise_endpoint_" + name + "_total")
                .help(help)
                .labelNames("vpn", "kind", "endpoint")
                .callback(callback -> report(source, value, callback::call));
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
