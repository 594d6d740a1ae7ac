package io.reprise.broker.engine.metrics;

import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.reprise.broker.model.spi.management.MessageTimes;
import io.reprise.broker.model.spi.management.TimedActivation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.DoubleStream;

/** The histogram of the time that this server's beans take. Activations of one class on one endpoint share their series. */
record BeanMetrics(Supplier<List<TimedActivation>> activations) implements Collector {
    static final int MAX_BEANS = 200;

    private static final double MILLIS_PER_SECOND = 1e3;

    @Override
    public MetricSnapshot collect() {
        Map<TimedActivation.Bean, List<MessageTimes>> beans = new LinkedHashMap<>();
        for (TimedActivation activation : activations.get()) {
            beans.computeIfAbsent(activation.bean(), first -> new ArrayList<>()).add(activation.messageTimes());
        }
        HistogramSnapshot.Builder histogram = HistogramSnapshot.builder()
                .name("reprise_bean_duration_seconds")
                .help(
                        "Time that a bean takes for a message, including the end of its transaction. Has the label bean, and"
                                + " covers a server's first " + MAX_BEANS + " beans by name.");
        beans.entrySet().stream()
                .limit(MAX_BEANS)
                .forEach(bean -> histogram.dataPoint(dataPoint(bean.getKey(), bean.getValue())));
        return histogram.build();
    }

    private static HistogramDataPointSnapshot dataPoint(TimedActivation.Bean bean, List<MessageTimes> times) {
        double[] upperBounds = DoubleStream.concat(
                        Arrays.stream(MessageTimes.upperBoundsMillis())
                                .mapToDouble(millis -> millis / MILLIS_PER_SECOND),
                        DoubleStream.of(Double.POSITIVE_INFINITY))
                .toArray();
        long[] counts = new long[upperBounds.length];
        for (MessageTimes each : times) {
            long[] own = each.counts();
            Arrays.setAll(counts, bucket -> counts[bucket] + own[bucket]);
        }
        return HistogramDataPointSnapshot.builder()
                .labels(Labels.of("vpn", bean.vpnName(), "bean", bean.className())
                        .add("kind", bean.kind().name().toLowerCase(Locale.ROOT))
                        .add("endpoint", bean.endpointName()))
                .classicHistogramBuckets(ClassicHistogramBuckets.of(upperBounds, counts))
                .sum(times.stream().mapToLong(MessageTimes::totalMillis).sum() / MILLIS_PER_SECOND)
                .build();
    }
}
