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
    private static final int FIRST_ROOM = 1024;

    /** The work that one thread repeats. */
    interface Step extends AutoCloseable {
        /** Runs the step once, and returns the number of messages that it handled. */
        int run() throws Exception;

        @Override
        default void close() throws Exception {}
    }

    /** Creates a thread's step. Called on that thread. */
    interface StepFactory {
        Step make() throws Exception;
    }

    /** Runs the load. If a step throws, the measurement fails with that exception. */
    Measured run(ThreadFactory makesThreads, StepFactory factory) throws Exception {
        LongAdder messages = new LongAdder();
        List<Callable<long[]>> lines = new ArrayList<>(threads);
        for (int i = 0; i < threads; i++) {
            lines.add(() -> repeat(factory, messages));
        }
        long[][] nanos = new long[threads][];
        ExecutorService pool = Executors.newFixedThreadPool(threads, makesThreads);
        try {
            int line = 0;
            for (Future<long[]> done : pool.invokeAll(lines)) {
                nanos[line++] = done.get();
            }
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof Exception cause ? cause : failed;
        } finally {
            pool.shutdownNow();
        }
        return Measured.of(window.perSecond(messages.sum()), nanos);
    }

    private long[] repeat(StepFactory factory, LongAdder counted) throws Exception {
        long[] nanos = new long[FIRST_ROOM];
        int steps = 0;
        try (Step step = factory.make()) {
            long began = System.nanoTime();
            while (began - window.toNanos() < 0) {
                int messages = step.run();
                long ended = System.nanoTime();
                if (window.contains(began) && window.contains(ended)) {
                    counted.add(messages);
                    if (steps == nanos.length) {
                        nanos = Arrays.copyOf(nanos, steps * 2);
                    }
                    nanos[steps++] = ended - began;
                }
                began = ended;
            }
        }
        return Arrays.copyOf(nanos, steps);
    }
}
