package io.reprise.broker.engine.live;

import io.reprise.broker.model.testing.Samples;
import io.reprise.broker.model.testing.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks live subscribers (topic subscribers without a queue) against a model with random steps. The steps cover every kind of
 * start, recovery, slow subscribers, conflation, expiry, limits, changed settings and restarts. A failure reports its seed. For
 * more runs, use {@code -Dcampaign.live=100000}.
 */
class LiveModelTest {
    private static final int STEPS = 250;
    private static final int RUNS = Samples.of(400);
    private static final long SEED_OFFSET = 30_000;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void everyStreamMatchesTheModelInLongRuns(long seed) {
        run(seed, Samples.of(2_500));
    }

    /**
     * The default seeds are fixed, so that a build fails only because of a code change. A long run with {@code -Pcampaign} uses
     * new seeds each time.
     */
    @Test
    void everyStreamMatchesTheModelAcrossManySeeds() {
        int runs = Integer.getInteger("campaign.live", RUNS);
        long first = Long.getLong("campaign.live.seed", SEED_OFFSET + Seeds.seed());
        System.getLogger(LiveModelTest.class.getName())
                .log(System.Logger.Level.INFO, "{0} runs, seeds from {1}", runs, Long.toString(first));
        for (long seed = first; seed < first + runs; seed++) {
            run(seed, STEPS);
        }
    }

    private static void run(long seed, int steps) {
        try {
            new LiveModelRun(seed).runSteps(steps);
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
        }
    }
}
