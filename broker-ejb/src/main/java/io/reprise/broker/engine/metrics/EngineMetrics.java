package io.reprise.broker.engine.metrics;

import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.Info;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.reprise.broker.engine.commit.CommitListener;
import io.reprise.broker.engine.room.BacklogMemory;
import io.reprise.broker.engine.state.index.StorageUsage;
import io.reprise.broker.model.build.BuildInfo;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.LiveStatistics;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.NodeView;
import io.reprise.broker.model.management.PushStatistics;
import io.reprise.broker.model.management.Severity;
import io.reprise.broker.model.management.VpnStatistics;
import io.reprise.broker.model.spi.ThreadFailures;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.spi.management.EventCode;
import io.reprise.broker.model.spi.management.Events;
import io.reprise.broker.model.spi.management.Retention;
import io.reprise.broker.model.spi.management.TimedActivation;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.spi.wire.WireRegistry;
import java.io.IOException;
import java.io.OutputStream;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * The engine's Prometheus metrics, for one broker; see docs/reference/metrics.md. They use base units, and
 * are labelled by VPN but never by topic. The commit thread records values, and the scraping thread reads them.
 */
public final class EngineMetrics {
    private final PrometheusRegistry registry = new PrometheusRegistry();

    private final VpnHistograms histograms = new VpnHistograms(registry);
    private final List<ScrapeCache<?>> caches = new CopyOnWriteArrayList<>();
    private final Object scrapeLock = new Object();

    /** Supplies a value for each VPN during a scrape. */
    public interface Source<T> {
        void forEach(BiConsumer<String, T> action);
    }

    public EngineMetrics() {
        Info.builder()
                .name("reprise_build_info")
                .help("Always 1. Its labels are this server's version and commit.")
                .labelNames("version", "commit")
                .register(registry)
                .addLabelValues(
                        BuildInfo.current().version(), BuildInfo.current().commit());
    }

    private <T> Source<T> cachePerScrape(Source<T> source) {
        ScrapeCache<T> cached = new ScrapeCache<>(source);
        caches.add(cached);
        return cached;
    }

    private <T> VpnSeries<T> series(Source<T> source) {
        return new VpnSeries<>(registry, source);
    }

    public void registerVpnStatistics(Source<VpnStatistics> source) {
        VpnMetrics.register(series(cachePerScrape(source)));
    }

    public void registerRejections(Source<Map<ErrorCode, Long>> source) {
        CounterWithCallback.builder()
                .name("reprise_messages_rejected_by_reason_total")
                .help(
                        "Rejected sends by error code; see docs/reference/errors.md. A code appears once it has occurred.")
                .labelNames("vpn", "reason")
                .callback(callback -> source.forEach((vpn, rejections) ->
                        rejections.forEach((reason, count) -> callback.call(count, vpn, reason.slug()))))
                .register(registry);
    }

    public void registerEndpointsAndBeans(Source<EndpointSeries> source, Supplier<List<TimedActivation>> activations) {
        Source<EndpointSeries> cached = cachePerScrape(source);
        registry.register(new BeanMetrics(activations));
        EndpointSeries.register(registry, cached);
        series(cached)
                .gauge(
                        "reprise_endpoints_omitted",
                        "Durable endpoints beyond the limit of per-endpoint series.",
                        EndpointSeries::omitted);
        series(cached)
                .gauge(
                        "reprise_endpoints_omitted_in_trouble",
                        "Those of the omitted endpoints that are in trouble. No alert rule can name them.",
                        EndpointSeries::omittedInTrouble);
        series(cached)
                .gauge(
                        "reprise_temporary_subscriptions_in_trouble",
                        "Non-durable subscriptions that are in trouble. They have no series of their own.",
                        EndpointSeries::temporaryInTrouble);
    }

    public void registerMemory(MemoryBudget budget, BacklogMemory backlogs, ThreadFailures failures) {
        new MemoryMetrics(registry, budget, backlogs).register(failures);
    }

    /** Registers InnoDB's history list length, which shows how far its purge is behind. */
    public void registerDatabaseHistory(LongSupplier length) {
        GaugeWithCallback.builder()
                .name("reprise_database_history_records")
                .help("InnoDB's history list length at the last check.")
                .callback(callback -> callback.call(length.getAsLong()))
                .register(registry);
    }

    public void registerReplayLogs(Source<ReplayLogMetrics> source) {
        ReplayLogMetrics.register(series(cachePerScrape(source)));
    }

    public void registerStorage(Source<StorageUsage> source) {
        VpnSeries<StorageUsage> storage = series(cachePerScrape(source));
        storage.gauge(
                "reprise_storage_stored_bytes",
                "Log entries and large bodies in the database.",
                StorageUsage::storedBytes);
        storage.gauge(
                "reprise_storage_needed_bytes",
                "The part of the stored bytes that is still needed, as last measured.",
                StorageUsage::neededBytes);
    }

    /** The suppliers may block, and run on {@code background}. */
    public void registerOldestMessages(Source<Supplier<Retention.OldestMessage>> source, Executor background) {
        new OldestMessageMetric(source, background).register(registry);
    }

