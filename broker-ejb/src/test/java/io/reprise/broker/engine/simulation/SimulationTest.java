package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.testing.Seeds;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** See docs/campaigns.md. */
class SimulationTest {
    private static final int SINGLE_RUNS = 100;
    private static final int CLUSTER_RUNS = 5;

    /** A run in a cluster takes far longer, because failover is timed by the real clock. */
    private static final int CLUSTER_EVERY = 12;

    private final Search search = new Search();

    @Test
    void singleServerKeepsItsGuarantees() {
        run(SINGLE_RUNS, false);
    }

    @Test
    void clusterKeepsItsGuarantees() {
        run(CLUSTER_RUNS, true);
    }

    private void run(int runs, boolean clustered) {
        long first = Seeds.seed();
        for (long seed = first; seed < first + runs; seed++) {
            search.run(Trace.of(seed, clustered));
        }
        search.assertClean();
    }

    @Test
    @Tag("campaign")
    void guaranteesHoldForTheWholeCampaign() {
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(Long.getLong("campaign.simulation", 600));
        for (long seed = Seeds.seed(); System.nanoTime() - endNanos < 0; seed++) {
            search.run(Trace.of(seed, seed % CLUSTER_EVERY == 0));
        }
        search.assertClean();
    }

    /** Runs the traces that a failure printed, or else a sample. */
    @Test
    void repeatsTrace() {
        Stream.of(System.getProperty(Trace.PROPERTY, "single:4:0,15,40").split(" "))
                .map(Trace::parse)
                .forEach(search::run);
        search.assertClean();
    }
}
