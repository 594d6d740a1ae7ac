package io.reprise.broker.ra.fake;

import io.reprise.broker.ra.environment.AdapterExecutor;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Runs the adapter's tasks on real threads. */
public record PooledAdapterExecutor(ScheduledExecutorService pool) implements AdapterExecutor {
    @Override
    public void execute(Runnable task) {
        pool.execute(task);
    }

    @Override
    public ScheduledTask schedule(Duration delay, Runnable task) {
        Future<?> due = pool.schedule(task, delay.toMillis(), TimeUnit.MILLISECONDS);
        return () -> due.cancel(false);
    }

    @Override
    public int waitingTasks() {
        return 0;
    }

    @Override
    public boolean hasSpareThreads() {
        return true;
    }
}
