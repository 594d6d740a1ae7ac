package io.reprise.broker.engine.simulation;

import java.time.Duration;

/** Steps that advance the clock. */
final class TimeSteps {
    private TimeSteps() {}

    /** @param maintain whether the background tasks run afterwards, such as expiry, checkpoints and compaction */
    record Advance(int millis, boolean maintain) implements Step {
        static Advance draw(RandomChoices choices) {
            return new Advance(choices.pick(0, 250, 500, 1_000, 1_000, 2_000, 8_000), choices.percent(60));
        }

        @Override
        public void apply(World world) {
            world.threads.clock().advance(Duration.ofMillis(millis));
            if (maintain) {
                world.threads.runBackgroundTasks();
                world.ledger.flushedDirect = world.ledger.direct.size();
            }
        }
    }

    /** Leaves the broker idle for the time in which it must reclaim space. */
    record Idle() implements Step {
        @Override
        public void apply(World world) {
            new Advance(30_000, true).apply(world);
            world.ledger.lastIdleStep = world.ledger.step();
        }
    }
}
