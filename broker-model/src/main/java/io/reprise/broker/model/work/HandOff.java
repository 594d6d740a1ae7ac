package io.reprise.broker.model.work;

/**
 * Marks an {@link java.util.concurrent.Executor} or a {@link Runnable} that only passes work to another thread. It neither
 * blocks nor runs that work itself, so even the commit thread may call it.
 */
public interface HandOff {}
