package io.reprise.broker.ra.environment;

import io.reprise.broker.model.logging.SafeLogger;
import jakarta.resource.spi.BootstrapContext;
import jakarta.resource.spi.UnavailableException;
import jakarta.resource.spi.work.HintsContext;
import jakarta.resource.spi.work.Work;
import jakarta.resource.spi.work.WorkContext;
import jakarta.resource.spi.work.WorkContextProvider;
import jakarta.resource.spi.work.WorkException;
import jakarta.resource.spi.work.WorkManager;
import java.io.Serial;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs binds and housekeeping on the server's {@link WorkManager}, and never application code. In WildFly 39, that blocks the submitter while
 * all its threads are busy and its queue is full. One server timer thread therefore submits the tasks, and a second one handles delays.
 */
public final class WorkManagerExecutor implements AdapterExecutor {
    private static final Logger LOG = SafeLogger.of(WorkManagerExecutor.class);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

    private final WorkManager manager;
    private final Timer submitTimer;
    private final Timer delayTimer;
    private final AtomicInteger waiting = new AtomicInteger();
    private volatile boolean rejecting;
    private volatile boolean stopped;

    public WorkManagerExecutor(BootstrapContext context) throws UnavailableException {
        manager = context.getWorkManager();
        submitTimer = context.createTimer();
        delayTimer = context.createTimer();
    }

    @Override
    public void execute(Runnable task) {
        waiting.incrementAndGet();
        enqueue(submitTimer, Duration.ZERO, () -> schedule(task));
    }

    @Override
    public ScheduledTask schedule(Duration delay, Runnable task) {
        TimerTask timerTask = enqueue(delayTimer, delay, () -> execute(task));
        return timerTask::cancel;
    }

    @Override
    public int waitingTasks() {
        return waiting.get();
    }

    public void stop() {
        stopped = true;
        submitTimer.cancel();
        delayTimer.cancel();
    }

    private void schedule(Runnable task) {
        try {
            manager.scheduleWork(new LongRunningWork(() -> begin(task)), WorkManager.INDEFINITE, null, null);
            rejecting = false;
        } catch (WorkException | RuntimeException | Error e) {
            logOnce(e);
            enqueue(delayTimer, RETRY_INTERVAL, () -> enqueue(submitTimer, Duration.ZERO, () -> schedule(task)));
        }
    }

    private void begin(Runnable task) {
        waiting.decrementAndGet();
        runSafely(task);
    }

    private void logOnce(Throwable e) {
        if (!rejecting) {
            rejecting = true;
            LOG.log(Level.WARNING, "the server's WorkManager rejected a task, retrying: " + e);
        }
    }

    private TimerTask enqueue(Timer timer, Duration delay, Runnable task) {
        TimerTask timerTask = new TimerTask() {
            @Override
            public void run() {
                runSafely(task);
            }
        };
        try {
            timer.schedule(timerTask, delay.toMillis());
        } catch (IllegalStateException e) {
            if (!stopped) {
                throw e;
            }
        }
        return timerTask;
    }

    /** An uncaught exception would terminate a timer's thread, and the WorkManager would drop it without a log line. */
    private static void runSafely(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            LOG.log(Level.ERROR, "a task of the adapter failed", e);
        }
    }

    /** A work that may hold its thread for a long time [JCA 2.1 §11.6.1.1]. */
    private static final class LongRunningWork implements Work, WorkContextProvider {
        @Serial
        private static final long serialVersionUID = 1L;

        private final transient Runnable task;

        LongRunningWork(Runnable task) {
            this.task = task;
        }

        @Override
        public void run() {
            task.run();
        }

        /** Does nothing: the server also calls this after each completed work. Activations stop themselves. */
        @Override
        public void release() {}

        @Override
        public List<WorkContext> getWorkContexts() {
            HintsContext hints = new HintsContext();
            hints.setHint(HintsContext.LONGRUNNING_HINT, Boolean.TRUE);
            return List.of(hints);
        }
    }
}
