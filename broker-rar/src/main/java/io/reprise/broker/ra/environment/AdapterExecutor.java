package io.reprise.broker.ra.environment;

import java.time.Duration;

/** Runs the adapter's tasks. Thread-safe; no method blocks its caller. */
public interface AdapterExecutor {
    /** Runs a task as soon as a thread is available; no task is lost. */
    void execute(Runnable task);

    /** Runs a task once, no earlier than the given delay. */
    ScheduledTask schedule(Duration delay, Runnable task);

    /** Returns how many tasks wait for a thread. A long-running task should yield if there are any. */
    int waitingTasks();

    /** Whether so many threads are unused that a task may keep its thread while another does its work. */
    default boolean hasSpareThreads() {
        return false;
    }

    /** Declares that the calling task may from now on block for as long as an application likes. */
    default void beforeApplicationCode() {}

    interface ScheduledTask {
        /** Cancels the task unless it has started. */
        void cancel();
    }
}
