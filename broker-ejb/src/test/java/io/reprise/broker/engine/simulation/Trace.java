package io.reprise.broker.engine.simulation;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The steps of one run: those of a seed, or the part of them that the shrinker kept.
 *
 * @param kept indexes into {@code all}
 */
record Trace(long seed, Mode mode, List<Step> all, List<Integer> kept) {
    static final String PROPERTY = "simulation.trace";

    /** Where a trace runs, and whether the {@link Ledger}, the {@link Audit}, the {@link OutageLedger} or {@link NeighbourProgress} checks it. */
    enum Mode {
        SINGLE,
        CLUSTER,
        AUDITED_SINGLE,
        AUDITED_CLUSTER,
        OUTAGE_SINGLE,
        OUTAGE_CLUSTER,
        NEIGHBOUR_SINGLE,
        NEIGHBOUR_CLUSTER;

        boolean hasNeighbours() {
            return this == NEIGHBOUR_SINGLE || this == NEIGHBOUR_CLUSTER;
        }

        boolean clustered() {
            return this == NEIGHBOUR_CLUSTER || this == CLUSTER || this == OUTAGE_CLUSTER || this == AUDITED_CLUSTER;
        }

        boolean hasOutages() {
            return this == OUTAGE_SINGLE || this == OUTAGE_CLUSTER;
        }

        boolean audited() {
            return this == AUDITED_SINGLE || this == AUDITED_CLUSTER;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    static Trace of(long seed, Mode mode) {
        if (mode.hasNeighbours()) {
            return of(seed, mode, NeighbourSteps.draw(seed));
        }
        if (mode.hasOutages()) {
            return of(seed, mode, OutageSteps.draw(seed));
        }
        return of(
                seed,
                mode,
                mode.audited()
                        ? AuditedCatalog.draw(seed, mode.clustered())
                        : StepCatalog.draw(seed, mode.clustered()));
    }

    static Trace of(long seed, Mode mode, List<Step> steps) {
        return new Trace(
                seed, mode, steps, IntStream.range(0, steps.size()).boxed().toList());
    }

    /** Parses {@code single:7} or {@code audited-cluster:7}, optionally followed by the kept steps, as in {@code single:7:0,3,4}. */
    static Trace parse(String id) {
        if (!id.matches("(audited-|outage-|neighbour-)?(single|cluster):-?\\d+(:\\d+(,\\d+)*)?")) {
            throw new IllegalArgumentException(
                    PROPERTY + " must look like single:7 or cluster:7:0,3,4, but is '" + id + "'");
        }
        String[] parts = id.split(":");
        Trace whole = of(
                Long.parseLong(parts[1]),
                Mode.valueOf(parts[0].toUpperCase(Locale.ROOT).replace('-', '_')));
        return parts.length == 2
                ? whole
                : whole.keeping(
                        Stream.of(parts[2].split(",")).map(Integer::valueOf).toList());
    }

    Trace keeping(List<Integer> indexes) {
        return new Trace(seed, mode, all, List.copyOf(indexes));
    }

    List<Step> steps() {
        return kept.stream().map(all::get).toList();
    }

    String id() {
        return mode + ":" + seed + ":" + kept.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    @Override
    public String toString() {
        return kept.stream()
                .map(index -> String.format("%5d %s%n", index, all.get(index)))
                .collect(Collectors.joining("", "Repeat with -D" + PROPERTY + "=" + id() + "\n", ""));
    }
}
