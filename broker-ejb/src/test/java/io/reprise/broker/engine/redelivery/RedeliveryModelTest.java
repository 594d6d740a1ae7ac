package io.reprise.broker.engine.redelivery;

import io.reprise.broker.model.testing.Seeds;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the count, flags and location of every message with a model, over random steps: failures, limits, delays,
 * dead-lettering, retries, XA branches and crashes. A failure reports its seed. For a longer run, set {@code
 * -Dcampaign.redelivery=100000}.
 */
class RedeliveryModelTest {
    private static final int STEPS = 1_000;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void locationsAndCountsMatchTheModelWithFixedSeeds(long seed) {
        run(seed, STEPS);
    }

    @Test
    void locationsAndCountsMatchTheModelWithARandomSeed() {
        long seed = Long.getLong("campaign.redelivery.seed", new Random(Seeds.seed()).nextLong());
        int steps = Integer.getInteger("campaign.redelivery", STEPS);
        System.getLogger(RedeliveryModelTest.class.getName())
                .log(System.Logger.Level.INFO, "{0} steps, seed {1}", steps, Long.toString(seed));
        run(seed, steps);
    }

    private static void run(long seed, int steps) {
        try (RedeliveryRun run = new RedeliveryRun(seed)) {
            run.steps(steps);
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
        }
    }
}
