package io.reprise.broker.it.bench;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The result of a {@link Load}.
 *
 * @param perSecond messages per second
 * @param p50Micros the median duration of a step
 * @param p99Micros the 99th percentile of a step's duration
 */
record LoadResult(double perSecond, double p50Micros, double p99Micros) {
    static final LoadResult EMPTY = new LoadResult(0, 0, 0);

    static LoadResult of(double perSecond, long[][] nanosByThread) {
        long[] nanos =
                Stream.of(nanosByThread).flatMapToLong(Arrays::stream).sorted().toArray();
        return new LoadResult(perSecond, percentileMicros(nanos, 50), percentileMicros(nanos, 99));
    }

    LoadResult withPerSecond(double rate) {
        return new LoadResult(rate, p50Micros, p99Micros);
    }

    /** Formats the result as the line that the server sends to the benchmark. */
    String line() {
        return String.format(Locale.ROOT, "%.1f %.1f %.1f", perSecond, p50Micros, p99Micros);
    }

    static LoadResult parse(String line) {
        String[] numbers = line.strip().split(" ");
        return new LoadResult(
                Double.parseDouble(numbers[0]), Double.parseDouble(numbers[1]), Double.parseDouble(numbers[2]));
    }

    private static double percentileMicros(long[] sortedNanos, int percent) {
        int count = sortedNanos.length;
        return count == 0 ? 0 : sortedNanos[Math.min(count - 1, count * percent / 100)] / 1e3;
    }
}
