package io.reprise.broker.engine.metrics;

import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.Unit;
import io.reprise.broker.engine.commit.CommitListener;

/**
 * The histograms of each VPN's commits, publishes and deliveries. The commit thread and the sessions record values, at
 * about 50 ns each. The scraping thread reads them.
 */
final class VpnHistograms {
    private static final double NANOS_PER_SECOND = 1e9;
    private static final double MILLIS_PER_SECOND = 1e3;

    private final Histogram commitSeconds;
    private final Histogram commitOperations;
    private final Histogram commitMessages;
    private final Histogram commitBytes;
    private final Histogram publishSeconds;
    private final Histogram deliverySeconds;

    VpnHistograms(PrometheusRegistry registry) {
        commitSeconds = seconds("reprise_commit_duration_seconds", "Time to write one log entry to the database.")
                .classicUpperBounds(.0002, .0005, .001, .002, .005, .01, .02, .05, .1, .2, .5, 1, 5)
                .register(registry);
        commitOperations = histogram("reprise_commit_operations", "Operations per log entry.")
                .classicUpperBounds(1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 10000)
                .register(registry);
        commitMessages = histogram("reprise_commit_messages", "Messages per log entry.")
                .classicUpperBounds(0, 1, 2, 5, 10, 20, 50, 100, 200, 500, 1000)
                .register(registry);
        commitBytes = histogram("reprise_commit_size_bytes", "Size of a log entry.")
                .unit(Unit.BYTES)
                .classicUpperBounds(256, 1024, 4096, 16384, 65536, 262144, 1048576)
                .register(registry);
        publishSeconds = seconds(
                        "reprise_publish_duration_seconds",
                        "Time that a guaranteed send or transaction waited for confirmation.")
                .classicUpperBounds(.0005, .001, .002, .005, .01, .02, .05, .1, .2, .5, 1, 2, 5, 10, 30)
                .register(registry);
        deliverySeconds = seconds(
                        "reprise_delivery_latency_seconds",
                        "Time from arrival to first delivery, including any delay. Excludes replayed messages.")
                .classicUpperBounds(.001, .002, .005, .01, .02, .05, .1, .2, .5, 1, 5, 10, 60, 600, 3600)
                .register(registry);
    }

    private static Histogram.Builder seconds(String name, String help) {
        return histogram(name, help).unit(Unit.SECONDS);
    }

    /** Exemplars would start a thread that never ends and keeps the class loader alive after an undeployment. */
    private static Histogram.Builder histogram(String name, String help) {
        return Histogram.builder()
                .name(name)
                .help(help)
                .labelNames("vpn")
                .classicOnly()
                .withoutExemplars();
    }

    /** Returns a listener that records one VPN's values. */
    CommitListener listener(String vpn) {
        return new Observations(
                commitSeconds.labelValues(vpn),
                commitOperations.labelValues(vpn),
                commitMessages.labelValues(vpn),
                commitBytes.labelValues(vpn),
                publishSeconds.labelValues(vpn),
                deliverySeconds.labelValues(vpn));
    }

    void removeVpn(String vpn) {
        commitSeconds.remove(vpn);
        commitOperations.remove(vpn);
        commitMessages.remove(vpn);
        commitBytes.remove(vpn);
        publishSeconds.remove(vpn);
        deliverySeconds.remove(vpn);
    }

    private record Observations(
            DistributionDataPoint seconds,
            DistributionDataPoint operationCount,
            DistributionDataPoint messageCount,
            DistributionDataPoint sizeBytes,
            DistributionDataPoint publish,
            DistributionDataPoint delivery)
            implements CommitListener {
        @Override
        public void committed(long nanos, int operations, int messages, int bytes) {
            seconds.observe(nanos / NANOS_PER_SECOND);
            operationCount.observe(operations);
            messageCount.observe(messages);
            sizeBytes.observe(bytes);
        }

        @Override
        public void publishConfirmed(long nanos) {
            publish.observe(nanos / NANOS_PER_SECOND);
        }

        @Override
        public void delivered(long millis) {
            delivery.observe(Math.max(0, millis) / MILLIS_PER_SECOND);
        }
    }
}
