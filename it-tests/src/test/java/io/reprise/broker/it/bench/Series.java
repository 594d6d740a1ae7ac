package io.reprise.broker.it.bench;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The values of one metric across the rounds. Not thread-safe. */
final class Series {
    private final List<Double> values = new ArrayList<>();

    private final List<Sample> samples = new ArrayList<>();

    void add(double value, Sample sample) {
        add(value);
        samples.add(sample);
    }

    /** The sample with the median rate. */
    Optional<Sample> medianSample() {
        return samples.stream()
                .sorted(Comparator.comparingDouble(Sample::perSecond))
                .skip(samples.size() / 2)
                .findFirst();
    }

    void add(double value) {
        values.add(value);
    }

    boolean isEmpty() {
        return values.isEmpty();
    }

    double median() {
        List<Double> sorted = values.stream().sorted().toList();
        int middle = sorted.size() / 2;
        return sorted.size() % 2 == 1 ? sorted.get(middle) : (sorted.get(middle - 1) + sorted.get(middle)) / 2;
    }

    double min() {
        return values.stream().mapToDouble(Double::doubleValue).min().orElse(0);
    }

    double max() {
        return values.stream().mapToDouble(Double::doubleValue).max().orElse(0);
    }
}
