package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.testing.Seeds;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the engine with a model over random steps: publishes, transactions, failures, XA branches, expiry, purges,
 * restarts, and crashes before or after any append [LOG.md L3].
 */
class EngineModelTest {
    private static final int STEPS = 1_500;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void engineMatchesTheModelWithFixedSeeds(long seed) {
        run(seed, STEPS);
    }

    /** A failure reports its seed. For a longer run, set {@code -Dreprise.model.steps=100000}. */
    @Test
    void engineMatchesTheModelWithARandomSeed() {
        run(new Random(Seeds.seed()).nextLong(), Integer.getInteger("reprise.model.steps", STEPS));
    }

    private static void run(long seed, int steps) {
        try (EngineModelRun run = new EngineModelRun(seed)) {
            run.steps(steps);
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
        }
    }
}