    public void registerLive(Source<LiveStatistics> source) {
        LiveMetrics.register(series(cachePerScrape(source)));
    }

    /** Registers the counts of active alarms and past events. {@code vpns} is read at each scrape. */
    public void registerAlarmsAndEvents(Supplier<? extends Collection<String>> vpns, Alarms alarms, Events events) {
        GaugeWithCallback.builder()
                .name("reprise_alarms")
                .help("Active alarms by name; see docs/reference/events.md.")
                .labelNames("vpn", "alarm")
                .callback(callback -> {
                    for (String vpn : vpns.get()) {
                        for (AlarmCode code : AlarmCode.values()) {
                            callback.call(alarms.activeCount(code, vpn), vpn, code.slug());
                        }
                    }
                })
                .register(registry);
        GaugeWithCallback.builder()
                .name("reprise_alarms_by_severity")
                .help("Active alarms by severity: info, warning or critical.")
                .labelNames("vpn", "severity")
                .callback(callback -> {
                    for (String vpn : vpns.get()) {
                        Map<Severity, Long> counts = new EnumMap<>(Severity.class);
                        for (AlarmCode code : AlarmCode.values()) {
                            counts.merge(code.severity(), alarms.activeCount(code, vpn), Long::sum);
                        }
                        counts.forEach((severity, count) -> callback.call(count, vpn, severity.slug()));
                    }
                })
                .register(registry);
        CounterWithCallback.builder()
                .name("reprise_events_total")
                .help("Events by name; see docs/reference/events.md.")
                .labelNames("vpn", "event")
                .callback(callback -> {
                    for (String vpn : vpns.get()) {
                        for (EventCode code : EventCode.values()) {
                            callback.call(events.count(code, vpn), vpn, code.slug());
                        }
                    }
                })
                .register(registry);
    }

    public void registerListeners(WireRegistry wire, InstantSource clock) {
        new WireMetrics(registry, wire, clock).register();
    }

    public void registerCluster(Supplier<List<NodeView>> nodes, LongSupplier failovers) {
        CounterWithCallback.builder()
                .name("reprise_cluster_failovers_total")
                .help(
                        "VPNs that this node took over because their owner's heartbeat stopped. A planned stop does not count.")
                .callback(callback -> callback.call(failovers.getAsLong()))
                .register(registry);
        GaugeWithCallback.builder()
                .name("reprise_cluster_nodes")
                .help(
                        "Nodes that this node knows, including itself, by state: standalone, member, joining or unreachable.")
                .labelNames("state")
                .callback(callback -> {
                    List<NodeView.State> states =
                            nodes.get().stream().map(NodeView::state).toList();
                    for (NodeView.State state : NodeView.State.values()) {
                        callback.call(Collections.frequency(states, state), state.slug());
                    }
                })
                .register(registry);
    }

    public void registerPushes(Source<List<PushStatistics>> source) {
        CounterWithCallback.builder()
                .name("reprise_pushed_messages_total")
                .help("Webhook messages by outcome: acknowledged, failed, or unreached (the target was "
                        + "unreachable or throttling).")
                .labelNames("vpn", "outcome")
                .callback(callback -> source.forEach((vpn, points) -> {
                    callback.call(sum(points, PushStatistics::ackedMsgs), vpn, "acknowledged");
                    callback.call(sum(points, PushStatistics::failedMsgs), vpn, "failed");
                    callback.call(sum(points, PushStatistics::unreachedMsgs), vpn, "unreached");
                }))
                .register(registry);
        series(source)
                .gauge(
                        "reprise_pushing_messages",
                        "Messages being posted by REST delivery points now.",
                        points -> sum(points, PushStatistics::inFlightMsgs));
    }

    private static long sum(List<PushStatistics> points, ToLongFunction<PushStatistics> metric) {
        return points.stream().mapToLong(metric).sum();
    }

    /** Registers the gauge that shows whether the broker is ignoring a jump of the system clock [LOG.md L20]. */
    public void registerClockRefused(Source<Boolean> refused) {
        series(refused)
                .gauge(
                        "reprise_clock_refused",
                        "1 while the broker ignores a clock jump that the database does not confirm.",
                        ignored -> ignored ? 1 : 0);
    }

    public void registerWaitingOperations(Source<Integer> operations) {
        series(operations)
                .gauge(
                        "reprise_waiting_operations",
                        "Publishes, settlements and changes that wait for the committer.",
                        count -> count);
    }

    /** Returns a listener that records one VPN's histograms. */
    public CommitListener commitListener(String vpn) {
        return histograms.listener(vpn);
    }

    public void removeVpn(String vpn) {
        histograms.removeVpn(vpn);
    }

    public void write(OutputStream out) throws IOException {
        MetricSnapshots snapshots;
        synchronized (scrapeLock) {
            caches.forEach(ScrapeCache::clear);
            snapshots = registry.scrape();
            caches.forEach(ScrapeCache::clear);
        }
        new PrometheusTextFormatWriter(true).write(out, snapshots);
    }
}
