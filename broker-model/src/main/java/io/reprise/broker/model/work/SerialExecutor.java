package io.reprise.broker.model.work;

import io.reprise.broker.model.logging.SafeLogger;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;

/**
 * Runs tasks one at a time and in order, on the threads of another executor. Tasks that arrive together share one thread switch. A task
 * that fails is logged, and the later ones still run. Thread-safe.
 */
public final class SerialExecutor implements Executor {
    private static final System.Logger LOG = SafeLogger.of(SerialExecutor.class);

    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final SerialWork work;
    private final Runnable onFailure;

    public SerialExecutor(Executor threads) {
        this(threads, () -> {});
    }

    /** @param onFailure runs after each task that fails */
    public SerialExecutor(Executor threads, Runnable onFailure) {
        this.work = new SerialWork(threads, this::drain);
        this.onFailure = onFailure;
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        work.signal();
    }

    private void drain() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            try {
                task.run();
            } catch (RuntimeException | Error e) {
                onFailure.run();
                LOG.log(System.Logger.Level.ERROR, "A queued task failed", e);
            }
        }
    }
}
