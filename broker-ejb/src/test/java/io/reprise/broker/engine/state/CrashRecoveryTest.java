package io.reprise.broker.engine.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.testing.Samples;
import io.reprise.broker.model.testing.Seeds;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Recovery after a crash at any moment is exact [LOG.md L15]. A failure names its seed; {@code -Dreprise.seed=<seed>} runs that
 * one first. {@code -Psystem -Dfold.runs=<n>} sets the number of seeds.
 */
class CrashRecoveryTest {
    private static final int STEPS = 150;
    private static final int QUICK_RUNS = 200;

    @Test
    void recoveryMatchesTheModelAfterACrashAtAnyMoment() {
        run(0, Samples.of(QUICK_RUNS));
    }

    @Test
    @Tag("slow")
    void recoveryMatchesTheModelWhileTheIndexIsPagedOutAndIn() {
        long runs = Long.getLong("fold.runs", Samples.of(60));
        long from = Seeds.seed();

        long segments = LongStream.range(from, from + runs)
                .map(seed -> CrashSimulation.runWithPaging(seed, STEPS))
                .sum();

        assertThat(segments).isGreaterThan(runs);
    }

    @Test
    @Tag("system")
    void recoversWithManyMoreSeeds() {
        run(QUICK_RUNS, Long.getLong("fold.runs", 300));
    }

    private static void run(long firstRun, long runs) {
        long from = Seeds.seed();
        for (long seed = from + firstRun; seed < from + runs; seed++) {
            CrashSimulation.run(seed, STEPS);
        }
    }
}
