package io.reprise.broker.it.bench;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.LongAdder;

/**
 * Runs threads that repeat a step without pauses until the end of a window. Only steps that lie entirely inside the
 * window count. Each thread has its own step, with its own connection or session.
 *
 * @param threads the number of threads
 * @param window the measured period; the time before it is the warm-up
 */
record Load(int threads, Window window) {
    private static final int INITIAL_CAPACITY = 1024;

    /** The work that one thread repeats. */
    interface Step extends AutoCloseable {
        /** Runs the step once, and returns the number of messages that it handled. */
        int run() throws Exception;

        @Override
        default void close() throws Exception {}
    }

    /** Creates a thread's step. Called on that thread. */
    interface StepFactory {
        Step create() throws Exception;
    }

    /** Runs the load. If a step throws, the measurement fails with that exception. */
    LoadResult run(ThreadFactory threadFactory, StepFactory factory) throws Exception {
        LongAdder messages = new LongAdder();
        List<Callable<long[]>> tasks = new ArrayList<>(threads);
        for (int i = 0; i < threads; i++) {
            tasks.add(() -> repeat(factory, messages));
        }
        long[][] nanos = new long[threads][];
        ExecutorService pool = Executors.newFixedThreadPool(threads, threadFactory);
        try {
            int index = 0;
            for (Future<long[]> result : pool.invokeAll(tasks)) {
                nanos[index++] = result.get();
            }
        } catch (ExecutionException failure) {
            throw failure.getCause() instanceof Exception cause ? cause : failure;
        } finally {
            pool.shutdownNow();
        }
        return LoadResult.of(window.perSecond(messages.sum()), nanos);
    }

    private long[] repeat(StepFactory factory, LongAdder messageCount) throws Exception {
        long[] nanos = new long[INITIAL_CAPACITY];
        int steps = 0;
        try (Step step = factory.create()) {
            long startNanos = System.nanoTime();
            while (startNanos - window.toNanos() < 0) {
                int messages = step.run();
                long endNanos = System.nanoTime();
                if (window.contains(startNanos) && window.contains(endNanos)) {
                    messageCount.add(messages);
                    if (steps == nanos.length) {
                        nanos = Arrays.copyOf(nanos, steps * 2);
                    }
                    nanos[steps++] = endNanos - startNanos;
                }
                startNanos = endNanos;
            }
        }
        return Arrays.copyOf(nanos, steps);
    }
}
