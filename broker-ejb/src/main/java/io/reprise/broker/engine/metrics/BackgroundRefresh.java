package io.reprise.broker.engine.metrics;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs a scrape's database work in the background, one task at a time. The scrape waits only briefly. Guarded by the scrape lock. */
final class BackgroundRefresh {
    private static final long WAIT_MILLIS = 250;

    private CompletableFuture<?> running = CompletableFuture.completedFuture(true);

    /** Does nothing while the previous task runs. */
    void run(Runnable task, Executor background) {
        if (!running.isDone()) {
            return;
        }
        try {
            running = CompletableFuture.runAsync(task, background);
            running.get(WAIT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException | RejectedExecutionException unfinished) {
            // The previous results stay.
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
