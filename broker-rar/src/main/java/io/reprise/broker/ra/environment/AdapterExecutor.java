package io.reprise.broker.ra.environment;

import java.time.Duration;

/** Runs the adapter's tasks on the application server's threads. Thread-safe; no method blocks its caller. */
public interface AdapterExecutor {
    /**
     * Runs a task on a server thread. If no thread is available, the submission is retried, so the task is never lost.
     */
    void execute(Runnable task);

    /** Runs a task once on a server thread, no earlier than the given delay. */
    ScheduledTask schedule(Duration delay, Runnable task);

    /**
     * Returns the number of tasks that wait for a thread. A long-running task should yield its thread if there are any.
     */
    int waitingTasks();

    /** A task that has been scheduled. */
    interface ScheduledTask {
        /** Cancels the task unless it has started. */
        void cancel();
    }
}
