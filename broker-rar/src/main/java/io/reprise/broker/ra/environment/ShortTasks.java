package io.reprise.broker.ra.environment;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.work.SerialWork;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;

/**
 * Runs short tasks that must not run where they arise, in order, one thread of the server for as many as are there: thousands of
 * outcomes a second are not thousands of works. Thread-safe.
 */
public final class ShortTasks implements Executor {
    private static final Logger LOG = SafeLogger.of(ShortTasks.class);

    private final SerialWork work;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

    public ShortTasks(Works works) {
        this.work = new SerialWork(works::execute, this::drain);
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        work.signal();
    }

    private void drain() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            run(task);
        }
    }

    private static void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            LOG.log(Level.ERROR, "a task of the adapter failed", e);
        }
    }
}
