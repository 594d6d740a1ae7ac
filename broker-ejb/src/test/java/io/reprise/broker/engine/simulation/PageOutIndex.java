package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.log.CommitBlock;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.maintenance.IndexPager;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;

/** Pages out the index of what has been logged so far, as if the log were large. No client may notice [LOG.md L54]. */
record PageOutIndex() implements Step {
    /** Adds a few among the last steps of half of the traces, some with damage. */
    static void insert(List<Step> steps, int amongLast, RandomChoices choices) {
        for (int left = choices.pick(0, 0, 1, 3); left > 0; left--) {
            steps.addAll(
                    steps.size() - 1 - choices.below(amongLast),
                    left > 1 ? List.of(new PageOutIndex(), new DamageIndex()) : List.of(new PageOutIndex()));
        }
    }

    @Override
    public void apply(World world) {
        VpnCore core = world.deployment.core();
        for (long end = CommitBlock.blockEnd(core.summary().lastCommitNo());
                core.summary().lastCommitNo() <= end; ) {
            core.write(draft -> draft.addEffect(new Effect.PublisherForgotten("unknown")))
                    .await()
                    .orThrow();
        }
        for (int round = 0; round < Simulation.MAINTENANCE_ROUNDS; round++) {
            new TimeSteps.Advance(0, true).apply(world);
        }
        long tailFrom =
                Objects.requireNonNull(world.deployment.store().checkpoint()).tailFrom();
        new IndexPager(core, new AtomicLong(tailFrom), 1).runOnce();
    }
}
