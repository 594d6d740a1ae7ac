package io.reprise.broker.engine.simulation;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Runs traces, and keeps one shrunk failure for each broken rule. */
final class Search {
    private static final int SHRINK_RUNS = 120;
    private static final int CLUSTER_SHRINK_RUNS = 25;

    private final Map<String, Failure> failures = new LinkedHashMap<>();
    private final Map<String, Integer> counts = new TreeMap<>();
    private int runs;

    void run(Trace trace) {
        runs++;
        Simulation.run(trace).ifPresent(failure -> {
            System.err.println("Trace " + trace.mode() + ":" + trace.seed() + " failed after "
                    + failure.trace().kept().size() + " steps: "
                    + failure.violation().getMessage());
            String rule = failure.violation().rule();
            if (counts.merge(rule, 1, Integer::sum) == 1) {
                Failure shrunk = new Shrinker(
                                Simulation::run, trace.mode().clustered() ? CLUSTER_SHRINK_RUNS : SHRINK_RUNS)
                        .shrink(failure);
                failures.put(rule, shrunk);
                System.err.println("Shrunk: " + shrunk);
            }
        });
    }

    int runs() {
        return runs;
    }

    void assertClean() {
        System.err.println("Simulated " + runs + " runs; failures by rule: " + counts);
        if (!failures.isEmpty()) {
            String report = failures.values().stream().map(Failure::toString).collect(Collectors.joining("\n"));
            throw new AssertionError(report, failures.values().iterator().next().violation());
        }
    }
}
