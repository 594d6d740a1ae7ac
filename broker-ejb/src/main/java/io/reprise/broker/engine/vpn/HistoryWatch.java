package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.duty.Duty;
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
final class HistoryWatch implements Duty {
    static final long MOST = 1_000_000;

    private final LongSupplier database;
    private final Supplier<? extends Collection<String>> vpns;
    private final Alarms alarms;
    private final InstantSource clock;
    private volatile long length;

    /**
     * @param historyListLength queries InnoDB's history list length; may throw
     * @param vpns the VPNs for which the alarm is raised, which are all VPNs in this database
     */
    HistoryWatch(
            LongSupplier database, Supplier<? extends Collection<String>> vpns, Alarms alarms, InstantSource clock) {
        this.database = database;
        this.vpns = vpns;
        this.alarms = alarms;
        this.clock = clock;
    }

    @Override
    public void runOnce() {
        long now = database.getAsLong();
        length = now;
        Map<String, String> details = now > MOST ? Map.of("", now + " undo log records wait to be purged") : Map.of();
        vpns.get().forEach(vpn -> alarms.set(AlarmCode.DATABASE_HISTORY_GROWS, vpn, details, clock.instant()));
    }

    /** Returns the length found by the latest check. */
    long length() {
        return length;
    }
}
