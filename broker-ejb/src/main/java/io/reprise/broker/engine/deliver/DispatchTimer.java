package io.reprise.broker.engine.deliver;

/** Runs delayed tasks on a broker thread, for example to offer delayed messages. Thread-safe, and never blocks. */
@FunctionalInterface
public interface DispatchTimer {
    /** Runs a task once, after at least the non-negative delay, unless the broker stops first. */
    void schedule(long delayMillis, Runnable task);

    /** Returns the monotonic clock, by which the engine tells elapsed time from a jump of the wall clock. */
    default long nanoTime() {
        return System.nanoTime();
    }
}
