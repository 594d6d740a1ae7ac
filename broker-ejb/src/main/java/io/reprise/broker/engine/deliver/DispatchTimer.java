package io.reprise.broker.engine.deliver;

/** Runs delayed tasks on a broker thread, for example to offer delayed messages. Thread-safe, and never blocks. */
@FunctionalInterface
public interface DispatchTimer {
    /**
     * Runs a task once, after at least {@code delayMillis}. The task does not run if the broker stops first.
     *
     * @param delayMillis must not be negative
     */
    void schedule(long delayMillis, Runnable task);
}
