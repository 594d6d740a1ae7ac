package io.reprise.broker.engine.replay;

import io.reprise.broker.model.testing.Samples;
import io.reprise.broker.model.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares replays with a model after each random step: starts, cancellations, switches to live delivery, late
 * settlements, XA branches and crashes [LOG.md L21–L23]. A failure reports its seed. For more runs, use {@code
 * -Dcampaign.replay=100000}.
 */
class ReplayModelTest {
    private static final int STEPS = 120;
    private static final int RUNS = Samples.of(150);
    private static final long SEED_OFFSET = 20_000;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void endpointsMatchTheModelInLongRuns(long seed) {
        run(seed, Samples.of(600));
    }

    /**
     * Every build uses the same seeds, so that a failure points to a code change. Long runs with {@code -Pcampaign} use new
     * seeds.
     */
    @Test
    @Tag("slow")
    void endpointsMatchTheModelInManyShortRuns() {
        int runs = Integer.getInteger("campaign.replay", RUNS);
        long first = Long.getLong("campaign.replay.seed", SEED_OFFSET + Seeds.seed());
        System.getLogger(ReplayModelTest.class.getName())
                .log(System.Logger.Level.INFO, "{0} runs, seeds from {1}", runs, Long.toString(first));
        for (long seed = first; seed < first + runs; seed++) {
            run(seed, STEPS);
        }
    }

    private static void run(long seed, int steps) {
        try (ReplayModelRun run = new ReplayModelRun(seed)) {
            run.runSteps(steps);
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
        }
    }
}
