package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.feature.XaServers;
import io.reprise.broker.engine.maintenance.BackgroundTask;
import io.reprise.broker.engine.maintenance.FaultTolerantTask;
import io.reprise.broker.engine.maintenance.TaskAlarm;
import io.reprise.broker.engine.replay.recovery.ApplicationRelease;
import io.reprise.broker.engine.store.RestoreDetector;
import io.reprise.broker.engine.upgrade.Upgrade;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.work.Uninterruptibly;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Schedules and stops the background tasks that belong to no single VPN. Thread-safe. */
final class BrokerTasks {
    private static final System.Logger LOG = SafeLogger.of(EngineBroker.class);
    private static final Duration HISTORY_CHECK_INTERVAL = Duration.ofSeconds(10);
    private static final Duration RESTORE_CHECK_INTERVAL = Duration.ofSeconds(5);
    private static final Duration ANNOUNCEMENT_PERIOD = Duration.ofSeconds(30);
    private static final Duration BACKLOG_INTERVAL = Duration.ofSeconds(5);
    private static final Duration LAST_TASK_WAIT = Duration.ofSeconds(2);

    private final ScheduledExecutorService background;
    private final Duration defaultInterval;
    private final TaskAlarm alarm;
    private final Supplier<String> databaseFault;
    private final List<Future<?>> scheduled = new ArrayList<>();
    private volatile Runnable lastBacklogRecord = () -> {};
    private boolean stopped;

    /** @param databaseFault why the database cannot be used; empty if it can */
    BrokerTasks(OwnedVpn.EngineContext context, Supplier<String> databaseFault, Alarms alarms) {
        this.alarm = new TaskAlarm(alarms, Broker.DEFAULT_VPN, context.clock(), databaseFault);
        this.background = context.threads().background();
        this.defaultInterval = context.settings().backgroundTaskInterval();
        this.databaseFault = databaseFault;
    }

    void applyDefinitions(BootDefinitions boot) {
        repeat(new FaultTolerantTask("definitions at boot", boot::run), Duration.ZERO, defaultInterval);
    }

    void recordBacklog(BacklogRecorder recorder) {
        lastBacklogRecord = new FaultTolerantTask("last backlog record", recorder::runLast);
        repeat(new FaultTolerantTask("backlog record", recorder::runOnce), BACKLOG_INTERVAL, BACKLOG_INTERVAL);
    }

    /** Polls for VPNs that other brokers create, delete or release, the format level, and InnoDB's history list. */
    void monitorDatabase(BackgroundTask discovery, Upgrade upgrade, HistoryListMonitor history) {
        poll("VPN discovery", discovery, Duration.ZERO, defaultInterval);
        if (upgrade.level() != FormatLevel.LATEST) {
            poll("format level check", upgrade::runOnce, Duration.ZERO, defaultInterval);
        }
        poll("InnoDB history check", history, Duration.ZERO, HISTORY_CHECK_INTERVAL);
    }

    void detectRestores(RestoreDetector detector) {
        poll("Restore check", detector::runOnce, RESTORE_CHECK_INTERVAL, RESTORE_CHECK_INTERVAL);
    }

    void reviewAnnouncements(XaServers servers) {
        poll("Review of XA commits", servers::runOnce, ANNOUNCEMENT_PERIOD, ANNOUNCEMENT_PERIOD);
    }

    void releaseApplications(ApplicationRelease release) {
        poll("Start of stopped applications", release, defaultInterval, defaultInterval);
    }

    private void poll(String name, BackgroundTask task, Duration delay, Duration interval) {
        repeat(new FaultTolerantTask(name, task, databaseFault), delay, interval);
    }

    private synchronized void repeat(FaultTolerantTask task, Duration delay, Duration interval) {
        if (!stopped) {
            scheduled.add(background.scheduleWithFixedDelay(
                    alarm.watching(task), delay.toMillis(), interval.toMillis(), TimeUnit.MILLISECONDS));
        }
    }

    /** Lets running tasks finish, and starts no more. */
    synchronized void stop() {
        stopped = true;
        scheduled.forEach(task -> task.cancel(false));
    }

    void recordFinalBacklog() {
        lastBacklogRecord.run();
    }

    /** In the background, so that an outage of the database does not hold up the stop. */
    void runAtStop(Runnable task) {
        try {
            Uninterruptibly.awaitDone(CompletableFuture.runAsync(task, background), LAST_TASK_WAIT.toNanos());
        } catch (RejectedExecutionException e) {
            LOG.log(System.Logger.Level.DEBUG, "A task was skipped at the stop", e);
        }
    }
}
