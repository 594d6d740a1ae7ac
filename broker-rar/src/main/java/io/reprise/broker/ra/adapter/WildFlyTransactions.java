package io.reprise.broker.ra.adapter;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.ra.environment.AdapterExecutor;
import io.reprise.broker.ra.server.LoggedTransaction;
import io.reprise.broker.ra.server.NarayanaLog;
import io.reprise.broker.ra.server.ServerController;
import io.reprise.broker.ra.xa.TransactionHost;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;

/** Keeps an alarm raised for each heuristic record that a one-phase commit has left in WildFly's transaction log. Thread-safe. */
final class WildFlyTransactions implements TransactionHost {
    private static final System.Logger LOG = SafeLogger.of(WildFlyTransactions.class);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);
    private static final int MAX_ALARMS = 1_000;

    private final Alarms alarms;
    private final AdapterExecutor executor;
    private final InstantSource clock;
    private final NarayanaLog log;
    private final Map<String, Raised> byRecord = new HashMap<>();

    /** @param checked false until the first periodic check, which keeps the alarm because WildFly may not have written the record yet */
    private record Raised(String vpnName, boolean checked) {}

    WildFlyTransactions(Alarms alarms, AdapterExecutor executor, InstantSource clock, NarayanaLog log) {
        this.alarms = alarms;
        this.executor = executor;
        this.clock = clock;
        this.log = log;
    }

    @Override
    public boolean isStopping() {
        return isJvmExiting() || ServerController.isSuspended();
    }

    /** Needed because the server's services stop during a shutdown. Removing a hook that was never added returns false, but throws while the JVM exits. */
    private static boolean isJvmExiting() {
        try {
            return Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
        } catch (IllegalStateException exiting) {
            return true;
        }
    }

    @Override
    public synchronized void outcomeUnknown(String vpnName, BranchId branch, String cause) {
        if (branch.transactionNode().isEmpty()) {
            // A local transaction leaves no record.
            return;
        }
        String record = LoggedTransaction.idOf(branch);
        String detail = "A one-phase commit was stored whole or not at all (" + cause + "). Delete its record with: "
                + NarayanaLog.deleteCommand(record);
        if (byRecord.size() >= MAX_ALARMS) {
            LOG.log(System.Logger.Level.WARNING, detail);
            return;
        }
        alarms.raise(AlarmCode.COMMIT_OUTCOME_UNKNOWN, vpnName, record, detail, clock.instant());
        if (byRecord.isEmpty()) {
            executor.schedule(CHECK_INTERVAL, this::check);
        }
        byRecord.put(record, new Raised(vpnName, false));
    }

    private synchronized void check() {
        Map.copyOf(byRecord).forEach((record, raised) -> {
            if (raised.checked() && !log.contains(record)) {
                byRecord.remove(record);
                alarms.clear(AlarmCode.COMMIT_OUTCOME_UNKNOWN, raised.vpnName(), record, clock.instant());
            } else {
                byRecord.put(record, new Raised(raised.vpnName(), true));
            }
        });
        if (!byRecord.isEmpty()) {
            executor.schedule(CHECK_INTERVAL, this::check);
        }
    }
}
