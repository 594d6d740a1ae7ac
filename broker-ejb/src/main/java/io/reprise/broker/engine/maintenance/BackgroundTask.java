package io.reprise.broker.engine.maintenance;

/** A task that runs periodically in the background. */
@FunctionalInterface
public interface BackgroundTask {
    /** Runs the task once. Runs never overlap, and an exception ends only the current run. */
    void runOnce();
}
