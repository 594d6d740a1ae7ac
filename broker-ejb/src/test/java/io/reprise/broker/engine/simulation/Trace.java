package io.reprise.broker.engine.simulation;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The steps of one run: those of a seed, or the part of them that the shrinker kept.
 *
 * @param kept indexes into {@code all}
 */
record Trace(long seed, boolean clustered, List<Step> all, List<Integer> kept) {
    static final String PROPERTY = "simulation.trace";

    static Trace of(long seed, boolean clustered) {
        return of(seed, clustered, StepCatalog.draw(seed, clustered));
    }

    static Trace of(long seed, boolean clustered, List<Step> steps) {
        return new Trace(
                seed, clustered, steps, IntStream.range(0, steps.size()).boxed().toList());
    }

    /** Parses {@code single:7} or {@code cluster:7}, optionally followed by the kept steps, as in {@code single:7:0,3,4}. */
    static Trace parse(String id) {
        if (!id.matches("(single|cluster):-?\\d+(:\\d+(,\\d+)*)?")) {
            throw new IllegalArgumentException(
                    PROPERTY + " must look like single:7 or cluster:7:0,3,4, but is '" + id + "'");
        }
        String[] parts = id.split(":");
        Trace whole = of(Long.parseLong(parts[1]), parts[0].equals("cluster"));
        return parts.length == 2
                ? whole
                : whole.keeping(
                        Stream.of(parts[2].split(",")).map(Integer::valueOf).toList());
    }

    Trace keeping(List<Integer> indexes) {
        return new Trace(seed, clustered, all, List.copyOf(indexes));
    }

    List<Step> steps() {
        return kept.stream().map(all::get).toList();
    }

    String id() {
        return (clustered ? "cluster:" : "single:") + seed + ":"
                + kept.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    @Override
    public String toString() {
        return kept.stream()
                .map(index -> String.format("%5d %s%n", index, all.get(index)))
                .collect(Collectors.joining("", "Repeat with -D" + PROPERTY + "=" + id() + "\n", ""));
    }
}
