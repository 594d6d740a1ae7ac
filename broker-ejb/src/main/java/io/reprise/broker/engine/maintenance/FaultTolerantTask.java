package io.reprise.broker.engine.maintenance;

import io.reprise.broker.engine.store.FencedException;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.SafeLogger;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a background task so that a failure does not cancel its schedule. A failure is logged only if it differs from
 * the previous one. Runs must not overlap.
 */
public final class FaultTolerantTask implements Runnable, BackgroundTask {
    private static final System.Logger LOG = SafeLogger.of(FaultTolerantTask.class);

    private final String name;
    private final BackgroundTask task;
    private volatile String lastFailure = "";

    public FaultTolerantTask(String name, BackgroundTask task) {
        this.name = name;
        this.task = task;
    }

    @Override
    public void run() {
        try {
            runOnce();
        } catch (Error e) {
            report(System.Logger.Level.ERROR, e, e);
        }
    }

    /** Like {@link #run}, but throws an {@code Error}, for callers that recover the VPN after one. */
    @Override
    public void runOnce() {
        try {
            task.runOnce();
            lastFailure = "";
        } catch (StoreUnavailableException | FencedException | BrokerException e) {
            // An outage fails every task of every VPN, and their stack traces add nothing.
            report(System.Logger.Level.WARNING, e, null);
        } catch (RuntimeException e) {
            report(System.Logger.Level.ERROR, e, e);
        }
    }

    /** Returns why the last run failed, or an empty string if it succeeded. Thread-safe. */
    public String lastFailure() {
        return lastFailure;
    }

    private void report(System.Logger.Level level, Throwable e, @Nullable Throwable trace) {
        String failure = e.getClass().getName() + ": " + e.getMessage();
        if (!failure.equals(lastFailure)) {
            lastFailure = failure;
            LOG.log(level, name + " failed and will be retried: " + failure, trace);
        }
    }
}
