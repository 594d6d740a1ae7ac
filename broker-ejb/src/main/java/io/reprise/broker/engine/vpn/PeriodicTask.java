package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.maintenance.BackgroundTask;
import io.reprise.broker.engine.maintenance.FaultTolerantTask;
import io.reprise.broker.model.work.SerialWork;
import java.util.concurrent.Executor;

/** A background task of a VPN, as its schedule runs it. A task with more work queues again behind the other tasks. Thread-safe. */
final class PeriodicTask implements Runnable {
    private final String name;
    private final BackgroundTask task;
    private final FaultTolerantTask guarded;
    private final SerialWork continuation;
    private volatile boolean continuing;
    private volatile boolean cancelled;

    /** @param guarded runs {@code task} */
    PeriodicTask(String name, BackgroundTask task, FaultTolerantTask guarded, Executor executor) {
        this.name = name;
        this.task = task;
        this.guarded = guarded;
        this.continuation = new SerialWork(executor, this::runAndContinue);
    }

    String name() {
        return name;
    }

    /** Returns why the task is failing, or an empty string. Never blocks. */
    String failure() {
        String thrown = guarded.lastFailure();
        return thrown.isEmpty() ? task.failure() : thrown;
    }

    @Override
    public void run() {
        if (!continuing) {
            runAndContinue();
        }
    }

    private synchronized void runAndContinue() {
        guarded.run();
        continuing = hasMore();
        if (continuing) {
            continuation.signal();
        }
    }

    /** Does all the work that is due now, on the calling thread. */
    synchronized void runToEnd() {
        finish();
        guarded.run();
        finish();
    }

    private void finish() {
        while (hasMore()) {
            guarded.run();
        }
    }

    /** After a failure, the rest waits for the schedule. */
    private boolean hasMore() {
        return !cancelled && task.hasMore() && guarded.lastFailure().isEmpty();
    }

    void cancel() {
        cancelled = true;
    }
}
