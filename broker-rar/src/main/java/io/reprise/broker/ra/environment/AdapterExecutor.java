package io.reprise.broker.ra.environment;

import java.time.Duration;

/** Runs the adapter's tasks on the application server's threads. Thread-safe; no method blocks its caller. */
public interface AdapterExecutor {
    /** Runs a task on a server thread. If none is available, submission is retried; no task is lost. */
    void execute(Runnable task);

    /** Runs a task once on a server thread, no earlier than the given delay. */
    ScheduledTask schedule(Duration delay, Runnable task);

    /** Returns how many tasks wait for a thread. A long-running task should yield if there are any. */
    int waitingTasks();

    interface ScheduledTask {
        /** Cancels the task unless it has started. */
        void cancel();
    }
}
