package io.reprise.broker.engine.metrics;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.reprise.broker.engine.metrics.EngineMetrics.Source;
import io.reprise.broker.model.spi.management.TimedActivation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** The last part of a scrape: the series that the {@link DetailBudget} chooses, and the counts of those it leaves out. Used under the scrape lock. */
record DetailMetrics(Source<EndpointSeries> endpoints, Supplier<List<TimedActivation>> activations) {
    private static final int COUNTS_PER_VPN = 2;

    MetricSnapshots scrape(boolean wantsAll, int earlierSamples) {
        List<EndpointSeries> vpns = new ArrayList<>();
        endpoints.forEach((vpn, series) -> vpns.add(series));
        DetailBudget budget = new DetailBudget(
                vpns.stream().flatMap(series -> series.endpoints().stream()).toList(),
                BeanMetrics.busiestFirst(activations.get()));
        budget.distribute(wantsAll, earlierSamples + COUNTS_PER_VPN * vpns.size());

        PrometheusRegistry registry = new PrometheusRegistry();
        EndpointSeries.registerDetails(registry, endpoints, budget);
        registry.register(new BeanMetrics(budget.beans()));
        registerCounts(registry, budget);
        return registry.scrape();
    }

    private void registerCounts(PrometheusRegistry registry, DetailBudget budget) {
        new VpnSeries<>(registry, endpoints)
                .gauge(
                        "reprise_endpoints_omitted_in_trouble",
                        "Endpoints in trouble that lack the series from which the alert rules could name them.",
                        budget::countOmittedInTrouble);
        Source<Long> omitted =
                sink -> endpoints.forEach((vpn, series) -> sink.accept(vpn, budget.countOmitted(vpn, series)));
        new VpnSeries<>(registry, omitted)
                .gauge(
                        "reprise_details_omitted",
                        "Endpoints and beans with details that are not 0, but had no room in this scrape; see docs/monitoring.md.",
                        count -> count);
    }
}
