package io.reprise.broker.engine.metrics;

import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.reprise.broker.engine.deliver.DueMessages;
import io.reprise.broker.engine.deliver.statistics.DispatchCounters;
import io.reprise.broker.engine.deliver.statistics.DispatchMetrics;
import io.reprise.broker.engine.state.EndpointSummary;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.EndpointCondition;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/** The per-endpoint metrics of one VPN, for the endpoints that the {@link EndpointSampler} has chosen. */
public record EndpointSeries(List<Values> endpoints, int omitted, long omittedInTrouble, long temporaryInTrouble) {

    /** The last three components are NaN if they cannot be read now. */
    record Values(
            EndpointKind kind,
            String name,
            EndpointSummary stored,
            DispatchMetrics metrics,
            DueMessages due,
            EndpointCondition condition,
            long quotaBytes,
            long deadLettered,
            double oldestSeconds,
            double backlogSeconds,
            double replayRemaining) {
        DispatchCounters counters() {
            return metrics.counters();
        }

        double backlog() {
            return due.count() + stored.own().postponed() + (Double.isNaN(replayRemaining) ? 0 : replayRemaining);
        }

        boolean isReplaying() {
            return stored.replay().state().isRunning();
        }

        long ready() {
            return metrics.waiting(stored.messages());
        }

        long delivering() {
            return metrics.inFlight() + metrics.inDoubt();
        }

        long scheduled() {
            return metrics.delayed() - due.retrying();
        }

        long undeliverable() {
            return counters().undeliverable() + counters().consumerRejected();
        }
    }

    static void register(PrometheusRegistry registry, EngineMetrics.Source<EndpointSeries> source) {
        Declarations metrics = new Declarations(registry, source, endpoint -> true);
        registerUsage(metrics);
        registerStates(metrics);
        registerBacklog(metrics);
        registerReplay(new Declarations(registry, source, Values::isReplaying));
        registerCounters(metrics);
        registerLosses(metrics);
        metrics.condition();
    }

    private static void registerUsage(Declarations metrics) {
        metrics.gauge(
                "messages", "Messages on the endpoint, including those in flight.", each -> each.stored.messages());
        metrics.gauge("bytes", "Quota used by the endpoint.", each -> each.stored.sizeBytes());
        metrics.gauge(
                "oldest_message_age_seconds",
                "Time since the endpoint's first message was published; 0 if empty, NaN if unreadable.",
                Values::oldestSeconds);
        metrics.gauge("consumers", "Consumers bound to the endpoint.", each -> each.metrics.flows());
        metrics.gauge("quota_bytes", "The endpoint's quota; 0 for a last-value queue.", Values::quotaBytes);
        metrics.gauge(
                "quota_used_ratio",
                "The share of the quota that is used or reserved, where 1 is full; 0 for a last-value queue.",
                each -> each.quotaBytes == 0 ? 0 : each.stored.usedBytes() / (double) each.quotaBytes);
    }

    private static void registerStates(Declarations metrics) {
        metrics.gauge("ready_messages", "Messages that are due, and that no consumer has received.", Values::ready);
        metrics.gauge(
                "delivering_messages",
                "Messages that consumers have received and not settled, or acknowledged in prepared transactions.",
                Values::delivering);
        metrics.gauge("scheduled_messages", "Messages that wait for their delivery time.", Values::scheduled);
        metrics.gauge(
                "retrying_messages",
                "Failed messages that wait for their redelivery delay.",
                each -> each.due.retrying());
        metrics.gauge(
                "held_messages", "Messages that are corrupt or cannot be dead-lettered.", each -> each.metrics.held());
    }

    private static void registerBacklog(Declarations metrics) {
        metrics.gauge(
                "backlog_messages",
                "Messages that are due and wait: those that are ready, unsettled outside a bean, postponed, or still to be"
                        + " read by a replay.",
                Values::backlog);
        metrics.gauge(
                "backlog_age_seconds",
                "Time since the backlog's first message fell due, or its replay began; 0 without a backlog, NaN if unreadable.",
                Values::backlogSeconds);
    }

    private static void registerReplay(Declarations metrics) {
        metrics.gauge(
                "postponed_messages",
                "New messages that wait behind the endpoint's replay.",
                each -> each.stored.own().postponed());
        metrics.gauge(
                "replay_remaining_messages",
                "Logged messages that the endpoint's replay has yet to read, whatever their topic; NaN if unreadable.",
                Values::replayRemaining);
        metrics.gauge(
                "replay_pending_messages",
                "Messages that the running replay has added, and that are still on the endpoint.",
                each -> each.stored.replayedMessages());
    }

    private static void registerCounters(Declarations metrics) {
        metrics.counter(
                "published",
                "Messages that the endpoint accepted.",
                each -> each.counters().accepted());
        metrics.counter(
                "acknowledged",
                "Messages acknowledged on the endpoint.",
                each -> each.counters().acknowledged());
        metrics.counter(
                "redelivered",
                "Redeliveries from the endpoint.",
                each -> each.counters().redelivered());
        metrics.counter(
                "dead_lettered", "Messages moved from the endpoint to its dead message queue.", Values::deadLettered);
    }

    private static void registerLosses(Declarations metrics) {
        metrics.counter(
                "undeliverable",
                "Messages that reached their delivery limit or were rejected, whether they were moved or deleted.",
                Values::undeliverable);
        metrics.counter(
                "expired",
                "Messages that expired on the endpoint, whether they were moved or deleted.",
                each -> each.counters().expired());
        metrics.counter(
                "overflowed",
                "Messages evicted because the endpoint was full.",
                each -> each.counters().overflowed());
    }

    private record Declarations(
            PrometheusRegistry registry, EngineMetrics.Source<EndpointSeries> source, Predicate<Values> exported) {
        void counter(String name, String help, ToDoubleFunction<Values> value) {
            CounterWithCallback.builder()
                    .name("reprise_endpoint_" + name + "_total")
                    .help(help)
                    .labelNames("vpn", "kind", "endpoint")
                    .callback(callback -> report(value, callback::call))
                    .register(registry);
        }

        void gauge(String name, String help, ToDoubleFunction<Values> value) {
            GaugeWithCallback.builder()
                    .name("reprise_endpoint_" + name)
                    .help(help)
                    .labelNames("vpn", "kind", "endpoint")
                    .callback(callback -> report(value, callback))
                    .register(registry);
        }

        void condition() {
            GaugeWithCallback.builder()
                    .name("reprise_endpoint_condition")
                    .help(
                            "1 for the endpoint's current condition; see docs/monitoring.md. Its other conditions have no series.")
                    .labelNames("vpn", "kind", "endpoint", "condition", "severity")
                    .callback(callback ->
                            source.forEach((vpn, series) -> series.endpoints.forEach(sample -> callback.call(
                                    1,
                                    vpn,
                                    sample.kind.name().toLowerCase(Locale.ROOT),
                                    sample.name,
                                    sample.condition.slug(),
                                    sample.condition.severity().slug()))))
                    .register(registry);
        }

        private void report(ToDoubleFunction<Values> value, GaugeWithCallback.Callback callback) {
            source.forEach((vpn, series) -> series.endpoints.stream()
                    .filter(exported)
                    .forEach(each -> callback.call(
                            value.applyAsDouble(each), vpn, each.kind.name().toLowerCase(Locale.ROOT), each.name)));
        }
    }
}
