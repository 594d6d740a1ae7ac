package io.reprise.broker.engine.deliver.statistics;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** The last minute of an endpoint's backlog, in three samples. Thread-safe. */
public final class BacklogTrend {
    private static final long INTERVAL_MILLIS = 30_000;
    private static final int SAMPLES = 3;
    /** Smaller growth is noise. */
    private static final int MIN_GROWTH = 10;

    private final Deque<Sample> samples = new ArrayDeque<>(SAMPLES);

    private record Sample(long timeMillis, long waiting, long acknowledged) {}

    public synchronized boolean isDue(long nowMillis) {
        return samples.isEmpty() || Math.abs(nowMillis - samples.getLast().timeMillis()) >= INTERVAL_MILLIS;
    }

    public synchronized void add(long nowMillis, long waiting, long acknowledged) {
        if (samples.size() == SAMPLES) {
            samples.removeFirst();
        }
        samples.addLast(new Sample(nowMillis, waiting, acknowledged));
    }

    /** Describes how the consumers are falling behind, given the present values; empty if they are not. */
    public synchronized Optional<String> describeLag(long nowMillis, long waiting, long acknowledged) {
        if (samples.size() < SAMPLES || waiting == 0) {
            return Optional.empty();
        }
        List<Sample> past = List.copyOf(samples);
        Sample first = past.get(0);
        long seconds = (nowMillis - first.timeMillis()) / 1_000;
        if (acknowledged == first.acknowledged() && past.stream().allMatch(sample -> sample.waiting() > 0)) {
            return Optional.of(
                    "No message has been acknowledged for at least " + seconds + " s; " + waiting + " waiting.");
        }
        long middle = past.get(1).waiting();
        boolean grows = first.waiting() < middle
                && middle < Math.min(past.get(2).waiting(), waiting)
                && waiting - first.waiting() >= MIN_GROWTH;
        return grows
                ? Optional.of("The backlog has grown from " + first.waiting() + " to " + waiting + " messages in "
                        + seconds + " s.")
                : Optional.empty();
    }
}
