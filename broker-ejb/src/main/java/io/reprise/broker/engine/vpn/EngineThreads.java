package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.deliver.DispatchTimer;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.ThreadPools;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * The threads that an engine runs on. They come from the application server or the embedding program; the engine creates none itself.
 *
 * @param committers creates a VPN's commit thread, each time that this server takes the VPN over
 * @param background runs background tasks, which may block on the database
 * @param wakeUps wakes consumer sessions; these tasks only pass work on to other threads
 * @param timer makes delayed messages available again
 * @param ownership runs the ownership checks, which must not wait behind other tasks or another VPN's check
 * @param alarms runs tasks that never block, so that alarms are raised while all other threads wait for the database
 */
public record EngineThreads(
        ThreadFactory committers,
        ScheduledExecutorService background,
        Executor wakeUps,
        DispatchTimer timer,
        OwnershipTimer ownership,
        ScheduledExecutorService alarms) {
    /** Repeats the ownership check of one VPN. */
    public interface OwnershipTimer {
        RepeatingTask start(long intervalMillis, Runnable check);
    }

    /** Stops a repeated task when it is closed. */
    public interface RepeatingTask extends AutoCloseable {
        @Override
        void close();
    }

    /** Runs all periodic tasks on one pool. */
    public EngineThreads(
            ThreadFactory committers, ScheduledExecutorService background, Executor wakeUps, DispatchTimer timer) {
        this(committers, background, wakeUps, timer, (millis, check) -> repeat(background, millis, check), background);
    }

    /** Runs the timer on the background pool. */
    public EngineThreads(ThreadFactory committers, ScheduledExecutorService background, Executor wakeUps) {
        this(committers, background, wakeUps, (delayMillis, task) -> scheduleOrDrop(background, delayMillis, task));
    }

    /** Starts a separate pool for each purpose. */
    public static EngineThreads start(ThreadPools pools) {
        ScheduledExecutorService wakeUps = pools.start("dispatch", ThreadPools.WORKERS);
        return new EngineThreads(
                pools.factory(),
                pools.start("background", ThreadPools.WORKERS),
                wakeUps,
                (delayMillis, task) -> scheduleOrDrop(wakeUps, delayMillis, task),
                (millis, check) -> repeatOnNewThread(pools.factory(), millis, check),
                pools.start("alarms", 1));
    }

    private static RepeatingTask repeat(ScheduledExecutorService executor, long millis, Runnable task) {
        ScheduledFuture<?> scheduled = executor.scheduleWithFixedDelay(task, 0, millis, TimeUnit.MILLISECONDS);
        return () -> scheduled.cancel(false);
    }

    private static RepeatingTask repeatOnNewThread(ThreadFactory factory, long millis, Runnable task) {
        ThreadPools pools = new ThreadPools(factory);
        pools.start("ownership", 1).scheduleWithFixedDelay(task, 0, millis, TimeUnit.MILLISECONDS);
        return pools::close;
    }

    /** Drops the task if the server is stopping, because it is then no longer needed. */
    private static void scheduleOrDrop(ScheduledExecutorService background, long delayMillis, Runnable task) {
        try {
            background.schedule(task, delayMillis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            SafeLogger.of(EngineThreads.class)
                    .log(System.Logger.Level.DEBUG, "timer refused: the server is stopping", e);
        }
    }
}
