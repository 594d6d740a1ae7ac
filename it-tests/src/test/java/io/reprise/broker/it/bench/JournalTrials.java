package io.reprise.broker.it.bench;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the journal buffer timeout that suits Artemis best in one row. The last two passes decide. They run in opposite
 * orders, so that a server that is still getting faster favours no candidate. Not thread-safe.
 */
final class JournalTrials {
    static final int DECIDING_PASSES = 2;

    private final List<Duration> candidates;
    private final Map<Duration, Double> lastScores = new HashMap<>();
    private final Map<Duration, Double> totals = new HashMap<>();

    interface Trial {
        /** Higher is better. */
        double score(Duration timeout) throws Exception;
    }

    JournalTrials(List<Duration> candidates) {
        this.candidates = new ArrayList<>(candidates);
    }

    void runPass(Trial trial) throws Exception {
        for (Duration timeout : candidates) {
            double score = trial.score(timeout);
            totals.put(timeout, score + lastScores.getOrDefault(timeout, 0.0));
            lastScores.put(timeout, score);
        }
        Collections.reverse(candidates);
    }

    /** Before any pass, this is the first candidate. */
    Duration best() {
        return Collections.max(candidates, Comparator.comparingDouble(timeout -> totals.getOrDefault(timeout, 0.0)));
    }

    static String text(Duration timeout) {
        return BigDecimal.valueOf(timeout.toNanos(), 3).stripTrailingZeros().toPlainString() + " µs";
    }
}
