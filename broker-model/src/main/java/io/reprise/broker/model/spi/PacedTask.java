package io.reprise.broker.model.spi;

import java.util.function.LongSupplier;

/**
 * A task with a fixed rate that rests for at least half its period between runs. Without this, an executor would make up for missed
 * runs all at once, and a slow task would never release its thread. Runs must not overlap.
 */
final class PacedTask implements Runnable {

    private final Runnable task;
    private final long restNanos;
    private final LongSupplier nanoTime;
    private long earliestStart;

    PacedTask(Runnable task, long periodNanos, LongSupplier nanoTime) {
        this.task = task;
        this.restNanos = periodNanos / 2;
        this.nanoTime = nanoTime;
        this.earliestStart = nanoTime.getAsLong();
    }

    @Override
    public void run() {
        if (nanoTime.getAsLong() - earliestStart >= 0) {
            try {
                task.run();
            } finally {
                earliestStart = nanoTime.getAsLong() + restNanos;
            }
        }
    }
}
