package io.reprise.broker.engine.maintenance;

import io.reprise.broker.engine.store.FencedException;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.RepeatedFailures;
import io.reprise.broker.model.logging.SafeLogger;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Wraps a background task so that a failure does not cancel its schedule. Each cause is logged once a minute, except for a
 * database outage, which fails every task and has its own alarm. Runs must not overlap.
 */
public final class FaultTolerantTask implements Runnable, BackgroundTask {
    private static final System.Logger LOG = SafeLogger.of(FaultTolerantTask.class);

    /** A task may notice an outage a few runs before the ownership check does, and may still run while its VPN stops. */
    private static final int UNLOGGED_STORE_FAILURES = 10;

    private static final Set<ErrorCode> UNAVAILABLE = Set.of(ErrorCode.DATABASE_UNAVAILABLE, ErrorCode.VPN_DOWN);

    private final String name;
    private final BackgroundTask task;
    private final Supplier<String> databaseFault;
    private final RepeatedFailures failures = new RepeatedFailures();
    private volatile String lastFailure = "";

    /** Those since the last success or reported outage. */
    private long storeFailures;

    public FaultTolerantTask(String name, BackgroundTask task) {
        this(name, task, () -> "");
    }

    /** @param databaseFault the outage that the alarm reports; empty if there is none */
    public FaultTolerantTask(String name, BackgroundTask task, Supplier<String> databaseFault) {
        this.name = name;
        this.task = task;
        this.databaseFault = databaseFault;
    }

    @Override
    public void run() {
        try {
            runOnce();
        } catch (Error e) {
            lastFailure = describe(e);
            log(System.Logger.Level.ERROR, e);
        }
    }

    /** Like {@link #run}, but throws an {@code Error}, for callers that recover the VPN after one. */
    @Override
    public void runOnce() {
        try {
            task.runOnce();
            lastFailure = "";
            storeFailures = 0;
        } catch (StoreUnavailableException | FencedException | BrokerException e) {
            lastFailure = describe(e);
            boolean unavailable = e instanceof StoreUnavailableException
                    || (e instanceof BrokerException refused && UNAVAILABLE.contains(refused.code()));
            if (!databaseFault.get().isEmpty()) {
                storeFailures = 0;
            } else if (!unavailable || ++storeFailures > UNLOGGED_STORE_FAILURES) {
                log(System.Logger.Level.WARNING, e);
            }
        } catch (RuntimeException e) {
            lastFailure = describe(e);
            log(System.Logger.Level.ERROR, e);
        }
    }

    String name() {
        return name;
    }

    /** Returns why the last run failed, or an empty string if it succeeded. Thread-safe. */
    public String lastFailure() {
        return lastFailure;
    }

    private static String describe(Throwable e) {
        return e.getClass().getName() + ": " + e.getMessage();
    }

    /** Only an unexpected failure gets its stack trace. */
    private void log(System.Logger.Level level, Throwable failure) {
        LOG.log(
                failures.levelFor(level, failure),
                name + " failed and will be retried: " + lastFailure,
                level == System.Logger.Level.ERROR ? failure : null);
    }
}
