package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.maintenance.BackgroundTask;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.spi.management.Alarms;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Monitors InnoDB's history list length. A long-running transaction blocks InnoDB's purge, and the log table grows
 * meanwhile [LOG.md L18]. Runs on one thread at a time; any thread may read the result.
 */
final class HistoryListMonitor implements BackgroundTask {
    static final long ALARM_THRESHOLD = 1_000_000;

    private final LongSupplier historyListLength;
    private final Supplier<? extends Collection<String>> vpns;
    private final Alarms alarms;
    private final InstantSource clock;
    private volatile long length;

    /**
     * @param historyListLength queries InnoDB's history list length; may throw
     * @param vpns the VPNs for which the alarm is raised, which are all VPNs in this database
     */
    HistoryListMonitor(
            LongSupplier historyListLength,
            Supplier<? extends Collection<String>> vpns,
            Alarms alarms,
            InstantSource clock) {
        this.historyListLength = historyListLength;
        this.vpns = vpns;
        this.alarms = alarms;
        this.clock = clock;
    }

    @Override
    public void runOnce() {
        long current = historyListLength.getAsLong();
        length = current;
        Map<String, String> details =
                current > ALARM_THRESHOLD ? Map.of("", current + " undo log records wait to be purged") : Map.of();
        vpns.get().forEach(vpn -> alarms.set(AlarmCode.DATABASE_HISTORY_GROWS, vpn, details, clock.instant()));
    }

    long length() {
        return length;
    }
}
