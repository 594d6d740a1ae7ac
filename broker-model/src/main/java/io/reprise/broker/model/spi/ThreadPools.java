package io.reprise.broker.model.spi;

import io.reprise.broker.model.logging.SafeLogger;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Thread pools that only the broker uses. In a server their threads come from its {@code ManagedThreadFactory}, because its
 * executors reject tasks while it is suspended [WILDFLY.md 33]. Thread-safe.
 */
public final class ThreadPools implements AutoCloseable {
    /** The size of a pool whose tasks may wait for the database. */
    public static final int WORKERS = Math.max(4, 2 * Runtime.getRuntime().availableProcessors());

    private static final System.Logger LOG = SafeLogger.of(ThreadPools.class);

    private static final ScheduledExecutorService RETRY_TIMER = newRetryTimer();

    private final ThreadFactory factory;
    private final List<ExecutorService> pools = new CopyOnWriteArrayList<>();

    public ThreadPools(ThreadFactory factory) {
        this.factory = factory;
    }

    /**
     * Runs a task that does not block after a delay, for callers that have no pool. The timer's thread ends when it is idle, so it does not
     * keep the deployment's class loader alive, as that of {@code CompletableFuture.delayedExecutor} would.
     */
    public static void retryAfter(long delayMillis, Runnable task) {
        var unused = RETRY_TIMER.schedule(task, delayMillis, TimeUnit.MILLISECONDS);
    }

    private static ScheduledExecutorService newRetryTimer() {
        ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, work -> {
            Thread thread = new Thread(work, "reprise-retry");
            thread.setDaemon(true);
            return thread;
        });
        timer.setKeepAliveTime(1, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
        return timer;
    }

    public ThreadFactory factory() {
        return factory;
    }

    /** Starts all threads at once, so that none inherits the class loader or identity of an application that submits a task. */
    public ScheduledExecutorService start(String name, int threads) {
        ScheduledThreadPoolExecutor pool = new ScheduledThreadPoolExecutor(threads, work -> newThread(name, work)) {
            @Override
            protected void afterExecute(Runnable task, @Nullable Throwable unused) {
                logFailure((Future<?>) task);
            }

            @Override
            public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, long delay, long period, TimeUnit unit) {
                return super.scheduleAtFixedRate(
                        catchingFailures(new PacedTask(task, unit.toNanos(period), System::nanoTime)),
                        delay,
                        period,
                        unit);
            }

            @Override
            public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long delay, long period, TimeUnit unit) {
                return super.scheduleWithFixedDelay(catchingFailures(task), delay, period, unit);
            }
        };
        pool.setRemoveOnCancelPolicy(true);
        pool.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        pool.prestartAllCoreThreads();
        pools.add(pool);
        return pool;
    }

    /**
     * Starts a pool that grows while all its threads are busy, and never rejects a task. A server that is shutting down creates no more
     * threads [LOG.md L29], so tasks then go to a fixed reserve. After {@link #close}, they run on the thread that submits them.
     */
    public Executor startElastic(String name) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                0, Integer.MAX_VALUE, 1, TimeUnit.MINUTES, new SynchronousQueue<>(), work -> newThread(name, work));
        pools.add(pool);
        return orElse(pool, orElse(start(name + "-reserve", WORKERS), Runnable::run));
    }

    /** Wraps a periodic task so that it keeps running, because an executor never repeats a task that has thrown. */
    private static Runnable catchingFailures(Runnable periodic) {
        return () -> {
            try {
                periodic.run();
            } catch (RuntimeException | Error e) {
                ThreadFailures.log("A periodic task", " failed and will run again", e);
            }
        };
    }

    private static Executor orElse(Executor preferred, Executor fallback) {
        return task -> {
            try {
                preferred.execute(task);
            } catch (RejectedExecutionException | IllegalStateException stopped) {
                fallback.execute(task);
            }
        };
    }

    private Thread newThread(String name, Runnable work) {
        Thread thread = factory.newThread(work);
        thread.setName("reprise-" + name + "-" + thread.getId());
        return thread;
    }

    private static void logFailure(Future<?> task) {
        try {
            if (task.isDone() && !task.isCancelled()) {
                task.get();
            }
        } catch (ExecutionException e) {
            LOG.log(System.Logger.Level.ERROR, "A background task failed", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Tasks that are due still run. Delayed and periodic ones are dropped. */
    @Override
    public void close() {
        pools.forEach(ExecutorService::shutdown);
    }
}
