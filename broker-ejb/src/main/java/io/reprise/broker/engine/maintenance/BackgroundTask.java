package io.reprise.broker.engine.maintenance;

/** A task that runs periodically in the background. */
@FunctionalInterface
public interface BackgroundTask {
    /** Runs the task once. Runs never overlap, and an exception ends only the current run. */
    void runOnce();

    /** Whether the last run stopped early to give up its thread. The next run then follows without the usual interval. */
    default boolean hasMore() {
        return false;
    }

    /** Returns why a part of the work keeps failing although {@link #runOnce} does not throw, or an empty string. Any thread; never blocks. */
    default String failure() {
        return "";
    }
}
