package io.reprise.broker.engine.replay;

import io.reprise.broker.model.testing.Seeds;
import org.junit.jupiter.api.Test;

/**
 * The replay log beside a naive list of what it should hold, through publishes, branches, acknowledgements, trims, other quotas, filters,
 * compaction, restarts and rebuilds. A failure names its seed; {@code -Dreprise.seed=<seed>} runs that one first.
 * {@code -Dlog.runs=<n>} sets the number of seeds.
 */
class ReplayLogModelTest {
    private static final int STEPS = 120;

    @Test
    void replayLogMatchesTheModelAfterEveryRandomStep() {
        long runs = Long.getLong("log.runs", 25);
        long first = Seeds.seed();
        for (long seed = first; seed < first + runs; seed++) {
            ReplayLogRun.run(seed, STEPS);
        }
    }
}
