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

/** The histogram of the time that this server's beans take. */
record BeanMetrics(Supplier<List<TimedActivation>> activations) implements Collector {

    private static final double MILLIS_PER_SECOND = 1e3;

    /** Activations of one class on one endpoint share their series. */
    private record Times(TimedActivation.Bean bean, ClassicHistogramBuckets buckets, long totalMillis) {}

    private List<Times> beans() {
        Map<TimedActivation.Bean, List<MessageTimes>> beans = new LinkedHashMap<>();
        for (TimedActivation activation : activations.get()) {
            beans.computeIfAbsent(activation.bean(), first -> new ArrayList<>()).add(activation.messageTimes());
        }
        return beans.entrySet().stream()
                .map(bean -> sum(bean.getKey(), bean.getValue()))
                .toList();
    }

    private static Times sum(TimedActivation.Bean bean, List<MessageTimes> times) {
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
        return new Times(
                bean,
                ClassicHistogramBuckets.of(upperBounds, counts),
                times.stream().mapToLong(MessageTimes::totalMillis).sum());
    }

    @Override
    public MetricSnapshot collect() {
        HistogramSnapshot.Builder histogram = HistogramSnapshot.builder()
                .name("reprise_bean_duration_seconds")
                .help(
                        "Time that a bean takes for a message, including the end of its transaction. Has the label bean.");
        beans().forEach(times -> histogram.dataPoint(dataPoint(times)));
        return histogram.build();
    }

    private static HistogramDataPointSnapshot dataPoint(Times times) {
        TimedActivation.Bean bean = times.bean();
        return HistogramDataPointSnapshot.builder()
                .labels(Labels.of("vpn", bean.vpnName(), "bean", bean.className())
                        .add("kind", bean.kind().name().toLowerCase(Locale.ROOT))
                        .add("endpoint", bean.endpointName()))
                .classicHistogramBuckets(times.buckets())
                .sum(times.totalMillis() / MILLIS_PER_SECOND)
                .build();
    }
}
