package io.reprise.broker.engine.replay;

import io.reprise.broker.model.testing.Samples;
import io.reprise.broker.model.testing.Seeds;
import org.junit.jupiter.api.Test;

/**
 * Compares the replay log with a list of its expected contents, over random steps: publishes, XA branches,
 * acknowledgements, trims, quota and filter changes, compaction, restarts and recoveries. A failure reports its seed,
 * and {@code -Dreprise.seed=<seed>} runs that seed first. {@code -Dlog.runs=<n>} sets the number of seeds.
 */
class ReplayLogModelTest {
    private static final int STEPS = 120;

    @Test
    void replayLogMatchesTheModelAfterEveryRandomStep() {
        long runs = Long.getLong("log.runs", Samples.of(25));
        long first = Seeds.seed();
        for (long seed = first; seed < first + runs; seed++) {
            ReplayLogRun.run(seed, STEPS);
        }
    }
}
