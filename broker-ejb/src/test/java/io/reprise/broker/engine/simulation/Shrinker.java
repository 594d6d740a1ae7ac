package io.reprise.broker.engine.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Removes steps from a failing trace for as long as it breaks the same rule. */
final class Shrinker {
    private final Function<Trace, Optional<Failure>> runner;
    private int runsLeft;

    Shrinker(Function<Trace, Optional<Failure>> runner, int maxRuns) {
        this.runner = runner;
        this.runsLeft = maxRuns;
    }

    Failure shrink(Failure failure) {
        Failure smallest = failure;
        for (int chunk = length(failure) / 2; chunk > 1; chunk /= 2) {
            smallest = removeChunks(smallest, chunk);
        }
        int before;
        do {
            before = length(smallest);
            smallest = removeChunks(smallest, 1);
        } while (length(smallest) < before);
        return smallest;
    }

    private Failure removeChunks(Failure failure, int chunk) {
        Failure smallest = failure;
        for (int end = length(smallest); end > 0 && runsLeft > 0; end = Math.min(end - chunk, length(smallest))) {
            List<Integer> kept = new ArrayList<>(smallest.trace().kept());
            kept.subList(Math.max(0, end - chunk), end).clear();
            runsLeft--;
            smallest = runner.apply(smallest.trace().keeping(kept))
                    .filter(found ->
                            found.violation().rule().equals(failure.violation().rule()))
                    .orElse(smallest);
        }
        return smallest;
    }

    private static int length(Failure failure) {
        return failure.trace().kept().size();
    }
}
